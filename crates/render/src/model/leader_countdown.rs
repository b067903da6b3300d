//! The time left until the leader's lease or session expires.

use conclave_engine::sim::cluster::term_and_role::Term;
use conclave_engine::sim::{CoordinationState, Inspection, Micros, ProcessId, Status};

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct LeaderCountdown {
    pub leader: ProcessId,
    pub term: Option<Term>,
    /// When the leader last renewed its lease or sent a heartbeat.
    pub renewed_at: Micros,
    pub expires_at: Micros,
    /// Whether the leader must renew a lease. Otherwise, heartbeats are enough.
    pub is_lease: bool,
}

/// A process with its status and its inspected state.
pub type ProcessState<'a> = (ProcessId, Status, &'a Inspection);

/// The start and end of the timeout after which the leader is replaced, as tracked by the running nodes and by
/// `service_leader`, the server that leads the service. `newest` is the service state with the latest leader record.
/// Only a process that has seen that record can take over, so the earliest of their deadlines counts. If none has seen
/// it, the timeout has not started yet, so all of it remains at `now`.
pub fn leader_deadline(
    processes: &[ProcessState<'_>],
    newest: &Inspection,
    service_leader: Option<ProcessId>,
    now: Micros,
) -> Option<(Micros, Micros)> {
    let version = |inspection: &Inspection| inspection.coordination.as_ref().and_then(CoordinationState::version);
    let is_current = |inspection: &Inspection| version(inspection) == version(newest);
    let deadlines = || {
        let up = processes.iter().filter(|(process, status, _)| {
            *status == Status::Up && (process.is_node() || service_leader == Some(*process))
        });
        up.filter_map(|(_, _, inspection)| Some((inspection.leader_expiry?, is_current(inspection))))
    };
    let earliest_informed = deadlines().filter(|&(_, is_current)| is_current).min_by_key(|&((_, end), _)| end);
    let not_started = || deadlines().next().map(|((start, end), _)| (now, now + end.saturating_sub(start)));
    earliest_informed.map(|(interval, _)| interval).or_else(not_started)
}

/// The lease holder or appointed leader that a service has on record, its term, and whether it holds a lease.
pub fn recorded_leader(inspection: &Inspection) -> Option<(ProcessId, Option<Term>, bool)> {
    match *inspection.coordination.as_ref()? {
        CoordinationState::Lease { holder, transitions, .. } => Some((holder?, Some(Term::new(transitions)), true)),
        CoordinationState::Partition { leader, epoch, .. } => Some((leader?, Some(Term::new(epoch)), false)),
        _ => None,
    }
}

impl LeaderCountdown {
    /// When the countdown bar last changed. It shrinks in 50 steps so that most frames need no redraw.
    pub fn last_step_at(&self, now: Micros) -> Micros {
        const STEPS: u64 = 50;
        let total = self.expires_at.saturating_sub(self.renewed_at).max(1);
        self.renewed_at + now.saturating_sub(self.renewed_at) * STEPS / total * total / STEPS
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::model::scene::Scene;
    use conclave_engine::scenarios::Scenario;
    use conclave_engine::scenarios::algorithm_registry::Algorithm;
    use conclave_engine::sim::{Fault, Initiator, SECOND, Target};

    #[test]
    fn bar_shrinks_in_steps_and_empties_at_expiry() {
        let bar = LeaderCountdown {
            leader: ProcessId::Node(1),
            term: None,
            renewed_at: 1_000,
            expires_at: 4_000,
            is_lease: true,
        };
        assert_eq!(
            [0, 1_000, 1_059, 1_060, 3_999, 4_000].map(|now| bar.last_step_at(now)),
            [1_000, 1_000, 1_000, 1_060, 3_940, 4_000]
        );
    }

    #[test]
    fn a_held_lease_always_has_a_countdown() {
        let scenario = Scenario { nodes: 2, ..Scenario::new(Algorithm::by_id("lease").expect("a known protocol")) };
        let mut sim = scenario.open().expect("opens");
        sim.run_until(2 * SECOND);
        sim.inject(Initiator::User, &Fault::Pause(Target::Leader));
        while sim.now() < 10 * SECOND {
            sim.step();
            assert!(Scene::from_sim(sim.as_ref()).service.countdown.is_some(), "at {}", sim.now());
        }
    }

    #[test]
    fn crashed_service_shows_no_countdown() {
        for protocol in ["lease", "appointed"] {
            let mut sim = Scenario::new(Algorithm::by_id(protocol).expect("a known protocol")).open().expect("opens");
            sim.run_until(5 * SECOND);
            assert!(!Scene::from_sim(sim.as_ref()).service.is_unavailable, "{protocol}");
            sim.inject(Initiator::User, &Fault::Crash(Target::Process(ProcessId::Server(1))));
            let queue = Scene::from_sim(sim.as_ref()).service;
            assert!(queue.is_unavailable && queue.countdown.is_none(), "{protocol}: {:?}", queue.countdown);
        }
    }

    #[test]
    fn leader_does_not_change_before_countdown_expires() {
        let protocols = ["lease", "zookeeper", "appointed"];
        for (protocol, seed) in protocols.into_iter().flat_map(|protocol| (1..=3).map(move |seed| (protocol, seed))) {
            let scenario = Scenario { seed, ..Scenario::new(Algorithm::by_id(protocol).expect("a known protocol")) };
            let mut sim = scenario.open().expect("opens");
            sim.run_until(20 * SECOND);
            let first = Scene::from_sim(sim.as_ref()).service.countdown.expect("a leader");
            assert!(first.renewed_at <= sim.now() && first.expires_at > sim.now(), "{protocol}, {seed}: {first:?}");
            sim.inject(Initiator::User, &Fault::Crash(Target::Process(first.leader)));
            let mut last = first;
            while last.leader == first.leader {
                assert!(sim.now() < 200 * SECOND, "{protocol}, {seed}: {last:?}");
                sim.step();
                let Some(current) = Scene::from_sim(sim.as_ref()).service.countdown else { continue };
                assert!(
                    current.leader == first.leader || sim.now() >= last.expires_at,
                    "{protocol}, {seed}: {last:?} at {}",
                    sim.now()
                );
                last = current;
            }
        }
    }

    #[test]
    fn lease_of_a_healthy_holder_is_never_shown_as_expired() {
        for seed in 1..=4 {
            let scenario = Scenario { seed, ..Scenario::new(Algorithm::by_id("lease").expect("a known protocol")) };
            let mut sim = scenario.open().expect("opens");
            sim.run_until(5 * SECOND);
            let old = sim.leader().expect("a leader");
            sim.inject(Initiator::User, &Fault::Crash(Target::Leader));
            let mut checked = 0;
            while sim.now() < 12 * SECOND {
                sim.step();
                let countdown = Scene::from_sim(sim.as_ref()).service.countdown;
                let Some(bar) = countdown.filter(|bar| bar.leader != old) else { continue };
                assert!(bar.expires_at > sim.now(), "seed {seed}: {bar:?} at {}", sim.now());
                checked += 1;
            }
            assert!(checked > 0, "seed {seed}: no successor");
        }
    }
}
