//! Plays, pauses and scrubs the stretch of the run that leads to the current step, or from its question to the answer.

use super::{LessonMode, LessonState, seek_target};
use crate::open_run::OpenRun;
use conclave_engine::playback::SeekTarget;
use conclave_engine::sim::{MILLISECOND, Micros, SECOND};
use conclave_render::story::{SPEEDS, reading_time};

/// The longest that a motion should take in real time.
const MAX_DURATION: Micros = 5 * SECOND;
/// A teacher talks over a scene, so it may take longer.
const MAX_SCENE_DURATION: Micros = 8 * SECOND;

/// The stretch of the run that the scrubber covers.
#[derive(Clone, Copy, PartialEq, Eq)]
pub struct Motion {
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
    fn speed(self, max_duration: Micros) -> usize {
        let fits = |&(numerator, denominator): &(u32, u32)| {
            self.length() * u64::from(denominator) / u64::from(numerator) <= max_duration
        };
        SPEEDS.iter().position(fits).unwrap_or(SPEEDS.len() - 1)
    }
}

impl LessonState {
    pub fn motion(&self) -> Option<Motion> {
        self.motion
    }

    pub(super) fn motion_to(&self, step: usize) -> Option<Motion> {
        let stop = self.stop(step)?;
        let previous = step.checked_sub(1).filter(|&it| !self.is_in_other_run(it)).and_then(|it| self.stop(it));
        let (from, start) = match (self.step_definition(step)?.from, previous) {
            (Some(from), _) => (from, SeekTarget::At(from)),
            (None, Some(previous)) => (previous.at, seek_target(previous)),
            (None, None) => (0, SeekTarget::START),
        };
        Some(Motion { from, until: stop.at, start, end: seek_target(stop) })
    }

    /// Replaces the motion, and forgets the last answer.
    pub(super) fn begin(&mut self, motion: Option<Motion>) {
        self.lead_in_ms = None;
        self.motion = motion;
        self.answer = None;
        self.is_revealed = false;
    }

    /// Leaves time to read `text`, and then plays the rest of the motion.
    pub(super) fn play_after_reading(&mut self, run: &mut OpenRun, text: String, reduces_motion: bool) {
        let now = run.now();
        let motion = self.motion.filter(|motion| now < motion.until && !reduces_motion);
        let Some(motion) = motion else { return self.arrive(run) };
        if now < motion.from {
            run.seek_bounded(motion.start);
        }
        run.set_playing(false);
        self.mode = LessonMode::Running;
        self.lead_in_ms = Some((reading_time(&text) / MILLISECOND) as u32);
        run.announce(text);
    }

    /// While the user reads what to watch, how long to wait before calling [`Self::play`].
    pub fn lead_in_ms(&self) -> Option<u32> {
        self.lead_in_ms
    }

    /// Plays the rest of the motion.
    pub fn play(&mut self, run: &mut OpenRun) {
        let Some(motion) = self.motion else { return };
        self.lead_in_ms = None;
        self.mode = LessonMode::Running;
        run.set_speed(motion.speed(if self.has_scenes() { MAX_SCENE_DURATION } else { MAX_DURATION }));
        run.set_playing(true);
    }

    /// Pauses at the end of the motion.
    pub(super) fn arrive(&mut self, run: &mut OpenRun) {
        let Some(motion) = self.motion else { return };
        self.lead_in_ms = None;
        run.seek_bounded(motion.end);
        // The event that decides an answer can precede the time that the question asks about.
        if run.now() < motion.until {
            run.seek_bounded(SeekTarget::At(motion.until));
        }
        self.mode = LessonMode::Held;
        if self.answer.is_some() {
            self.is_revealed = true;
        } else if let Some(scene) = self.scene(self.step) {
            run.announce(format!("{} {}", scene.caption, scene.question));
        } else if let Some(stop) = self.stop(self.step) {
            run.announce(format!("{}. {}", stop.title, stop.caption));
        }
    }

    /// Ends the motion on time. If something else moves the run, the step's text no longer applies, so free play starts.
    /// Call this whenever the run moves, plays or pauses.
    pub fn follow_playback(&mut self, run: &mut OpenRun) {
        let now = run.now();
        match (self.mode, self.motion) {
            (LessonMode::Running, Some(motion)) if now >= motion.until => self.arrive(run),
            (LessonMode::Held, _) if run.is_playing() => self.enter_free_play(run),
            // An answer links to the events that caused it.
            _ if self.is_revealed => {}
            (LessonMode::Held, Some(motion)) if now != motion.until => self.enter_free_play(run),
            (LessonMode::Running, Some(motion)) if now < motion.from => self.enter_free_play(run),
            _ => {}
        }
    }

    /// Whether the run hasn't yet reached the moment that the current step's caption describes.
    pub fn is_approaching(&self) -> bool {
        self.mode == LessonMode::Running && self.answer.is_none()
    }

    /// Whether the motion is playing or about to.
    pub fn is_moving(&self, run: &OpenRun) -> bool {
        self.lead_in_ms.is_some() || run.is_playing()
    }

    /// How much of the motion has played, from 0 to 1. `None` if there is nothing to play.
    pub fn progress(&self, run: &OpenRun) -> Option<f64> {
        let motion = self.motion.filter(|motion| motion.length() > 0)?;
        Some((self.elapsed(run) as f64 / motion.length() as f64).min(1.0))
    }

    /// The simulated time since the motion's start.
    pub fn elapsed(&self, run: &OpenRun) -> Micros {
        self.motion.map_or(0, |motion| run.now().saturating_sub(motion.from))
    }

    /// Pauses or resumes the motion, or replays it once it has ended.
    pub fn toggle_motion(&mut self, run: &mut OpenRun) {
        if self.is_moving(run) {
            self.lead_in_ms = None;
            return run.pause();
        }
        if self.mode == LessonMode::Held {
            self.scrub(run, 0.0);
        }
        self.play(run);
    }

    /// Pauses at `progress`, from 0 to 1.
    pub fn scrub(&mut self, run: &mut OpenRun, progress: f64) {
        let Some(motion) = self.motion else { return };
        if progress >= 1.0 {
            return self.arrive(run);
        }
        self.lead_in_ms = None;
        self.mode = LessonMode::Running;
        run.seek_bounded(match (progress * motion.length() as f64) as Micros {
            0 => motion.start,
            elapsed => SeekTarget::At(motion.from + elapsed),
        });
    }
}
