//! When a cluster had no working leader, when it had several leaders, and when its store was down.

use super::Periods;
use crate::sim::cluster::term_and_role::Role;
use crate::sim::{EventId, Micros, ProcessId, RequestId, Simulation, Status};

#[derive(Clone, Debug, Default)]
pub struct Availability {
    /// Where nodes form quorums, no leader is followed by a quorum that it can reach. Elsewhere, no node acts as leader.
    /// The first period is the wait for the first leader.
    pub outages: Periods,
    /// The outages by the standard of exercises. They ask for a majority even in Bully and Ring, and for a running
    /// leader where a service elects it.
    pub without_majority: Periods,
    /// There are several `Kernel::leaders`.
    pub overlaps: Periods,
    pub store_outages: Periods,
    /// The first event after the start of the latest outage.
    outage_event: EventId,
    /// The latest acknowledgment of a request that was sent after that event.
    served_at: Option<Micros>,
}

impl Availability {
    /// Starts the wait for the first leader, before any process boots.
    pub(in crate::sim) fn begin(&mut self) {
        self.outages.set(0, true);
        self.without_majority.set(0, true);
    }

    pub(super) fn update(&mut self, sim: &dyn Simulation) {
        let kernel = sim.kernel();
        let leaders = kernel.leaders();
        let has_majority = match kernel.topology.servers {
            0 => leaders.nodes().any(|leader| leads_quorum(sim, leader)),
            _ => kernel.metrics.has_quorum_leader(),
        };
        let is_available = match sim.has_node_quorums() {
            true => has_majority,
            false => leaders.nodes().any(|leader| kernel.is_working(kernel.topology.slot(leader))),
        };
        // A leader that returns and steps down in one instant doesn't interrupt an outage, unless it serves a client.
        if !is_available && self.served_at != Some(kernel.now) {
            self.outages.reopen(kernel.now);
        }
        if !is_available && !self.outages.is_ongoing() {
            self.outage_event = kernel.event_count;
        }
        self.outages.set(kernel.now, !is_available);
        self.without_majority.set(kernel.now, !has_majority);
        self.overlaps.set(kernel.now, leaders.len() > 1);
        self.store_outages.set(kernel.now, kernel.statuses[kernel.topology.process_count()] == Status::Down);
    }

    /// A leader can collect a quorum from followers that it never reaches all at once. Such a commit divides the outage.
    pub(super) fn record_acknowledgment(&mut self, sim: &dyn Simulation, request: RequestId) {
        let kernel = sim.kernel();
        let is_new = kernel.clients.request(request).is_some_and(|request| request.invoked.1 >= self.outage_event);
        if is_new {
            self.served_at = Some(kernel.now);
        }
        if is_new && self.outages.is_ongoing() && sim.elects_leader() {
            self.outages.set(kernel.now, false);
            self.outages.set(kernel.now, true);
            self.outage_event = kernel.event_count;
        }
    }
}

fn leads_quorum(sim: &dyn Simulation, leader: ProcessId) -> bool {
    let kernel = sim.kernel();
    let state = |node| kernel.role_states[kernel.topology.slot(node)];
    let follows = |&node: &ProcessId| {
        let own = state(node);
        node == leader || own.role != Role::Leader && (own.leader, own.term) == (Some(leader), state(leader).term)
    };
    kernel.is_up(leader) && sim.is_quorum(leader, kernel.connected_nodes(leader).nodes().filter(follows).collect())
}
