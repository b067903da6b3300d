//! Looks ahead for the next role change and fast-forwards through the idle time before it.

use super::headless::run;
use super::player::Player;
use crate::sim::cluster::term_and_role::Role;
use crate::sim::{MILLISECOND, Micros, SECOND, Simulation};

/// The longest wall-clock wait for a node's next role change that plays at normal speed. Longer waits are
/// fast-forwarded.
const MAX_WAIT: Micros = 4_000 * MILLISECOND;
/// Wall-clock time at normal speed after an action, so that the user sees messages in flight arrive or get lost.
pub const NORMAL_SPEED_HOLD: Micros = 1_000 * MILLISECOND;
/// Minimum simulated time to search ahead for the next role change. Some real systems take this long to detect a
/// failure.
const MIN_LOOKAHEAD: Micros = 120 * SECOND;
/// Target wall-clock time for fast-forwarding through the idle period before a node's next role change.
const FAST_FORWARD_DURATION: Micros = 1_500 * MILLISECOND;
/// Wall-clock time at normal speed between the end of a fast-forward and the role change that it skips ahead to.
const LEAD_IN: Micros = 1_200 * MILLISECOND;

/// Ratio of simulated time to wall-clock time, as (numerator, denominator).
pub type Speed = (u32, u32);

pub fn to_sim_time(wall_time: Micros, (numerator, denominator): Speed) -> Micros {
    wall_time * u64::from(numerator) / u64::from(denominator)
}

/// Multiplies the playback speed by `factor` up to simulated time `until`.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct FastForward {
    pub until: Micros,
    pub factor: u32,
}

impl FastForward {
    /// Plans a fast-forward to just before `next_change`, or returns `None` if the wait at `speed` is short enough.
    pub fn plan(now: Micros, next_change: Micros, speed: Speed) -> Option<FastForward> {
        if next_change <= now + to_sim_time(MAX_WAIT - NORMAL_SPEED_HOLD, speed) {
            return None;
        }
        let until = next_change - to_sim_time(LEAD_IN, speed);
        let factor = (until - now).div_ceil(to_sim_time(FAST_FORWARD_DURATION, speed).max(1));
        Some(FastForward { until, factor: factor.max(2) as u32 })
    }
}

/// An upcoming change in a node's role.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub struct RoleChange {
    pub at: Micros,
    /// Whether the change leaves the cluster with a different leader.
    pub has_new_leader: bool,
}

impl Player {
    /// Simulates ahead to the next time that a node changes its role. The lookahead grows with `speed`.
    pub fn next_role_change(&mut self, speed: Speed) -> Option<RoleChange> {
        let roles =
            |sim: &dyn Simulation| -> Vec<Role> { sim.topology().nodes().map(|node| sim.node(node).role()).collect() };
        let before = roles(self.simulation.as_ref());
        let mut lookahead = self.simulation.checkpoint();
        lookahead.set_invariant_checks(false);
        let (until, mut scheduler) =
            (self.now() + to_sim_time(60 * MAX_WAIT, speed).max(MIN_LOOKAHEAD), self.scheduler.clone());
        run(lookahead.as_mut(), &mut scheduler, &self.recording.actions, until, |sim| roles(sim) == before);
        let after = roles(lookahead.as_ref());
        let leader_flags = |roles: &[Role]| roles.iter().map(|&role| role == Role::Leader).collect::<Vec<_>>();
        let has_new_leader = leader_flags(&after).contains(&true) && leader_flags(&after) != leader_flags(&before);
        (after != before).then(|| RoleChange { at: lookahead.now(), has_new_leader })
    }
}
