//! Chooses the font for each character: the bundled font if it has the character, and otherwise an installed one.

use fontdb::{Database, FaceInfo, Stretch, Style};
use resvg::usvg::{Font, FontData, FontKey, FontResolver};
use skrifa::{FontRef, MetadataProvider};
use std::collections::BTreeMap;
use std::sync::{Mutex, OnceLock, PoisonError};

const BUNDLED_FONT: &[u8] = include_bytes!("../fonts/atkinson-hyperlegible-next.ttf");
/// The key of any other font is its position in the database.
const BUNDLED_KEY: FontKey = FontKey(u64::MAX);
/// The usual sans-serif families of Linux, macOS and Windows, which match the bundled font best.
const PREFERRED_FAMILIES: [&str; 5] = ["Noto Sans", "Segoe UI", "Helvetica Neue", "Arial", "DejaVu Sans"];

pub(crate) struct Fonts {
    load_fallbacks: fn(&mut Database),
    /// Loading is slow, so it waits until the bundled font lacks a character.
    fallbacks: OnceLock<Database>,
    /// The fallback for each character and weight that has needed one.
    chosen: Mutex<BTreeMap<(char, u16), Option<FontKey>>>,
    /// The fallback fonts that are in use, so that the frames of a GIF share them.
    loaded: Mutex<BTreeMap<FontKey, Option<FontData>>>,
}

impl Fonts {
    pub fn new(load_fallbacks: fn(&mut Database)) -> Fonts {
        Fonts { load_fallbacks, fallbacks: OnceLock::new(), chosen: Mutex::default(), loaded: Mutex::default() }
    }

    /// The characters that have needed a fallback, but that no font has.
    pub fn missing_characters(&self) -> String {
        let chosen = self.chosen.lock().unwrap_or_else(PoisonError::into_inner);
        let mut missing: Vec<char> =
            chosen.iter().filter(|(_, key)| key.is_none()).map(|(&(character, _), _)| character).collect();
        missing.dedup();
        missing.into_iter().collect()
    }

    fn fallbacks(&self) -> &Database {
        self.fallbacks.get_or_init(|| {
            let mut database = Database::new();
            (self.load_fallbacks)(&mut database);
            database
        })
    }

    fn find_fallback(&self, character: char, weight: u16) -> Option<FontKey> {
        let database = self.fallbacks();
        // The hidden fonts of macOS include LastResort, which has a placeholder for every character.
        let mut faces: Vec<(&FaceInfo, u64)> =
            database.faces().zip(0..).filter(|(face, _)| !family(face).starts_with('.')).collect();
        faces.sort_by_key(|&(face, _)| mismatch(face, weight));
        let has_character = |face: &FaceInfo| {
            database.with_face_data(face.id, |data, index| has_outline(data, index, character)) == Some(true)
        };
        faces.into_iter().find(|(face, _)| has_character(face)).map(|(_, position)| FontKey(position))
    }
}

impl FontResolver for Fonts {
    fn select_font(&self, _: &Font) -> Option<FontKey> {
        Some(BUNDLED_KEY)
    }

    fn select_fallback(&self, character: char, font: &Font, _: &[FontKey]) -> Option<FontKey> {
        let weight = font.weight();
        let mut chosen = self.chosen.lock().unwrap_or_else(PoisonError::into_inner);
        *chosen.entry((character, weight)).or_insert_with(|| self.find_fallback(character, weight))
    }

    fn load(&self, key: FontKey) -> Option<FontData> {
        if key == BUNDLED_KEY {
            return Some(FontData::new(BUNDLED_FONT, 0));
        }
        let read = || {
            let face = self.fallbacks().faces().nth(key.0 as usize)?;
            self.fallbacks().with_face_data(face.id, |data, index| FontData::new(data.to_vec(), index))
        };
        self.loaded.lock().unwrap_or_else(PoisonError::into_inner).entry(key).or_insert_with(read).clone()
    }
}

fn family(face: &FaceInfo) -> &str {
    face.families.first().map_or("", |(name, _)| name)
}

/// A sort key that puts the faces that look most like the bundled font at this `weight` first.
fn mismatch(face: &FaceInfo, weight: u16) -> impl Ord {
    let is_unusual = face.style != Style::Normal || face.stretch != Stretch::Normal || face.monospaced;
    let preference = PREFERRED_FAMILIES.iter().position(|&name| name == family(face)).unwrap_or(usize::MAX);
    (is_unusual, preference, !family(face).contains("Sans"), face.weight.0.abs_diff(weight), &face.post_script_name)
}

/// Whether a font can draw `character`. One that has only a bitmap of it can't, because resvg decodes no images here.
fn has_outline(data: &[u8], index: u32, character: char) -> bool {
    let Ok(font) = FontRef::from_index(data, index) else { return false };
    font.charmap().map(character).is_some_and(|glyph| font.outline_glyphs().get(glyph).is_some())
}
