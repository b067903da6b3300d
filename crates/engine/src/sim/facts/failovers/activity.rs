//! What the nodes are doing about an open failover, according to their current roles.

use super::obstacle::can_compete;
use super::{Attempt, Defeat, Failover, Obstacle};
use crate::sim::facts::Facts;
use crate::sim::facts::step::has_purpose;
use crate::sim::network::message::Purpose;
use crate::sim::{NodeSet, ProcessId, Role, Simulation};

/// The state of a failover that has no winner yet. The headline and the last row both describe it.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Activity<'a> {
    Blocked(Obstacle),
    /// The service has yet to pick a node.
    Vacancy,
    /// The service has picked this node, which doesn't lead yet.
    Turn(ProcessId),
    /// This candidate is ahead, and can still win.
    Campaign(&'a Attempt),
    /// Only these nodes have been campaigning, and none of them reaches a quorum.
    WithoutQuorum(NodeSet),
    /// The latest campaign has failed. Its node may remain a candidate until it times out.
    Defeated(&'a Attempt, Defeat),
    /// The candidates take part in one election.
    SharedElection,
    /// This node was chosen, and must bring a quorum up to date.
    Synchronization(ProcessId),
    /// No election is running, so the next one needs a timeout.
    Idle,
}

impl Activity<'_> {
    /// Whether the failed attempts explain the current state.
    pub fn is_setback(self) -> bool {
        matches!(self, Activity::Defeated(..) | Activity::WithoutQuorum(_))
    }
}

impl Facts<'_> {
    /// `None` once the failover has a winner.
    pub fn activity(self, failover: &Failover) -> Option<Activity<'_>> {
        failover.win.is_none().then(|| match failover.current_stall() {
            Some(stall) => Activity::Blocked(stall.obstacle),
            None if self.sim.has_service() => {
                failover.leading_attempt().map_or(Activity::Vacancy, |attempt| Activity::Turn(attempt.node))
            }
            None if self.sim.failover_rules().counts_votes => self.campaign_activity(failover),
            None => self.shared_activity(failover),
        })
    }

    fn campaign_activity(self, failover: &Failover) -> Activity<'_> {
        let sim = self.sim;
        let lacks_quorum = |node| sim.node(node).is_up() && !can_compete(sim, node);
        let attempts = || failover.attempts.iter().rev();
        let open = attempts().filter(|attempt| attempt.defeat.is_none() && !lacks_quorum(attempt.node));
        if let Some(attempt) = open.max_by_key(|attempt| (attempt.term, attempt.votes.len())) {
            return Activity::Campaign(attempt);
        }
        let nodes: NodeSet = attempts().map(|attempt| attempt.node).take_while(|&node| lacks_quorum(node)).collect();
        if !nodes.is_empty() {
            return Activity::WithoutQuorum(nodes);
        }
        let latest = failover.defeats().max_by_key(|&(_, mark, _)| mark);
        latest
            .filter(|&(_, mark, _)| failover.stalls.last().is_none_or(|stall| stall.began < mark))
            .map_or(Activity::Idle, |(attempt, _, defeat)| Activity::Defeated(attempt, defeat))
    }

    fn shared_activity(self, failover: &Failover) -> Activity<'_> {
        let sim = self.sim;
        let candidates = sim.nodes_where(|node| node.role() == Role::Candidate && can_compete(sim, node.id()));
        let has_active_candidate = candidates.nodes().map(|node| sim.node(node)).any(sim.failover_rules().is_active);
        match synchronizing_node(sim).filter(|_| failover.chosen.is_some()) {
            Some(node) => Activity::Synchronization(node),
            None if has_active_candidate || has_candidacy_in_flight(sim) => Activity::SharedElection,
            None => Activity::Idle,
        }
    }
}

/// Whether a message that starts or continues an election is on its way to a running node.
pub(super) fn has_candidacy_in_flight(sim: &dyn Simulation) -> bool {
    let mut messages = sim.messages_in_flight().map(|flight| flight.message);
    messages.any(|message| sim.node(message.to).is_up() && has_purpose(sim, message.kind, Purpose::Candidacy))
}

/// The candidate that has won a vote, once a quorum has joined it.
pub(super) fn synchronizing_node(sim: &dyn Simulation) -> Option<ProcessId> {
    sim.topology().nodes().find(|&winner| {
        let joined = sim.nodes_where(|node| node.known_leader() == Some(winner)) & sim.node(winner).connected_nodes();
        sim.node(winner).role() == Role::Candidate && joined.contains(winner) && sim.is_quorum(winner, joined)
    })
}
