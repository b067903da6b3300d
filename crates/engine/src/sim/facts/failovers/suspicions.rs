//! Traces each election back to the node that first suspected the leader, and to its reason.

use super::fault_log::{FaultLog, between};
use super::injected_faults::Faults;
use super::{Cause, Detection, Mark, Means, Problem, Silence};
use crate::sim::cluster::term_and_role::RoleState;
use crate::sim::facts::{Step, StepDownCause};
use crate::sim::{EventKind, Fault, Micros, Note, ProcessId, Role, Simulation};

/// The observation that an election goes back to.
#[derive(Clone, Debug)]
pub(super) struct Suspicion {
    /// The suspected leader, which may already have been replaced.
    pub leader: ProcessId,
    pub detection: Detection,
    pub cause: Cause,
    /// When the node accepted a leader again. Its earlier messages may still be on their way.
    settled_at: Option<Micros>,
}

impl Suspicion {
    /// Whether this is more than a repetition or a consequence of the `old` one.
    fn supersedes(&self, old: &Suspicion) -> bool {
        let is_explained = |it: &Suspicion| {
            !it.cause.faults.is_empty()
                || !matches!(
                    it.cause.problem,
                    Problem::Unheard(_, Silence::Late) | Problem::Displaced | Problem::SteppedDown(_)
                )
        };
        let has_same_faults = !self.cause.faults.is_empty() && self.cause.faults.without(&old.cause.faults).is_empty();
        if is_explained(old) {
            let is_repetition = has_same_faults && self.leader == old.leader;
            is_explained(self) && !is_repetition && self.detection.mark > old.detection.mark
        } else {
            is_explained(self) || self.detection.means.timeout().is_some() && old.detection.means.timeout().is_some()
        }
    }
}

#[derive(Clone, Debug, Default)]
pub(super) struct Suspicions {
    by_node: Vec<Option<Suspicion>>,
    /// What a node observed in the current step.
    pub observed: Option<Detection>,
}

impl Suspicions {
    /// The suspicion that `node` held at the time `at`, or has held since.
    pub fn held(&self, node: ProcessId, at: Micros) -> Option<&Suspicion> {
        let ProcessId::Node(number) = node else { return None };
        let suspicion = self.by_node.get(usize::from(number) - 1)?.as_ref()?;
        suspicion.settled_at.is_none_or(|settled| settled >= at).then_some(suspicion)
    }

    /// Accounts for a step of `node`, which was in the state `before`, and may have stepped down.
    pub fn record(
        &mut self,
        sim: &dyn Simulation,
        log: &FaultLog,
        step: &Step,
        node: ProcessId,
        before: RoleState,
        step_down: Option<StepDownCause>,
    ) {
        self.by_node.resize(sim.topology().nodes.into(), None);
        let slot = sim.topology().slot(node);
        let after = sim.node(node).role_state();
        let loses_leader = before.leader.is_some() && after.leader != before.leader;
        let campaigns = after.role != Role::Follower && (before.role == Role::Follower || step.asks_for_votes(sim));
        if sim.node(node).is_up() && (step_down.is_some() || !sim.has_service() && (loses_leader || campaigns)) {
            let means = match find_means(sim, log, step, step_down) {
                Means::Timeout(waited) if before.leader.is_none() => Means::Leaderless(waited),
                means => means,
            };
            let detection = Detection { mark: Mark::now(sim), process: node, means };
            // A follower that accepts another leader has noticed nothing itself.
            self.observed = Some(detection)
                .filter(|_| step_down.is_some() || after.role != Role::Follower || after.leader.is_none());
            let inherited = step.delivery.and_then(|flight| self.held(flight.message.from, flight.sent_at));
            let new = inherited.cloned().unwrap_or_else(|| {
                let leader = before.leader.or(sim.facts().last_elected()).unwrap_or(node);
                Suspicion { leader, detection, cause: find_cause(sim, log, leader, detection), settled_at: None }
            });
            if self.held(node, Micros::MAX).is_none_or(|old| new.supersedes(old)) {
                self.by_node[slot] = Some(Suspicion { settled_at: None, ..new });
            }
        }
        let is_settled = after.leader.is_some() && after.role != Role::Candidate || after.role == Role::Leader;
        if let Some(suspicion) = self.by_node[slot].as_mut().filter(|_| is_settled || sim.node(node).is_down()) {
            suspicion.settled_at.get_or_insert(sim.now());
        }
    }
}

fn find_means(sim: &dyn Simulation, log: &FaultLog, step: &Step, step_down: Option<StepDownCause>) -> Means {
    let sender = step.delivery.map(|flight| flight.message.from);
    let is_forced =
        || log.latest(&|it| matches!(it.fault, Fault::Expire(_)) && it.at == sim.now() && it.target == step.process);
    match (step_down, step.trigger, sender) {
        (Some(StepDownCause::Message { from, .. }), ..) if !step.has_election_delivery(sim) => {
            let is_electing = step.process.is_some_and(|node| sim.node(node).role() == Role::Candidate);
            // In a ring, another node passes the rival's heartbeat on.
            let rival = step.process.and_then(|node| sim.node(node).known_leader()).unwrap_or(from);
            if is_electing { Means::LowerRival(from) } else { Means::Rival(rival) }
        }
        (Some(cause), ..) => Means::SteppedDown(cause),
        (_, Some(EventKind::TimerFired { .. }), _) if is_forced().is_some() => Means::Ordered,
        (_, Some(EventKind::TimerFired { .. }), _) => Means::Timeout(sim.now() - step.timer_set_at),
        (_, Some(EventKind::LinkChanged { peer, .. }), _) => Means::ConnectionClosed(peer),
        (.., Some(leader)) if step.notes.contains(&Note::LeaderLost { leader }) => Means::ConnectionClosed(leader),
        (.., Some(sender)) => Means::Message(sender),
        _ if step.is_action() && step.started.is_empty() => Means::Ordered,
        _ => Means::Started,
    }
}

/// Why a process suspected a `leader` that is running and connected.
pub(super) fn find_cause(sim: &dyn Simulation, log: &FaultLog, leader: ProcessId, detection: Detection) -> Cause {
    let process = detection.process;
    let latest_fault = || Faults::of(log.latest(&|action| action.at == sim.now()));
    // A periodic check can come a whole timeout late.
    let since = sim.now().saturating_sub(2 * sim.failover_rules().timeout);
    let (problem, faults) = match detection.means {
        Means::Ordered if process.is_node() => (Problem::Forced(process), latest_fault()),
        Means::Started => {
            (Problem::Joined(process), log.repairing(sim, &|from, to| from == process && to == process, 0))
        }
        Means::Rebalance => (Problem::NotPreferred, Faults::default()),
        Means::Rival(rival) | Means::LowerRival(rival) => {
            let links = between(rival, process);
            let repairs = log.repairing(sim, &links, since);
            (Problem::Rival(rival), if repairs.is_empty() { log.silence(sim, &links, since, 0).1 } else { repairs })
        }
        Means::SteppedDown(StepDownCause::Ordered) => (Problem::Handover, latest_fault()),
        Means::SteppedDown(
            cause @ (StepDownCause::LostQuorum { .. } | StepDownCause::Stated(_) | StepDownCause::SessionEnded),
        ) => {
            // A client can move to a server that failed long ago.
            let settled = if sim.has_service() { 0 } else { since };
            match log.silence(sim, &|from, to| supports(sim, leader, from, to), since, settled) {
                (Silence::Late, faults) if faults.is_empty() => (Problem::SteppedDown(cause), faults),
                (silence, faults) => (Problem::Unanswered(silence), faults),
            }
        }
        Means::SteppedDown(cause) => (Problem::SteppedDown(cause), Faults::default()),
        Means::Message(_)
            if !sim.has_terms()
                && let (Silence::Stopped(node), _) = log.silence(sim, &|from, to| from == to, since, Micros::MAX) =>
        {
            (Problem::Outdated(node), log.repairing(sim, &|from, to| from == node && to == node, since))
        }
        Means::Ordered | Means::AlreadyElecting | Means::Message(_) | Means::Vacant | Means::OwnLease => {
            let wipe = log.latest(&|it| {
                matches!(it.fault, Fault::Wipe(_)) && it.at >= since && it.target.is_some_and(|it| !it.is_node())
            });
            (Problem::Displaced, Faults::of(wipe))
        }
        Means::Expired(_) | Means::OldSessionExpired(_) | Means::LeaseLapsed(_) => {
            let (silence, faults) = log.silence(sim, &|from, to| supports(sim, leader, from, to), since, since);
            let drift = log.latest(&|it| matches!(it.fault, Fault::Drift(..)) && it.target == Some(process));
            (Problem::Unheard(process, silence), if faults.is_empty() { Faults::of(drift) } else { faults })
        }
        Means::Timeout(_) | Means::Leaderless(_) | Means::ConnectionClosed(_) => {
            let waited_since = detection.means.timeout().map_or(since, |waited| sim.now() - waited);
            let is_end = |end| end == leader || end == process;
            // A connection closes if either direction fails.
            let direct =
                |from, to| is_end(from) && is_end(to) && ((from, to) != (process, leader) || sim.uses_connections());
            let mut found = log.silence(sim, &direct, waited_since, 0);
            if found.0 == Silence::Late && sim.failover_rules().is_ring {
                // Heartbeats pass through every node, and a detour around a break outlasts its repair.
                found = log.silence(sim, &|_, _| true, since.min(waited_since), since);
                // A cut between running neighbors makes the ring skip a node for as long as it lasts.
                let cuts = log.breaking_ring(sim, leader);
                if !cuts.is_empty() {
                    found = (Silence::Cut, cuts);
                }
            }
            (Problem::Unheard(process, found.0), found.1)
        }
    };
    Cause { problem, faults }
}

/// Whether `leader` relies on this link or process to stay in place.
fn supports(sim: &dyn Simulation, leader: ProcessId, from: ProcessId, to: ProcessId) -> bool {
    if sim.has_service() {
        [from, to].iter().all(|&end| end == leader || !end.is_node())
    } else {
        from == leader || to == leader || from == to
    }
}
