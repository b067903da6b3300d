//! The complete story of a recorded figure: its script, and then the press of its button.

use super::schedule::PlannedFrame;
use super::{Cut, Slides, Story};
use crate::span::{ExportError, TimeSpan};
use conclave_engine::playback::{CaptionTrack, Recording};
use conclave_engine::sim::{MILLISECOND, MINUTE, Micros};
use conclave_formats::replay::{ReplayError, player_at};
use conclave_text::{Words, t};

/// The most real time that is recorded before the press, and after it.
const MAX_PLAYING_TIME: Micros = 5 * MINUTE;

/// Why a figure can't be recorded.
#[derive(Clone, PartialEq, Eq, Debug, thiserror::Error)]
pub enum RecordError {
    #[error("{}", t!("figure-too-long", minutes = MAX_PLAYING_TIME / MINUTE))]
    TooLong,
    #[error("{}", t!("figure-too-busy"))]
    TooManyMessages,
    #[error("{}", t!("figure-too-large", limit = limit_kib))]
    TooLarge { limit_kib: usize },
    #[error("{}", t!("figure-button-no-effect", ms = at / MILLISECOND, reason))]
    ButtonHasNoEffect { at: Micros, reason: String },
}

impl From<ReplayError> for RecordError {
    fn from(_: ReplayError) -> RecordError {
        RecordError::TooManyMessages
    }
}

impl From<ExportError> for RecordError {
    fn from(_: ExportError) -> RecordError {
        RecordError::TooManyMessages
    }
}

pub struct FigureStory {
    /// The run, including the press.
    pub recording: Recording,
    pub captions: CaptionTrack,
    pub slides: Slides,
    /// There is at least one frame.
    pub frames: Vec<PlannedFrame>,
    /// The branch point, which is the end of the script's story. Earlier frames don't show the press.
    pub pressed_at: Option<Micros>,
}

impl FigureStory {
    /// Plans the script's story as `Story::plan` does. If `presses_button` is set and the figure has a button, presses
    /// it at the end of that story and plans what follows.
    ///
    /// # Errors
    /// Fails if the story is too long, or the button has no effect at the branch point.
    pub fn plan(
        recording: &Recording,
        from: Option<Micros>,
        to: Option<Micros>,
        presses_button: bool,
    ) -> Result<FigureStory, RecordError> {
        let script = plan_whole(recording, from, to)?;
        if !presses_button || recording.unpressed_button().is_none() {
            let Story { captions, slides, frames, .. } = script;
            return Ok(FigureStory { recording: recording.clone(), captions, slides, frames, pressed_at: None });
        }
        let at = script.span.to;
        let recording = press_button(recording, at)?;
        let Story { captions, frames: after, .. } = plan_whole(&recording, Some(at), None)?;
        let captions = script.slides.add_captions(&captions);
        let before_press = |frame: PlannedFrame| PlannedFrame { at: frame.at.min(at.saturating_sub(1)), ..frame };
        let frames = script.frames.into_iter().map(before_press).chain(after).collect();
        Ok(FigureStory { recording, captions, slides: script.slides, frames, pressed_at: Some(at) })
    }

    pub fn span(&self) -> TimeSpan {
        TimeSpan { from: self.frames[0].at, to: self.frames[self.frames.len() - 1].at }
    }
}

/// The run in which the figure's button is pressed where the script's story ends, by default or at the time `to`.
///
/// # Errors
/// Fails if the story is too long, or the button has no effect there.
pub fn with_button_pressed(recording: &Recording, to: Option<Micros>) -> Result<Recording, RecordError> {
    press_button(recording, plan_whole(recording, None, to)?.span.to)
}

fn plan_whole(recording: &Recording, from: Option<Micros>, to: Option<Micros>) -> Result<Story, RecordError> {
    let story = Story::plan_animation(recording, from, to, MAX_PLAYING_TIME)?;
    match story.cut {
        Some(Cut::PlayingTime) => Err(RecordError::TooLong),
        Some(Cut::Events) => Err(RecordError::TooManyMessages),
        None => Ok(story),
    }
}

/// The recording with the button's actions at the time `at`.
fn press_button(recording: &Recording, at: Micros) -> Result<Recording, RecordError> {
    let mut player = player_at(recording, at)?;
    let actions = recording.scenario.button_actions().iter();
    let rejections: Vec<_> = actions.map(|fault| player.apply_action(fault.clone()).rejection).collect();
    match rejections.first() {
        Some(Some(reason)) if rejections.iter().all(Option::is_some) => {
            let reason = Words::for_algorithm(recording.scenario.algorithm.id()).name("reason", reason.0);
            Err(RecordError::ButtonHasNoEffect { at, reason })
        }
        _ => {
            // The press continues the story past its `until`.
            let mut pressed = player.recording().clone();
            pressed.scenario.until = None;
            Ok(pressed)
        }
    }
}
