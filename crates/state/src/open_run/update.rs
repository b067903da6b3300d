//! Collects what the views must redraw, and what the user must be told, after a command.

use super::OpenRun;
use super::frame_throttle::BETWEEN_FRAMES;
use conclave_engine::playback::player::Player;
use conclave_engine::sim::Changes;
use conclave_text::answers::answer;
use conclave_text::headline::{Headline, Severity};
use conclave_text::t;

/// The effects of the commands since the last [`OpenRun::take_update`].
#[derive(Default, PartialEq, Eq, Debug)]
pub struct Update {
    /// What changed in the simulation. `None` if the stage needs no redraw.
    pub changes: Option<Changes>,
    pub refresh: Refresh,
    pub replaces_run: bool,
    pub sets_setup: bool,
    /// Whether a command chose between playing and pausing, even if that changed nothing.
    pub sets_playing: bool,
    /// Whether a command chose a speed, even the current one.
    pub sets_speed: bool,
    pub outcomes: Vec<Outcome>,
    /// The warnings of long work that ended after its command had returned.
    pub warnings: Vec<String>,
}

/// How much of the page an update refreshes. Each level includes the ones before it.
#[derive(Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum Refresh {
    #[default]
    AnimationOnly,
    /// Slow-moving elements and text, such as the timeline and the clock.
    Readouts,
    /// The headline and the panels.
    All,
}

/// Something to tell the user. Each command translates its own text, so that the text loads with the command's chunk.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Outcome {
    /// A temporary message on screen, which screen readers announce too.
    Notice(String),
    /// A sentence that screen readers queue.
    Announcement(String),
    /// A sentence that interrupts screen readers.
    Alert(String),
    /// The user moved to an event. Screen readers should announce [`OpenRun::describe_last_event`].
    ReachedEvent,
}

impl OpenRun {
    pub fn take_update(&mut self) -> Update {
        std::mem::take(&mut self.update)
    }

    /// The headline as of the latest [`Refresh::All`].
    pub fn headline(&self) -> &Headline {
        &self.headline
    }

    /// Chooses whether an author's captions describe the run. If they do, there is no headline, elections aren't
    /// announced, and a violation doesn't pause playback.
    pub fn set_captioned(&mut self, is_captioned: bool) {
        if self.is_captioned != is_captioned {
            self.is_captioned = is_captioned;
            self.refresh(Changes::default());
        }
    }

    /// Makes the headline answer each action from now on.
    pub fn answer_actions(&mut self) {
        self.describe = answer;
        self.after_work(|run| {
            if !run.sim().accounts().has_missed_actions() {
                return run.refresh(Changes::all());
            }
            run.seek_then(Player::begin_replay, |run, _| run.refresh(Changes::all()));
        });
    }

    pub(crate) fn announce(&mut self, text: String) {
        self.update.outcomes.push(Outcome::Announcement(text));
    }

    pub(crate) fn show_notice(&mut self, text: String) {
        self.update.outcomes.push(Outcome::Notice(text));
    }

    /// Call this after the player has moved by any means but playback.
    pub(super) fn finish_jump(&mut self) {
        self.drop_work();
        self.hold = None;
        self.step_mode.is_on = self.step_mode.is_on && (self.step_mode.is_offered || self.is_at_steps());
        self.refresh(Changes::all());
    }

    pub(super) fn refresh(&mut self, changes: Changes) {
        self.refresh_in_frame(changes, BETWEEN_FRAMES);
    }

    /// Records `changes`, and refreshes whatever is due in the given tenth of a second.
    pub(super) fn refresh_in_frame(&mut self, changes: Changes, tenth: u64) {
        self.update.changes.get_or_insert_default().merge(changes);
        if changes.steps > 0 || changes.role_states {
            self.announce_progress();
        }
        // In slow motion, a vote count that lags behind the picture would be noticed.
        let is_urgent =
            self.is_slowed && changes.steps > 0 || changes.role_states || changes.verdicts || !self.is_playing;
        let refresh = self.throttle.next_refresh(tenth, is_urgent);
        self.update.refresh = self.update.refresh.max(refresh);
        if refresh == Refresh::All {
            self.update_headline();
        }
    }

    fn update_headline(&mut self) {
        let next = if self.is_captioned { Headline::default() } else { (self.describe)(&self.words(), self.sim()) };
        self.announce_answer(&next);
        if next.severity > self.headline.severity {
            let warning = t!("announce-warning", title = next.title, detail = next.details);
            self.update.outcomes.push(Outcome::Alert(warning));
            if next.severity == Severity::Violation {
                self.set_playing(false);
            }
        }
        self.headline = next;
    }
}
