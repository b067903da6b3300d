//! Fast-forwards through idle time after a fault, to just before each role change, until a new leader is elected.

use super::OpenRun;
use conclave_engine::playback::{FastForward, NORMAL_SPEED_HOLD, to_sim_time};
use conclave_engine::sim::Micros;
use conclave_render::story::SPEEDS;
use std::ops::Range;

/// Decides when to fast-forward. Several runs follow the first one's clock, and no role change in any is skipped.
#[derive(Default)]
pub struct IdleSkipper {
    generation: Option<u32>,
    /// The only speed that is fast-forwarded. A user who picks another wants to watch at that speed.
    initial_speed: usize,
    seen_faults: usize,
    /// The indexes of the runs that have not elected a new leader since the last fault.
    awaiting_leader: Vec<usize>,
    /// When to look ahead next.
    next_check: Option<Micros>,
    idle_range: Range<Micros>,
}

impl IdleSkipper {
    /// Starts a fast-forward if a long wait is ahead. Call this whenever the first run's panels refresh.
    pub fn look_ahead(&mut self, runs: &mut [&mut OpenRun]) {
        let Some(first) = runs.first() else { return };
        let (now, speed) = (first.now(), first.speed);
        if self.generation != Some(first.generation) {
            self.generation = Some(first.generation);
            self.initial_speed = speed;
            self.next_check = None;
        }
        let delay = to_sim_time(NORMAL_SPEED_HOLD, SPEEDS[speed]);
        let faults = runs.iter().map(|run| fault_count(run)).sum();
        if self.seen_faults != faults {
            self.seen_faults = faults;
            self.idle_range = 0..0;
            self.awaiting_leader = (0..runs.len()).collect();
            self.next_check = Some(now + delay);
        }
        if self.next_check.is_none_or(|due| now < due) || !first.is_playing {
            return;
        }
        self.next_check = None;
        let Some(change) = self.next_role_change(runs) else { return };
        if speed != self.initial_speed {
            return;
        }
        if let Some(plan) = FastForward::plan(now, change, SPEEDS[speed]) {
            self.idle_range = now..plan.until;
            runs[0].fast_forward = plan.factor;
        }
        self.next_check = Some(change + delay);
    }

    /// Ends a fast-forward if the idle time is over, or the user has paused or changed the speed.
    pub fn stop_if_due(&self, first: &mut OpenRun) {
        if !first.is_playing || first.speed != self.initial_speed || !self.idle_range.contains(&first.now()) {
            first.stop_fast_forward();
        }
    }

    /// The time of the earliest role change among the runs that await a leader. A run that gets one stops waiting.
    fn next_role_change(&mut self, runs: &mut [&mut OpenRun]) -> Option<Micros> {
        let changes = self.awaiting_leader.iter().enumerate().filter_map(|(position, &index)| {
            let run = runs.get_mut(index)?;
            Some((run.player.next_role_change(SPEEDS[run.speed])?, position))
        });
        let (change, position) = changes.min()?;
        if change.has_new_leader {
            self.awaiting_leader.remove(position);
        }
        Some(change.at)
    }
}

impl OpenRun {
    /// The multiplier on the playback speed. It is 1 except during a fast-forward.
    pub fn fast_forward(&self) -> u32 {
        self.fast_forward
    }

    pub fn stop_fast_forward(&mut self) {
        self.fast_forward = 1;
    }
}

/// The number of scripted and user-injected faults so far, excluding client requests.
fn fault_count(run: &OpenRun) -> usize {
    run.sim().history().actions.iter().filter(|action| !action.fault.is_client_request()).count()
}
