//! Which nodes are in a position to lead, given the cut links and stopped processes. Script triggers depend on these facts.

use super::Facts;
use crate::sim::network::message::Purpose;
use crate::sim::{Node, NodeSet, ProcessId, Role};

impl Facts<'_> {
    /// Whether `process` is linked to a server that is part of a majority. One such server keeps a session alive.
    pub(crate) fn reaches_working_server(self, process: ProcessId) -> bool {
        let mut servers = self.sim.topology().servers().map(|server| self.sim.node(server));
        servers.any(|it| it.is_up() && it.reaches_service() && self.sim.network().is_linked(process, it.id()))
    }

    /// Whether `node` runs, and reaches the quorum or the service that it would need to take over.
    pub fn can_compete(self, node: ProcessId) -> bool {
        let sim = self.sim;
        sim.node(node).is_up()
            && (!sim.has_service() || self.reaches_working_server(node))
            && (!sim.has_node_quorums() || sim.members_of(node).may_vote(node) && sim.node(node).reaches_quorum())
    }

    /// Whether `node` can compete, or can at least disturb a node that can.
    pub(crate) fn takes_part(self, node: ProcessId) -> bool {
        let sim = self.sim;
        let is_heard = || sim.nodes().any(|other| other.hears(node) && self.can_compete(other.id()));
        self.can_compete(node)
            || sim.has_node_quorums() && sim.node(node).is_up() && sim.members().may_vote(node) && is_heard()
    }

    /// The followers that `leader` can't reach, even through others, and the leaderless nodes that no leader reaches.
    pub(crate) fn cut_off_from(self, leader: ProcessId) -> NodeSet {
        let leaders = self.running_leaders();
        let hears = |from, to| self.sim.node(to).hears(from);
        let reached_by_any = self.within_reach(leaders, &hears);
        let depends_on_leader = |node: Node| match node.known_leader() {
            Some(known) if leaders.contains(known) => known == leader,
            _ => !reached_by_any.contains(node.id()),
        };
        self.sim.nodes_where(|node| node.is_up() && depends_on_leader(node)) - self.within_reach(leader.into(), &hears)
    }

    /// The `senders`, and the nodes that their messages reach over the links that `passes` accepts.
    pub(crate) fn within_reach(self, senders: NodeSet, passes: &dyn Fn(ProcessId, ProcessId) -> bool) -> NodeSet {
        let reached = senders | self.sim.nodes_where(|node| senders.nodes().any(|from| passes(from, node.id())));
        if reached == senders { reached } else { self.within_reach(reached, passes) }
    }

    /// The other running leaders that `leader` is connected to.
    pub(crate) fn connected_rivals(self, leader: ProcessId) -> NodeSet {
        self.running_leaders() & (self.sim.node(leader).connected_nodes() - leader.into())
    }

    /// Whether every running node follows one of the `leaders`.
    pub(crate) fn all_follow(self, leaders: NodeSet) -> bool {
        let follows =
            |node: Node| node.role() != Role::Candidate && node.known_leader().is_some_and(|it| leaders.contains(it));
        self.sim.nodes().all(|node| !node.is_up() || follows(node))
    }

    /// Whether a message that starts or continues an election is on its way to a running node.
    pub(crate) fn has_candidacy_in_flight(self) -> bool {
        let mut messages = self.sim.messages_in_flight().map(|flight| flight.message);
        messages.any(|it| self.sim.node(it.to).is_up() && super::has_purpose(self.sim, it.kind, Purpose::Candidacy))
    }
}
