//! Serializes scenes to a file or a URL.

use super::parse::BoundedText;
use super::scene::{MAX_URL_BYTES, Scene, Scenes};
use super::schema::{SceneDocument, ScenesDocument};
use conclave_formats::link::{LinkError, base64_checksum};
use conclave_formats::syntax::parser::Json;
use conclave_formats::syntax::{json_pretty, to_json_line};

/// Version of the scenes file format. Increment it when existing releases would misread the new format.
pub const FORMAT_VERSION: u64 = 1;

/// The text that follows the last scene in a file.
const FILE_SUFFIX: &str = "\n  ]\n}\n";
const SCENE_LINE_PREFIX: &str = "\n    {";

impl Scene {
    /// Converts the scene to its serializable form. With `for_url`, the run is written as a bare link payload to save
    /// space.
    fn to_document(&self, for_url: bool) -> SceneDocument {
        let payload = self.link.encode();
        SceneDocument {
            run: if for_url { payload } else { format!("#/play?s={payload}") }.into(),
            at: None,
            caption: BoundedText::new(&self.caption),
            question: BoundedText::new(&self.question),
            answer: BoundedText::new(&self.answer),
            notes: BoundedText::new(&self.notes),
            free: self.is_interactive,
            minutes: self.minutes.map(Json::from).unwrap_or_default(),
        }
    }
}

impl Scenes {
    /// The scenes file, with one line per scene.
    pub fn to_json(&self) -> String {
        let scenes: Vec<SceneDocument> = self.scenes.iter().map(|scene| scene.to_document(false)).collect();
        let title = Some(BoundedText::new(&self.title));
        json_pretty::format_scenes(&ScenesDocument { version: Some(FORMAT_VERSION), title, scenes })
    }

    /// Encodes the scenes as the value of a URL's `e=` parameter.
    pub fn to_url_payload(&self) -> String {
        let scenes: Vec<SceneDocument> = self.scenes.iter().map(|scene| scene.to_document(true)).collect();
        let title = (!self.title.is_empty()).then(|| BoundedText::new(&self.title));
        base64_checksum::encode_envelope(to_json_line(&ScenesDocument { version: None, title, scenes }).as_bytes())
    }

    /// Decodes the output of `to_url_payload` into the text of a scenes file.
    ///
    /// # Errors
    /// The payload is damaged or comes from a newer version.
    pub(crate) fn decode_url_payload(payload: &str) -> Result<String, LinkError> {
        let bytes = base64_checksum::decode_envelope_with_limit(&base64_checksum::trim_envelope(payload), usize::MAX)?;
        String::from_utf8(bytes).map_err(|_| LinkError::Corrupted)
    }

    /// The students' URL, which opens these scenes without notes or answers in the web app hosted at `base`.
    ///
    /// # Errors
    /// Returns the URL's length if it exceeds `MAX_URL_BYTES`.
    pub fn to_url(&self, base: &str) -> Result<String, usize> {
        let url = format!("{base}{}", self.for_students().to_fragment());
        if url.len() > MAX_URL_BYTES { Err(url.len()) } else { Ok(url) }
    }

    /// The `#...` part of the slide show's URL, with no length limit. Exported files embed it as their own URL.
    pub fn to_fragment(&self) -> String {
        format!("#/learn/scenes/1?e={}", self.to_url_payload())
    }
}

/// Appends a scene to a scenes file and returns the new text and scene count, or `None` if `Scenes::to_json` did not
/// write the file. This edits the text without parsing it, because the protocols that the file uses may not be loaded.
pub fn append_scene(text: &str, scene: &Scene) -> Option<(String, usize)> {
    append_line(text, &to_json_line(&scene.to_document(false)))
}

/// Adds to `own` the scenes that another tab added or edited when it turned `base` into `theirs`. All three are scenes
/// files, which this doesn't parse either.
pub fn with_concurrent_scenes(own: &str, base: &str, theirs: &str) -> String {
    let known: Vec<&str> = scene_lines(own).chain(scene_lines(base)).collect();
    let mut merged = own.to_owned();
    for line in scene_lines(theirs).filter(|line| !known.contains(line)) {
        if let Some((longer, _)) = append_line(&merged, line) {
            merged = longer;
        }
    }
    merged
}

fn scene_lines(text: &str) -> impl Iterator<Item = &str> {
    let lines = text.lines().filter(|line| line.starts_with(&SCENE_LINE_PREFIX[1..]));
    lines.map(|line| line.trim_start().trim_end_matches(','))
}

fn append_line(text: &str, line: &str) -> Option<(String, usize)> {
    let head = text.strip_suffix(FILE_SUFFIX)?;
    let count = head.matches(SCENE_LINE_PREFIX).count();
    let comma = if count > 0 { "," } else { "" };
    Some((format!("{head}{comma}\n    {line}{FILE_SUFFIX}"), count + 1))
}
