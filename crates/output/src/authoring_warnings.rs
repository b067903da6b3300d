//! Checks a scenario file against the story that its readers will see.

use conclave_engine::playback::Recording;
use conclave_engine::sim::Micros;
use conclave_formats::RunSource;
use conclave_formats::document::{
    DocumentError, ShownCaption, StorySchedule, authoring_warnings_with, remove_dismissed,
};
use conclave_render::story::Story;

/// The warnings that only `check` and site builds give. `text` is what `recording` was parsed from.
pub fn authoring_warnings(recording: &Recording, text: &str) -> Vec<DocumentError> {
    authoring_warnings_with(recording, text, plan_story)
}

/// Adds the `authoring_warnings` to a run that was parsed from `text`, and removes those that the author has dismissed.
#[must_use]
pub fn with_authoring_warnings(mut source: RunSource, text: &str) -> RunSource {
    source.warnings.extend(authoring_warnings(&source.recordings[0], text));
    remove_dismissed(&mut source.warnings, text);
    source
}

fn plan_story(recording: &Recording, from: Option<Micros>, to: Option<Micros>) -> Option<StorySchedule> {
    let story = Story::plan(recording, from, to).ok()?;
    let spans = story.caption_spans().into_iter();
    let captions = spans.map(|(span, text)| ShownCaption { from: span.from, to: span.to, text: text.into() }).collect();
    Some(StorySchedule { from: story.span().from, to: story.span().to, captions })
}
