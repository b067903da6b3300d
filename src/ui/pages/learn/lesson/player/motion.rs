//! Plays, pauses and scrubs the stretch of the run that leads to the current step, or from its question to the answer.

use super::{LessonMode, LessonPlayer, seek_target};
use crate::ui::browser::media::prefers_reduced_motion;
use conclave_engine::playback::SeekTarget;
use conclave_engine::sim::{Micros, SECOND};
use conclave_render::story::SPEEDS;
use leptos::prelude::*;

/// The longest that a motion should take in real time.
const MAX_DURATION: Micros = 5 * SECOND;
const READING_MS_PER_WORD: u32 = 180;

#[derive(Clone, Copy)]
pub(super) struct Motion {
    pub from: Micros,
    pub until: Micros,
    /// The exact ends, since several events can share a time.
    pub start: SeekTarget,
    pub end: SeekTarget,
}

impl Motion {
    fn length(self) -> Micros {
        self.until.saturating_sub(self.from)
    }

    /// The index in `SPEEDS` of the slowest speed that is fast enough.
    fn speed(self) -> usize {
        let fits = |&(numerator, denominator): &(u32, u32)| {
            self.length() * u64::from(denominator) / u64::from(numerator) <= MAX_DURATION
        };
        SPEEDS.iter().position(fits).unwrap_or(SPEEDS.len() - 1)
    }
}

impl LessonPlayer {
    pub(super) fn motion_to(&self, step: usize) -> Option<Motion> {
        let stop = self.stop(step)?;
        let previous = step.checked_sub(1).filter(|&it| !self.is_in_other_run(it)).and_then(|it| self.stop(it));
        let (from, start) = match (self.step_definition(step)?.from, previous) {
            (Some(from), _) => (from, SeekTarget::At(from)),
            (None, Some(previous)) => (previous.at, seek_target(&previous)),
            (None, None) => (0, SeekTarget::START),
        };
        Some(Motion { from, until: stop.at, start, end: seek_target(&stop) })
    }

    /// Replaces the motion, and forgets the last answer.
    pub(super) fn begin(&self, motion: Option<Motion>) {
        self.cancel_lead_in();
        self.motion.set(motion);
        self.answer.set(None);
        self.revealed.set(false);
    }

    /// Leaves time to read `text`, and then plays the rest of the motion.
    pub(super) fn play_after_reading(&self, text: &str) {
        let now = self.session.now().get_untracked();
        let motion = self.motion.get_untracked().filter(|motion| now < motion.until && !prefers_reduced_motion());
        let Some(motion) = motion else { return self.arrive() };
        if now < motion.from {
            self.session.seek_bounded(motion.start);
        }
        self.session.set_playing(false);
        self.session.announcer().announce(text);
        self.mode.set(LessonMode::Running);
        self.is_leading_in.set(true);
        let player = *self;
        self.lead_in.start(READING_MS_PER_WORD * text.split_whitespace().count() as u32, move || player.play());
    }

    pub(super) fn cancel_lead_in(&self) {
        self.lead_in.cancel();
        self.is_leading_in.set(false);
    }

    fn play(&self) {
        let Some(motion) = self.motion.get_untracked() else { return };
        self.cancel_lead_in();
        self.mode.set(LessonMode::Running);
        self.session.set_speed(motion.speed());
        self.session.set_playing(true);
    }

    /// Pauses at the end of the motion.
    pub(super) fn arrive(&self) {
        let Some(motion) = self.motion.get_untracked() else { return };
        self.cancel_lead_in();
        self.session.seek_bounded(motion.end);
        // The event that decides an answer can precede the time that the question asks about.
        if self.session.now().get_untracked() < motion.until {
            self.session.seek_bounded(SeekTarget::At(motion.until));
        }
        self.mode.set(LessonMode::Held);
        if self.answer.get_untracked().is_some() {
            self.revealed.set(true);
        } else if let Some(stop) = self.stop(self.step.get_untracked()) {
            self.session.announcer().announce(&format!("{}. {}", stop.title, stop.caption));
        }
    }

    /// Ends the motion on time. If something else moves the run, the step's text no longer applies, so free play starts.
    pub(super) fn follow_playback(&self, now: Micros, is_playing: bool) {
        match (self.mode.get(), self.motion.get()) {
            (LessonMode::Running, Some(motion)) if now >= motion.until => self.arrive(),
            (LessonMode::Held, _) if is_playing => self.enter_free_play(),
            // An answer links to the events that caused it.
            _ if self.revealed.get() => {}
            (LessonMode::Held, Some(motion)) if now != motion.until => self.enter_free_play(),
            (LessonMode::Running, Some(motion)) if now < motion.from => self.enter_free_play(),
            _ => {}
        }
    }

    /// Whether the run hasn't yet reached the moment that the current step's caption describes.
    pub fn is_approaching(&self) -> bool {
        self.mode.get() == LessonMode::Running && self.answer.get().is_none()
    }

    /// Whether the motion is playing or about to.
    pub fn is_moving(&self) -> bool {
        self.is_leading_in.get() || self.session.playing().get()
    }

    /// How much of the motion has played, from 0 to 1. `None` if there is nothing to play.
    pub fn progress(&self) -> Option<f64> {
        let motion = self.motion.get().filter(|motion| motion.length() > 0)?;
        Some((self.elapsed() as f64 / motion.length() as f64).min(1.0))
    }

    /// The simulated time since the motion's start.
    pub fn elapsed(&self) -> Micros {
        self.motion.get().map_or(0, |motion| self.session.now().get().saturating_sub(motion.from))
    }

    /// Pauses or resumes the motion, or replays it once it has ended.
    pub fn toggle_motion(&self) {
        if untrack(|| self.is_moving()) {
            self.cancel_lead_in();
            return self.session.pause();
        }
        if self.mode.get_untracked() == LessonMode::Held {
            self.scrub(0.0);
        }
        self.play();
    }

    /// Pauses at `progress`, from 0 to 1.
    pub fn scrub(&self, progress: f64) {
        let Some(motion) = self.motion.get_untracked() else { return };
        if progress >= 1.0 {
            return self.arrive();
        }
        self.cancel_lead_in();
        self.mode.set(LessonMode::Running);
        self.session.seek_bounded(match (progress * motion.length() as f64) as Micros {
            0 => motion.start,
            elapsed => SeekTarget::At(motion.from + elapsed),
        });
    }
}
