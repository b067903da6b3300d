//! Checks the states that the timeline and the cluster view draw against what really happened.

use super::truth::Truth;
use conclave_engine::sim::cluster::term_and_role::Role;
use conclave_logs::replay::{Liveness, ObservedRun};

/// Checks each period between two events in which several members are drawn as leader. `start` is the run's Unix time.
pub fn check_overlaps(run: &ObservedRun, start: f64, truth: &Truth) -> Vec<(&'static str, bool)> {
    let times = run.events.iter().map(|event| event.at).chain([run.length]);
    let times: Vec<f64> = times.map(|at| start + at as f64 / 1e6).collect();
    let periods = times.windows(2).zip(1..).filter(|(period, _)| period[1] - period[0] > truth.tolerance());
    let check = |(period, event_count): (&[f64], usize)| {
        let states = run.member_states(event_count).into_iter();
        let leaders = states.filter(|state| state.liveness == Liveness::Up && state.role == Some(Role::Leader));
        let at = period[0] + truth.tolerance();
        // A paused leader keeps its role, but doesn't answer the polling.
        let has_role = |member: &&String| {
            truth.leads(member, at) || truth.is_paused(member, at) && truth.has_lost_leadership(member, at)
        };
        let real = truth.members.iter().filter(has_role).count();
        (leaders.count() > 1).then_some(("overlap in the timeline", real > 1))
    };
    periods.filter(|_| truth.system != "redis-cluster").filter_map(check).collect()
}
