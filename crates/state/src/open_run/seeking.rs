//! Moves to a time, an event or a milestone (a key event, such as an election).

use super::{OpenRun, Outcome};
use conclave_engine::playback::{MilestoneFilter, SeekTarget};
use conclave_engine::sim::{EventId, Micros};
use conclave_text::t;

impl OpenRun {
    pub fn now(&self) -> Micros {
        self.player.now()
    }

    /// The furthest simulated time that playback has reached.
    pub fn latest_time(&self) -> Micros {
        self.player.furthest_time().max(self.now())
    }

    pub fn is_live(&self) -> bool {
        self.now() == self.latest_time()
    }

    pub fn seek(&mut self, to: Micros) {
        self.player.seek(to);
        self.rewind_steps_at_start();
        self.finish_jump();
    }

    pub fn seek_to_latest(&mut self) {
        self.player.seek(self.latest_time());
        self.finish_jump();
        self.announce(t!("announce-live").into());
    }

    /// Pauses and seeks to `at`. Returns false if reaching it would take too much simulation.
    pub fn seek_bounded(&mut self, at: SeekTarget) -> bool {
        self.set_playing(false);
        let has_arrived = self.player.seek_bounded(at);
        if at == SeekTarget::START {
            self.rewind_steps_at_start();
        }
        self.finish_jump();
        has_arrived
    }

    pub fn step(&mut self) {
        self.player.step();
        self.stop_at_event();
    }

    pub fn step_back(&mut self) {
        self.player.step_back();
        self.stop_at_event();
    }

    /// Pauses just after the given event.
    pub fn go_to_event(&mut self, event: EventId) {
        self.player.seek_event(event);
        self.stop_at_event();
    }

    /// Chooses which milestones `seek_milestone` stops at. `None` means all of them.
    pub fn set_milestone_filter(&mut self, filter: Option<MilestoneFilter>) {
        self.milestone_filter = filter;
    }

    /// Seeks to the next or the previous milestone, or shows a notice if there is none.
    pub fn seek_milestone(&mut self, is_forward: bool) {
        let is_found = match self.milestone_filter {
            Some(filter) if is_forward => self.player.seek_next(filter),
            Some(filter) => self.player.seek_previous(filter),
            None if is_forward => self.player.next_milestone(),
            None => self.player.previous_milestone(),
        };
        self.finish_jump();
        if is_found {
            self.update.outcomes.push(Outcome::ReachedEvent);
        } else {
            self.show_notice(t!("notice-no-milestone").into());
        }
    }

    fn stop_at_event(&mut self) {
        self.set_playing(false);
        self.finish_jump();
        self.update.outcomes.push(Outcome::ReachedEvent);
    }
}
