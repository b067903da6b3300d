//! Replays a run, and exports it as an image or a transcript.

use super::background::{Job, serve};
use super::image_options::ImageSettings;
use crate::ui::browser::error_message::ErrorMessage;
use crate::ui::browser::loading::chunk_macro::chunk;
use crate::ui::browser::workers::task::TaskKind;
use conclave_engine::playback::{Recording, SeekTarget};
use conclave_formats::link::ShareLink;
use conclave_formats::replay::replay_until;
use conclave_render::export::{
    ExportContext, ExportError, SpanKind, TimeSpan, export_animation, export_first_fitting, export_mermaid,
    export_sequence, export_snapshot, export_spacetime, export_transcript, with_later_starts,
};
use conclave_render::story::{Story, key_moment, key_span};
use serde::{Deserialize, Deserializer, Serialize, Serializer, de};
use wasm_bindgen::JsValue;

chunk! { share:
    pub fn run_image_job(task: JsValue) -> Result<JsValue, JsValue> { serve::<ImageJob>(&task) }
}

/// Every export except the GIF.
#[derive(Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub(super) enum ImageKind {
    Still,
    Animation,
    Sequence,
    SpaceTime,
    Transcript,
}

impl ImageKind {
    /// The word for it in file names and stored choices.
    pub fn id(self) -> &'static str {
        match self {
            ImageKind::Still => "still",
            ImageKind::Animation => "animation",
            ImageKind::Sequence => "sequence",
            ImageKind::SpaceTime => "space-time",
            ImageKind::Transcript => "transcript",
        }
    }

    pub fn span_kind(self) -> SpanKind {
        match self {
            ImageKind::Animation => SpanKind::Animation,
            ImageKind::SpaceTime => SpanKind::ToScale,
            _ => SpanKind::List,
        }
    }
}

#[derive(Serialize, Deserialize)]
pub(super) struct ImageJob {
    #[serde(serialize_with = "write_link", deserialize_with = "read_link")]
    pub run: Recording,
    /// A still shows the key moment.
    pub kind: ImageKind,
    /// Whether to prefer the run's key moment to `spans`.
    pub is_key: bool,
    /// The time spans to export, best first.
    pub spans: Vec<TimeSpan>,
    pub settings: ImageSettings,
}

#[derive(Serialize, Deserialize)]
pub(super) struct Image {
    /// `None` for a still.
    pub span: Option<TimeSpan>,
    /// The SVG or the transcript, or else why there is none.
    pub text: Result<String, ErrorMessage>,
    /// The Mermaid source of a sequence diagram. Empty for other kinds, and if that export fails.
    pub mermaid: String,
}

impl Image {
    pub fn still(svg: Result<String, ExportError>) -> Image {
        Image { span: None, text: svg.map_err(|error| ErrorMessage(error.to_string())), mermaid: String::new() }
    }
}

impl Job for ImageJob {
    const KIND: TaskKind = TaskKind::Image;
    type Output = Image;

    fn run(&self) -> Image {
        let (run, context) = (&self.run, &self.settings.context(&self.run));
        let export = match self.kind {
            ImageKind::Still => return Image::still(export_key_moment(run, context)),
            ImageKind::Animation => export_animation,
            ImageKind::Sequence => export_sequence,
            ImageKind::SpaceTime => export_spacetime,
            ImageKind::Transcript => export_transcript,
        };
        let key_spans = self.is_key.then(|| key_spans(run)).flatten();
        let spans = key_spans.as_ref().unwrap_or(&self.spans);
        let (span, text) = export_first_fitting(spans, &|span| export(run, span, context));
        let mermaid = match self.kind {
            ImageKind::Sequence => export_mermaid(run, span, context).unwrap_or_default(),
            _ => String::new(),
        };
        Image { span: Some(span), text: text.map_err(|error| ErrorMessage(error.to_string())), mermaid }
    }
}

fn key_spans(run: &Recording) -> Option<Vec<TimeSpan>> {
    let story = |end| Story::plan(run, None, Some(end)).map(|story| story.span());
    run.story_end().map_or_else(|| key_span(run), story).ok().map(with_later_starts)
}

fn export_key_moment(run: &Recording, context: &ExportContext) -> Result<String, ExportError> {
    let at = run.story_end().map_or_else(|| key_moment(run), Ok)?;
    Ok(export_snapshot(replay_until(run, SeekTarget::At(at))?.sim(), context))
}

fn write_link<S: Serializer>(run: &Recording, serializer: S) -> Result<S::Ok, S::Error> {
    serializer.serialize_str(&ShareLink::from_recording(run.clone(), 0).encode())
}

fn read_link<'de, D: Deserializer<'de>>(deserializer: D) -> Result<Recording, D::Error> {
    let link = ShareLink::parse(&String::deserialize(deserializer)?).map_err(de::Error::custom)?;
    Ok(link.recordings().swap_remove(0))
}
