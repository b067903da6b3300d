//! Decides where a run begins, and which mode a new setup keeps.

use super::OpenRun;
use conclave_engine::sim::{MILLISECOND, Micros, SECOND, Simulation};
use conclave_formats::Setup;
use conclave_text::t;

/// A run that hasn't settled by this time, or within this many simulation steps, starts at its beginning.
const MAX_SETTLING_TIME: Micros = 60 * SECOND;
const MAX_SETTLING_STEPS: u64 = 20_000;
/// How long to look for an instant between two rounds of heartbeats.
const MAX_WAIT_FOR_SILENCE: Micros = 500 * MILLISECOND;

impl OpenRun {
    /// Makes Bully and Ring begin with a settled cluster after each reset or change of setup, as on the Play page.
    pub fn prefer_settled_start(&mut self) {
        self.prefers_settled_start = true;
    }

    /// Moves past the first election if the setup [starts settled](Setup::starts_settled).
    pub fn skip_first_election(&mut self) {
        if self.setup.starts_settled() {
            self.settle();
        }
    }

    /// Moves to a time at which every node has followed the first leader for a whole timeout.
    pub(super) fn settle(&mut self) {
        self.player.seek(0);
        let is_over = |sim: &dyn Simulation| has_settled(sim) || sim.step_count() > MAX_SETTLING_STEPS;
        self.player.advance_until(MAX_SETTLING_TIME, &is_over);
        if has_settled(self.sim()) {
            self.player.advance_until(MAX_WAIT_FOR_SILENCE, &|sim| sim.messages_in_flight().next().is_none());
            self.player.advance(0);
        } else {
            self.player = super::new_player(&self.setup);
        }
        self.announced_until = self.sim().event_count();
        self.finish_jump();
    }

    /// Starts a run as the user gets it on this page.
    pub(super) fn start_own_run(&mut self, setup: Setup) {
        self.start_run(setup);
        if self.prefers_settled_start {
            self.skip_first_election();
        }
    }

    /// Starts a run with another setup, and stays in Step by step if that is on.
    pub fn change_setup(&mut self, setup: Setup) {
        let was_stepping = self.is_stepping();
        // The user didn't pause the run, so the next one plays.
        if self.hold.is_some() {
            self.set_playing(true);
        }
        if self.action_count() > 0 {
            self.show_notice(t!("notice-actions-left").into());
        }
        self.start_own_run(setup);
        if was_stepping {
            self.set_stepping(true);
        }
    }

    /// Shows `setup` paused at its initial logs, whichever mode was on.
    pub fn ask_who_can_win(&mut self, setup: Setup) {
        self.set_playing(false);
        self.set_stepping(false);
        self.start_run(setup);
    }
}

fn has_settled(sim: &dyn Simulation) -> bool {
    let Some(election) = sim.facts().elections().all().next_back() else { return false };
    let is_past = |settled_at: Micros| sim.now() >= settled_at + sim.failover_rules().longest_timeout();
    sim.leader().is_some() && election.settled_at.is_some_and(is_past)
}
