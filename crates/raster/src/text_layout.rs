//! Parses SVG, and sets each character in the bundled font if it has the character, or else in an installed font.
//!
//! usvg's own fallback changes the font of a whole line, which then overflows, and fails if the line has a ligature.
//! Instead, each run of characters that the bundled font lacks gets a `<tspan>` whose font family names them.

use crate::fallback_fonts::FallbackFonts;
use resvg::usvg::{self, Font, FontData, FontFamily, FontKey, FontResolver, Options, Resolvers, Tree};
use std::collections::BTreeSet;
use std::sync::{Mutex, PoisonError};

const BUNDLED_FONT: &[u8] = include_bytes!("../fonts/atkinson-hyperlegible-next.ttf");
const BUNDLED_KEY: FontKey = FontKey(u64::MAX);
/// The size of text that sets none, which is the same as in a browser.
const DEFAULT_FONT_SIZE_PX: f32 = 16.0;
const REGULAR_WEIGHT: u16 = 400;
const NON_JOINER: &str = "\u{200c}";
/// Starts the name of a font family that stands for any font with the characters in the rest of the name.
const FAMILY_PREFIX: &str = "any font with ";

/// Returns the parsed image, and the characters in it that no font has.
pub(crate) fn parse(svg: &str, fallbacks: &FallbackFonts) -> Result<(Tree, BTreeSet<char>), usvg::Error> {
    let (tree, resolver) = Resolver::parse(svg, fallbacks)?;
    if into_set(resolver.lacking).is_empty() {
        return Ok((tree, BTreeSet::new()));
    }
    // usvg reports only the first character that a text lacks, so give each one a text of its own.
    let characters: BTreeSet<char> = svg.chars().filter(|c| !c.is_ascii()).collect();
    let texts: String = characters.iter().map(|c| format!("<text>{c}</text>")).collect();
    let probe = format!("<svg xmlns='http://www.w3.org/2000/svg' width='1' height='1'>{texts}</svg>");
    let lacking = into_set(Resolver::parse(&probe, fallbacks)?.1.lacking);
    let (tree, resolver) = Resolver::parse(&with_fallback_spans(svg, &lacking, fallbacks), fallbacks)?;
    Ok((tree, into_set(resolver.without_font)))
}

fn with_fallback_spans(svg: &str, lacking: &BTreeSet<char>, fallbacks: &FallbackFonts) -> String {
    let rewrite = |piece: &str| {
        let (content, tag) = piece.split_at(piece.find('<').unwrap_or(piece.len()));
        wrap_runs(content, lacking, fallbacks) + tag
    };
    svg.split_inclusive('>').map(rewrite).collect()
}

/// Wraps each run of `lacking` characters that share a fallback font in a `<tspan>`.
fn wrap_runs(text: &str, lacking: &BTreeSet<char>, fallbacks: &FallbackFonts) -> String {
    let font_of = |c: &char| lacking.contains(c).then(|| fallbacks.find(&c.to_string(), REGULAR_WEIGHT));
    let span = |needed: &str, text: &str| format!("<tspan font-family=\"'{FAMILY_PREFIX}{needed}'\">{text}</tspan>");
    let characters: Vec<char> = text.chars().collect();
    // usvg merges glyphs correctly only in the font of a text's first span, so an empty span gives that font to the first
    // script that needs it. The letters of any other such script are kept apart.
    let first_merging = characters.iter().find(|&&c| may_merge(c) && font_of(&c).flatten().is_some());
    let mut out = first_merging.map_or_else(String::new, |c| span(&c.to_string(), NON_JOINER));
    for run in characters.chunk_by(|a, b| font_of(a) == font_of(b)) {
        let needed = String::from_iter(run);
        if !lacking.contains(&run[0]) {
            out += &needed;
        } else if may_merge(run[0]) && first_merging.is_some_and(|first| font_of(first) != font_of(&run[0])) {
            out += &span(&needed, &run.iter().map(|c| format!("{c}{NON_JOINER}")).collect::<String>());
        } else {
            out += &span(&needed, &needed);
        }
    }
    out
}

/// Whether a font may draw `c` and its neighbors as one glyph, as in Arabic, the scripts of India and emoji.
fn may_merge(c: char) -> bool {
    matches!(c, '\u{590}'..='\u{1cff}' | '\u{1f000}'..='\u{1faff}')
}

fn into_set(characters: Mutex<BTreeSet<char>>) -> BTreeSet<char> {
    characters.into_inner().unwrap_or_else(PoisonError::into_inner)
}

/// Supplies the fonts for one image.
struct Resolver<'a> {
    fallbacks: &'a FallbackFonts,
    /// The first character of each text that its font lacks.
    lacking: Mutex<BTreeSet<char>>,
    /// The characters of the spans for which there is no font.
    without_font: Mutex<BTreeSet<char>>,
}

impl<'a> Resolver<'a> {
    fn parse(svg: &str, fallbacks: &'a FallbackFonts) -> Result<(Tree, Resolver<'a>), usvg::Error> {
        let resolver = Resolver { fallbacks, lacking: Mutex::default(), without_font: Mutex::default() };
        let options = Options { font_size: DEFAULT_FONT_SIZE_PX, ..Options::default() };
        let tree = Tree::from_str(svg, &options, &Resolvers { font: &resolver, ..Resolvers::default() })?;
        Ok((tree, resolver))
    }
}

impl FontResolver for Resolver<'_> {
    fn select_font(&self, font: &Font) -> Option<FontKey> {
        let [FontFamily::Named(family)] = font.families() else { return Some(BUNDLED_KEY) };
        let Some(text) = family.strip_prefix(FAMILY_PREFIX) else { return Some(BUNDLED_KEY) };
        let key = self.fallbacks.find(text, font.weight());
        if key.is_none() {
            self.without_font.lock().unwrap_or_else(PoisonError::into_inner).extend(text.chars());
        }
        Some(key.unwrap_or(BUNDLED_KEY))
    }

    fn select_fallback(&self, character: char, _: &Font, _: &[FontKey]) -> Option<FontKey> {
        self.lacking.lock().unwrap_or_else(PoisonError::into_inner).insert(character);
        None
    }

    fn load(&self, key: FontKey) -> Option<FontData> {
        if key == BUNDLED_KEY { Some(FontData::new(BUNDLED_FONT, 0)) } else { self.fallbacks.data(key) }
    }
}
