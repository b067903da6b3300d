//! What the nodes are doing about an open failover, according to their current roles.

use super::{Attempt, Defeat, Failover, Obstacle};
use crate::accounts::Accounts;
use crate::sim::facts::Facts;
use crate::sim::network::message::Shape;
use crate::sim::{MessageRef, Micros, Node, NodeSet, ProcessId, Role, Simulation};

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

impl Accounts<'_> {
    /// `None` once the failover has a winner.
    pub fn activity(self, failover: &Failover) -> Option<Activity<'_>> {
        failover.win.is_none().then(|| match failover.current_stall() {
            Some(stall) => Activity::Blocked(stall.obstacle),
            None if self.sim.has_service() => {
                failover.leading_attempt().map_or(Activity::Vacancy, |attempt| Activity::Turn(attempt.node))
            }
            None if self.rules.counts_votes => self.campaign_activity(failover),
            None => self.shared_activity(failover),
        })
    }

    fn campaign_activity(self, failover: &Failover) -> Activity<'_> {
        let sim = self.sim;
        let lacks_quorum = |node| sim.node(node).is_up() && !sim.facts().can_compete(node);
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
        let candidates = sim.nodes_where(|node| node.role() == Role::Candidate && sim.facts().can_compete(node.id()));
        let has_active_candidate =
            candidates.nodes().map(|node| sim.node(node)).any(self.rules.is_relaying.unwrap_or(|_| true));
        match synchronizing_node(sim).filter(|_| failover.chosen.is_some()) {
            Some(node) => Activity::Synchronization(node),
            None if has_active_candidate || sim.facts().has_candidacy_in_flight() => Activity::SharedElection,
            None => Activity::Idle,
        }
    }

    /// Whether messages that the lost leader sent before the failover will still reset the timers of its followers.
    pub fn has_late_heartbeats(self, failover: &Failover) -> bool {
        let sim = self.sim;
        let Some(leader) = failover.previous else { return false };
        // In a ring, a follower resends a heartbeat that its successor hasn't acknowledged.
        let will_resend = |node: Node| {
            node.is_up()
                && node.known_leader() == Some(leader)
                && !node.connected_nodes().contains(leader)
                && self.rules.is_relaying.is_some_and(|is_relaying| is_relaying(node))
        };
        if sim.nodes().any(will_resend) {
            return true;
        }
        sim.messages_in_flight().any(|flight| {
            let MessageRef { from, to, .. } = flight.message;
            let is_late = if from == leader {
                flight.sent_event < failover.began.event
            } else {
                // In a ring, the followers pass a heartbeat on.
                self.rules.relays()
                    && flight.shape == Shape::Heartbeat
                    && !sim.node(leader).connected_nodes().contains(from)
            };
            is_late && to.is_node() && sim.facts().takes_part(to) && sim.node(to).known_leader() == Some(leader)
        })
    }

    /// When the next timer runs out on a node that could take over, and on which node.
    pub fn next_timeout(self) -> Option<(Micros, ProcessId)> {
        let sim = self.sim;
        let hears_leader = |node: Node| {
            node.known_leader().is_some_and(|it| sim.node(it).is_up() && sim.node(it).is_leader() && node.hears(it))
        };
        // A node without a quorum can be the first to notice, but it can't end the failover.
        let is_detected = self.latest_failover().is_some_and(|failover| failover.detection.is_some());
        let matters = if is_detected { Facts::can_compete } else { Facts::takes_part };
        let waiting = sim.nodes().filter(|&node| matters(sim.facts(), node.id()) && !node.is_leader());
        let deadlines = waiting.filter_map(|node| {
            Some((hears_leader(node), sim.inspect(node.id()).timer_progress?.due_at.max(sim.now()), node.id()))
        });
        deadlines.min().map(|(_, due_at, node)| (due_at, node))
    }
}

/// The candidate that has won a vote, once a quorum has joined it.
pub(crate) fn synchronizing_node(sim: &dyn Simulation) -> Option<ProcessId> {
    sim.topology().nodes().find(|&winner| {
        let joined = sim.nodes_where(|node| node.known_leader() == Some(winner)) & sim.node(winner).connected_nodes();
        sim.node(winner).role() == Role::Candidate && joined.contains(winner) && sim.is_quorum(winner, joined)
    })
}
