//! Finds installed fonts for the characters that the bundled font lacks.

use fontdb::{Database, FaceInfo, Stretch, Style};
use resvg::usvg::{FontData, FontKey};
use skrifa::{FontRef, MetadataProvider};
use std::collections::BTreeMap;
use std::sync::{Mutex, OnceLock, PoisonError};

/// The usual sans-serif families of Linux, macOS and Windows, which match the bundled font best.
const PREFERRED_FAMILIES: [&str; 5] = ["Noto Sans", "Segoe UI", "Helvetica Neue", "Arial", "DejaVu Sans"];

/// A font's key is its position in the database. Results are kept, because every frame of a GIF asks again.
pub(crate) struct FallbackFonts {
    load: fn(&mut Database),
    /// Loading is slow, so it waits until a font is needed.
    database: OnceLock<Database>,
    found: Mutex<BTreeMap<(String, u16), Option<FontKey>>>,
    files: Mutex<BTreeMap<FontKey, Option<FontData>>>,
}

impl FallbackFonts {
    pub fn new(load: fn(&mut Database)) -> FallbackFonts {
        FallbackFonts { load, database: OnceLock::new(), found: Mutex::default(), files: Mutex::default() }
    }

    /// The font that has all of `text` and looks most like the bundled font at this `weight`.
    pub fn find(&self, text: &str, weight: u16) -> Option<FontKey> {
        let search = || {
            let database = self.database();
            // The hidden fonts of macOS include LastResort, which has a placeholder for every character.
            let mut faces: Vec<(&FaceInfo, u64)> =
                database.faces().zip(0..).filter(|(face, _)| !family(face).starts_with('.')).collect();
            faces.sort_by_key(|&(face, _)| mismatch(face, weight));
            let has_text = |face: &FaceInfo| {
                database.with_face_data(face.id, |data, index| has_outlines(data, index, text)) == Some(true)
            };
            faces.into_iter().find(|(face, _)| has_text(face)).map(|(_, position)| FontKey(position))
        };
        *self.found.lock().unwrap_or_else(PoisonError::into_inner).entry((text.into(), weight)).or_insert_with(search)
    }

    pub fn data(&self, key: FontKey) -> Option<FontData> {
        let read = || {
            let face = self.database().faces().nth(key.0 as usize)?;
            self.database().with_face_data(face.id, |data, index| FontData::new(data.to_vec(), index))
        };
        self.files.lock().unwrap_or_else(PoisonError::into_inner).entry(key).or_insert_with(read).clone()
    }

    fn database(&self) -> &Database {
        self.database.get_or_init(|| {
            let mut database = Database::new();
            (self.load)(&mut database);
            database
        })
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

/// Whether a font can draw `text`. One that has only bitmaps can't, because resvg decodes no images here.
fn has_outlines(data: &[u8], index: u32, text: &str) -> bool {
    let Ok(font) = FontRef::from_index(data, index) else { return false };
    text.chars().all(|c| font.charmap().map(c).is_some_and(|glyph| font.outline_glyphs().get(glyph).is_some()))
}
