//! Chooses the time span of an animation when the user gives no start, no end, or neither.

use crate::clip::{Clip, MAX_PLAYING_TIME};
use crate::error::ClipError;
use conclave_engine::playback::{CaptionTrack, Recording};
use conclave_engine::sim::{MILLISECOND, Micros, SECOND};
use conclave_formats::replay::player_at;
use conclave_render::export::TimeSpan;
use conclave_render::story::{DEFAULT_PLAYING_TIME, Story, default_start, shortly_before, whole_ms};

/// An animation with captions and no given end is cut after this much real time, which leaves room for the last one.
const CAPTIONED_PLAYING_TIME: Micros = MAX_PLAYING_TIME - 20 * SECOND;
/// The longest simulated time that is tried if the whole run up to a given end is too long.
const MAX_SHORTENED_LENGTH: Micros = 120 * SECOND;
/// If an interactive session is too long to show in full, the animation starts at one of this many final actions.
const RECENT_ACTIONS: usize = 3;

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct ChosenSpan {
    pub span: TimeSpan,
    /// Whether faults or their consequences were left out to keep the animation short.
    pub is_shortened: bool,
}

/// Fills in the missing bounds of an animation's time span with those of its `Story`, adjusted to fit `Clip`'s limits.
///
/// # Errors
/// Fails if the run can't be replayed as far as the start, or if no span with the given bound fits.
pub fn choose_span(recording: &Recording, from: Option<Micros>, to: Option<Micros>) -> Result<ChosenSpan, ClipError> {
    match (from, to) {
        (Some(from), Some(to)) => Ok(ChosenSpan { span: TimeSpan { from, to }, is_shortened: false }),
        (Some(_), None) => span_from(recording, from),
        (None, Some(to)) => span_until(recording, to),
        (None, None) => whole_run(recording),
    }
}

fn whole_run(recording: &Recording) -> Result<ChosenSpan, ClipError> {
    let Ok(mut chosen) = span_from(recording, None) else {
        // The default start is too late to replay.
        return Ok(ChosenSpan { is_shortened: true, ..span_from(recording, Some(0))? });
    };
    // A user who has been experimenting for a while most likely wants to share the latest actions.
    for action in &recording.actions[recording.actions.len().saturating_sub(RECENT_ACTIONS)..] {
        if !chosen.is_shortened {
            break;
        }
        let Ok(mut player) = player_at(recording, action.at) else { break };
        let from = shortly_before(&mut player, action.at);
        if from > chosen.span.from {
            chosen = span_from(recording, Some(from)).unwrap_or(chosen);
        }
    }
    let skips_actions = recording.actions.first().is_some_and(|first| first.at < chosen.span.from);
    Ok(ChosenSpan { is_shortened: chosen.is_shortened || skips_actions, ..chosen })
}

/// The span from `from` until the cluster has settled, or as much of it as makes a short animation.
fn span_from(recording: &Recording, from: Option<Micros>) -> Result<ChosenSpan, ClipError> {
    let limit = match recording.steps_end() {
        Some(_) => MAX_PLAYING_TIME,
        None if recording.scenario.is_narrated() => CAPTIONED_PLAYING_TIME,
        None => DEFAULT_PLAYING_TIME,
    };
    let story = Story::plan_animation(recording, from, None, limit)?;
    let TimeSpan { from, to } = story.span();
    let span = TimeSpan { from, to: if whole_ms(to) > from { whole_ms(to) } else { to } };
    Ok(ChosenSpan { span, is_shortened: story.cut().is_some() })
}

/// The span that ends at `to`, halved as often as it takes to fit the limits.
fn span_until(recording: &Recording, to: Micros) -> Result<ChosenSpan, ClipError> {
    let start = default_start(recording, &CaptionTrack::resolve(recording))?;
    let start = if start < to { start } else { 0 };
    let mut from = start;
    loop {
        let span = TimeSpan { from, to };
        match Clip::plan(recording, span) {
            Ok(_) => return Ok(ChosenSpan { span, is_shortened: from > start }),
            Err(ClipError::TooLong { .. } | ClipError::TooManyEvents { .. }) if to - from > 2 * MILLISECOND => {
                from = whole_ms(to - ((to - from) / 2).min(MAX_SHORTENED_LENGTH));
            }
            Err(error) => return Err(error),
        }
    }
}
