//! Begins a failover when a leader is lost.

use super::{FailoverTracker, News, has_no_ranking};
use crate::sim::facts::failovers::fault_log::between;
use crate::sim::facts::failovers::injected_faults::Faults;
use crate::sim::facts::failovers::suspicions::find_cause;
use crate::sim::facts::failovers::{Cause, Detection, Failover, Means, Problem, Silence};
use crate::sim::facts::{Step, StepDownCause};
use crate::sim::{CoordinationState, NodeSet, ProcessId, Role, Simulation};
use std::sync::Arc;

impl FailoverTracker {
    pub(super) fn begin_if_lost(&mut self, sim: &dyn Simulation, step: &Step, news: &News) {
        let mut lost = None;
        for (leader, known) in &mut self.incumbents {
            let is_checked =
                step.is_action() || step.is_random_pause() || news.is_outage || sim.has_service() && known.is_some();
            let problem = if is_checked { Problem::of(sim, *leader) } else { *known };
            let is_new = std::mem::replace(known, problem) != problem || sim.has_node_quorums() || sim.has_service();
            // A rival that has only just won has its own reason.
            if let Some(problem) =
                problem.filter(|it| is_new && (news.winner.is_none() || !matches!(it, Problem::Rival(_))))
            {
                lost = Some((*leader, Some(problem)));
            } else if !sim.node(*leader).is_leader() {
                lost = lost.or(Some((*leader, None)));
            }
        }
        let Some(&(latest, _)) = self.incumbents.last() else { return };
        let is_dismissed = sim.has_service() && news.detection.is_some_and(|detection| !detection.process.is_node());
        let is_displaced = news.is_outage || is_dismissed || news.winner.is_some_and(|winner| winner != latest);
        let Some((leader, problem)) = lost.or(is_displaced.then_some((latest, None))) else { return };
        if sim.has_node_quorums() && !is_displaced && !self.has_silent_followers {
            // Another leader has a quorum, as after a forced change of the voters.
            self.incumbents = vec![(sim.leader().unwrap_or(latest), None)];
            return;
        }
        if problem.is_none() && self.continues_last(sim, step, news, leader) {
            return;
        }
        // A node can win while it is already in contact with the rival to which it later yields.
        let rival = sim
            .node(leader)
            .known_leader()
            .filter(|&it| has_no_ranking(sim) && it != leader && sim.node(it).is_leader() && news.winner.is_none());
        let mut failover = match problem.or(rival.map(Problem::Rival)) {
            Some(problem) => Failover::new(sim, Some(leader), Cause::of(sim, &self.log, leader, problem)),
            None => self.depose_healthy(sim, step, news, leader),
        };
        if !failover.is_reunion() {
            failover.cause.faults.merge(&self.log.breaking_ring(sim, leader));
        }
        self.restarted = NodeSet::default();
        if let Some(CoordinationState::Queue { owners, .. }) = sim.service_record() {
            self.queue = owners;
        }
        self.list.push(Arc::new(failover));
    }

    /// Begins the failover of a `leader` that runs and is connected.
    fn depose_healthy(&self, sim: &dyn Simulation, step: &Step, news: &News, leader: ProcessId) -> Failover {
        let held = |node| self.suspicions.held(node, sim.now());
        let suspicion =
            step.process.and_then(held).or_else(|| sim.node(leader).connected_nodes().nodes().find_map(held));
        let (mut cause, mut detection) = match (suspicion.filter(|_| !sim.has_service()), news.detection) {
            (Some(suspicion), _) => (suspicion.cause.clone(), Some(suspicion.detection)),
            (None, Some(detection)) => (find_cause(sim, &self.log, leader, detection), Some(detection)),
            (None, None) => match self.early_detection.filter(|detection| Some(detection.process) == news.winner) {
                Some(detection) => (find_cause(sim, &self.log, leader, detection), Some(detection)),
                None => (Cause { problem: Problem::Displaced, faults: Faults::default() }, None),
            },
        };
        if let (Problem::Unheard(node, Silence::Cut | Silence::Stopped(_)), Some(first)) = (cause.problem, detection) {
            let repairs = self.log.repairing(sim, &|from, _| from == node, first.mark.at + 1);
            if !repairs.is_empty() {
                cause.problem = Problem::Returned(node);
                cause.faults.merge(&repairs);
                detection = news.detection;
            }
        }
        // If the challenger never heard from the current leader, the cause is on the link between the two.
        let unaware = match cause.problem {
            Problem::Joined(node) if cause.faults.is_empty() => Some(node),
            Problem::Unheard(node, _) if suspicion.is_some_and(|it| it.leader != leader) => {
                sim.network().is_blocked(leader, node).then_some(node)
            }
            _ => None,
        };
        if let Some(node) = unaware {
            let (silence, faults) = self.log.silence(sim, &between(leader, node), 0, 0);
            cause = Cause { problem: Problem::Unheard(node, silence), faults };
        }
        // A node that the ring skips misses the result of each election, so its own reason is out of date.
        let cuts = self.log.breaking_ring(sim, leader);
        let last_end = self.list.last().and_then(|last| last.ended);
        if let Problem::Unheard(node, _) = cause.problem
            && !cuts.is_empty()
            && suspicion.is_some_and(|it| it.leader != leader || Some(it.detection.mark) <= last_end)
        {
            cause = Cause { problem: Problem::Unheard(node, Silence::Cut), faults: cuts };
        }
        if let Some(order) = self
            .order
            .as_ref()
            .filter(|_| matches!(cause.problem, Problem::Displaced | Problem::SteppedDown(_) | Problem::Handover))
        {
            cause = order.clone();
            if let Some(detection) = detection.as_mut().filter(|detection| matches!(detection.means, Means::Message(_)))
            {
                detection.means = Means::Ordered;
            }
        }
        cause.faults.add(self.log.current.as_ref());
        // A leader that resigns has noticed nothing. The others still have to, unless it calls an election itself.
        if let Some(own) = detection.take_if(|it| it.means == Means::SteppedDown(StepDownCause::Ordered))
            && sim.node(leader).role() == Role::Candidate
        {
            detection = Some(Detection { means: Means::Ordered, ..own });
        }
        let mut failover = Failover::new(sim, Some(leader), cause);
        failover.detection = detection;
        // Without a quorum, a rival wins before the old leader is affected. Its election is part of the failover.
        if let Some(detection) = detection.filter(|_| news.winner.is_some() && !sim.has_node_quorums()) {
            failover.began = detection.mark.max(last_end.unwrap_or_default());
        }
        failover
    }
}
