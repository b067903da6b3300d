//! The `recording` attribute, from which `src/js/embed/recorded` plays a figure without the engine.
//!
//! Its value is the format's version, a period, and zlib-compressed JSON in base64url. That survives templates, Markdown
//! and minifiers, and it is never taken for text. `src/js/embed/recorded/format.js` describes the JSON. Authors paste
//! recordings into their pages, so the player must keep reading every version.

mod clock;
pub(super) mod opening;
mod stage;

use conclave_engine::sim::Micros;
use conclave_formats::Setup;
use conclave_formats::embed::{Event, EventTracker};
use conclave_formats::link::base64_checksum::encode_base64;
use conclave_render::export::is_right_to_left;
use conclave_render::figure::{FIGURE_WIDTH_PX, FigureStage, NARROW_FIGURE_WIDTH_PX};
use conclave_render::picture::Boxes;
use conclave_render::recorded::{ClickTargets, Track, click_targets, record_stages, recording_css};
use conclave_render::story::{FigureStory, RecordError, SPEEDS, default_speed};
use conclave_text::{printable, t};
use miniz_oxide::deflate::compress_to_vec_zlib;
use serde_json::{Value, json};
use stage::{Shapes, encode_track};

const VERSION: u32 = 1;
/// The most compressed bytes for each run of a figure.
const MAX_BYTES_PER_RUN: usize = 64 * 1024;
const COMPRESSION_LEVEL: u8 = 9;

/// One run of a figure: the only one, or one option of its choices.
pub(super) struct FigureRun {
    /// The option's label.
    pub label: String,
    /// The URL fragment that opens the option in the web app. It is empty for the element's own run.
    pub link: String,
    /// Describes the poster. It is empty for the element's own run, whose still has a description.
    pub description: String,
    pub story: FigureStory,
    /// The time that the figure shows while it waits to be played.
    pub poster: Micros,
}

/// What the player needs to know about the figure as a whole.
pub(super) struct FigureInfo<'a> {
    pub choices_label: &'a str,
    pub default_run: usize,
    /// The `start` and `stop` attributes that the stories were planned for.
    pub range: [Option<&'a str>; 2],
}

/// The value of the `recording` attribute.
///
/// # Errors
/// Fails if a story is too long.
pub(super) fn record(runs: &[FigureRun], info: &FigureInfo) -> Result<String, RecordError> {
    let mut shapes = Shapes::default();
    let targets = click_targets(&runs.iter().map(|run| &run.story).collect::<Vec<_>>())?;
    let encoded = runs.iter().zip(&targets).map(|(run, targets)| encode_run(run, targets, &mut shapes));
    let encoded = encoded.collect::<Result<Vec<Value>, _>>()?;
    let recording = json!({
        "lang": t!("figure-language"),
        "words": {
            "play": t!("playback-play"),
            "pause": t!("playback-pause"),
            "replay": t!("embed-replay"),
            "position": t!("figure-position"),
            "pictured": t!("figure-pictured"),
        },
        "range": info.range,
        "choices": printable(info.choices_label),
        "default": info.default_run,
        "runs": encoded,
        "css": recording_css(&shapes.classes),
        "shapes": shapes.trees,
    });
    let bytes = compress_to_vec_zlib(recording.to_string().as_bytes(), COMPRESSION_LEVEL);
    match bytes.len() > MAX_BYTES_PER_RUN * runs.len() {
        true => Err(RecordError::TooLarge { limit_kib: MAX_BYTES_PER_RUN / 1024 }),
        false => Ok(format!("{VERSION}.{}", encode_base64(&bytes))),
    }
}

fn encode_run(
    FigureRun { label, link, description, story, poster }: &FigureRun,
    targets: &ClickTargets,
    shapes: &mut Shapes,
) -> Result<Value, RecordError> {
    let (scenario, span) = (&story.recording.scenario, story.span());
    let stage = FigureStage::new(scenario);
    let layouts = [FIGURE_WIDTH_PX, NARROW_FIGURE_WIDTH_PX].map(|width| stage.options(width, Boxes::ALL));
    let mut status = Track::default();
    let stages = record_stages(story, &layouts, targets, &mut |sim, now| {
        status.record(now, EventTracker::default().poll(sim).iter().map(lasting_fields).collect::<Vec<Value>>());
    })?;
    let mut captions = Track::default();
    for cue in story.captions.cues().iter().filter(|cue| cue.at <= span.to) {
        captions.record(cue.at.max(span.from), printable(&cue.text));
    }
    let button = story.pressed_at.zip(scenario.button());
    let (numerator, denominator) = SPEEDS[default_speed(&Setup::from_scenario(scenario.clone()))];
    Ok(json!({
        "label": printable(label),
        "link": link,
        "description": description,
        "title": printable(&scenario.title),
        "speed": format!("{numerator}/{denominator}"),
        "start": span.from,
        "poster": story.slides.shown_at(*poster),
        "button": button.map(|(at, button)| json!({ "at": at, "label": printable(&button.label) })),
        "clock": clock::encode(&story.frames),
        "captions": encode_track(&captions, |_, text| json!([text, if is_right_to_left(text) { "rtl" } else { "ltr" }])),
        "status": encode_track(&status, |_, events| json!(events)),
        "height": stage.height().ceil() as u32,
        "stages": stages.iter().map(|stage| shapes.encode_stage(stage)).collect::<Vec<Value>>(),
    }))
}

/// The event as the host page gets it, without a time that is merely the current one.
fn lasting_fields(event: &Event) -> Value {
    let mut fields = json!(event);
    if let (Some(fields), false) = (fields.as_object_mut(), matches!(event, Event::WriteRejected { .. })) {
        fields.remove("ms");
    }
    fields
}
