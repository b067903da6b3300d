//! Shows a user's steps one after another in an animation.
//!
//! No time passes between steps, but animations are keyed by simulated time. Each step is therefore shown one
//! microsecond after the previous one, in place of whatever else happens in that millisecond.

use super::reading_time::reading_time;
use super::schedule::{FRAME_TIME, Pace, PlannedFrame};
use super::whole_ms;
use crate::span::{ExportError, TimeSpan, try_replay_span};
use conclave_engine::playback::player::Player;
use conclave_engine::playback::{CaptionTrack, Cue, Recording};
use conclave_engine::sim::{MILLISECOND, Micros, SECOND, Simulation};
use conclave_formats::replay::{ReplayError, player_at};
use conclave_text::steps::{StepStory, describe_standing};
use conclave_text::{Words, t};
use std::ops::Range;

/// The real time for the state before the first step.
const INTRO: Micros = SECOND;

/// The state after one step, or before the first step of a sequence.
#[derive(Clone, Debug)]
struct Slide {
    at: Micros,
    /// The index of the step's action.
    action: usize,
    /// `None` before the step.
    caption: Option<String>,
}

impl Slide {
    fn seek(&self, player: &mut Player) {
        if self.caption.is_some() { player.play_step(self.action) } else { player.seek_action(self.action) }
    }

    fn frame(&self) -> PlannedFrame {
        let duration = self.caption.as_deref().map_or(INTRO, reading_time).max(FRAME_TIME);
        PlannedFrame { at: self.at, duration, pace: Pace::Normal }
    }
}

/// The steps within a time span. It is empty for most runs.
#[derive(Clone, Debug, Default)]
pub struct Slides {
    slides: Vec<Slide>,
    /// For each sequence of steps, the simulated time that it replaces.
    replaced: Vec<Range<Micros>>,
}

/// The first whole millisecond after the steps that end at the time `at`.
pub fn after_steps(at: Micros) -> Micros {
    whole_ms(at) + MILLISECOND
}

impl Slides {
    /// Stops early once the slides play for longer than `limit`.
    pub(super) fn new(recording: &Recording, span: TimeSpan, limit: Micros) -> Result<Slides, ReplayError> {
        let mut found = Slides::default();
        let is_shown = |steps: &Range<usize>| (span.from..=span.to).contains(&recording.actions[steps.start].at);
        let (words, mut playing_time) = (Words::for_scenario(&recording.scenario), 0);
        for sequence in recording.step_sequences().filter(is_shown) {
            let start = recording.actions[sequence.start].at;
            let mut at = start.max(found.replaced.last().map_or(0, |previous| previous.end));
            let (mut player, first) = (player_at(recording, start)?, at);
            found.slides.push(Slide { at, action: sequence.start, caption: None });
            let steps = sequence.filter(|&index| recording.actions[index].starts_step());
            let mut steps = steps.take_while(|&index| recording.actions[index].ends_at() <= span.to).peekable();
            while let Some(action) = steps.next().filter(|_| playing_time <= limit) {
                player.play_step(action);
                at = player.now().max(at + 1);
                let slide = Slide { at, action, caption: Some(caption(&words, &player, steps.peek().is_none())) };
                playing_time += slide.frame().duration;
                found.slides.push(slide);
            }
            found.replaced.push(first..after_steps(at));
        }
        Ok(found)
    }

    pub fn is_empty(&self) -> bool {
        self.slides.is_empty()
    }

    pub(super) fn replaces(&self, at: Micros) -> bool {
        self.replaced.iter().any(|range| range.contains(&at))
    }

    /// Puts the slides among `frames`. If they reach the end of the frames, the last one is held for `final_pause`.
    pub(super) fn insert_frames(&self, frames: &mut Vec<PlannedFrame>, final_pause: Micros) {
        let Some(last) = self.replaced.last() else { return };
        let is_ending = frames.last().is_none_or(|frame| frame.at <= last.end);
        frames.retain(|frame| !(self.replaces(frame.at) || is_ending && frame.at == last.end));
        frames.extend(self.slides.iter().map(Slide::frame));
        frames.sort_by_key(|frame| frame.at);
        if let Some(frame) = frames.last_mut().filter(|_| is_ending) {
            frame.duration += final_pause;
        }
    }

    /// The author's `captions`, and those of the steps.
    pub(crate) fn add_captions(&self, captions: &CaptionTrack) -> CaptionTrack {
        let cue = |at, text: Option<&str>| Cue { at, text: text.unwrap_or_default().to_owned(), has_condition: false };
        let kept = captions.cues().iter().filter(|cue| !self.replaces(cue.at)).cloned();
        let own = self.slides.iter().map(|slide| cue(slide.at, slide.caption.as_deref().or(captions.at(slide.at))));
        let restored = self.replaced.iter().map(|range| cue(range.end, captions.at(range.end)));
        CaptionTrack::from_cues(kept.chain(restored).chain(own).collect())
    }

    /// The time of the last slide that stands for the simulated time `at`, or else `at` itself.
    pub fn shown_at(&self, at: Micros) -> Micros {
        let end = self.replaced.iter().find(|range| range.contains(&at)).map(|range| range.end);
        end.and_then(|end| self.slides.iter().rfind(|slide| slide.at < end)).map_or(at, |slide| slide.at)
    }

    /// Moves `player` forward to the state that the frame at the time `at` shows.
    pub fn seek(&self, player: &mut Player, at: Micros) {
        match self.slides.iter().find(|slide| slide.at == at) {
            Some(slide) => slide.seek(player),
            None => drop(player.advance(at.saturating_sub(player.now()))),
        }
    }

    /// Like `try_replay_span`, but `observe` also gets the time at which a state is shown.
    pub(crate) fn replay(
        &self,
        recording: &Recording,
        span: TimeSpan,
        stops: &[Micros],
        observe: &mut dyn FnMut(&dyn Simulation, Micros) -> Result<(), ExportError>,
    ) -> Result<Box<dyn Simulation>, ExportError> {
        let mut player = self.slides.first().map(|first| player_at(recording, first.at)).transpose()?;
        let mut slides = self.slides.iter().peekable();
        try_replay_span(recording, span, stops, &mut |sim| {
            while let Some((slide, player)) = slides.next_if(|slide| slide.at <= sim.now()).zip(player.as_mut()) {
                slide.seek(player);
                observe(player.sim(), slide.at)?;
            }
            if self.replaces(sim.now()) { Ok(()) } else { observe(sim, sim.now()) }
        })
    }
}

/// Says what happened in the step that `player` has just played. The last one also says where that leaves the cluster.
fn caption(words: &Words, player: &Player, is_last: bool) -> String {
    let Some(step) = player.played_steps().pop() else { return String::new() };
    let text = t!("steps-caption", number = step.number, title = StepStory::new(words, player.sim(), &step).title);
    if is_last { format!("{text} {}", describe_standing(words, player.sim())) } else { text }
}
