//! Reads one process.

use super::{Log, Work};
use crate::sim::cluster::term_and_role::{Role, RoleState, Term};
use crate::sim::facts::Standing;
use crate::sim::kernel::{Kernel, ProcessRuntime};
use crate::sim::{CastVote, DiskConfig, Micros, NodeSet, ProcessId, Simulation, Status};

/// The current state of one process, from `sim.node(id)`.
///
/// [`role`](Self::role) is what the node believes, and [`standing`](Self::standing) is what is true of it. For the
/// algorithm's own state, such as its vote, use [`Simulation::inspect`].
#[derive(Clone, Copy)]
pub struct Node<'a> {
    sim: &'a dyn Simulation,
    id: ProcessId,
    pub(super) slot: usize,
}

/// The state of a process's disk.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct DiskState {
    /// The latency that the scenario or a fault gave this disk.
    pub config: DiskConfig,
    /// When the latest write is, or will be, durable.
    pub busy_until: Micros,
    /// Whether a fault has erased the disk during the run.
    pub was_wiped: bool,
}

/// # Leadership
impl<'a> Node<'a> {
    pub(super) fn new(sim: &'a dyn Simulation, id: ProcessId) -> Node<'a> {
        let topology = sim.topology();
        debug_assert!(topology.contains(id), "the run has no process {id}");
        Node { sim, id, slot: topology.slot(id) }
    }

    pub(super) fn kernel(self) -> &'a Kernel {
        self.sim.kernel()
    }

    /// The process's ID, which prints as its default name, such as `N3`.
    pub fn id(self) -> ProcessId {
        self.id
    }

    /// The leader that a Zab server votes for, until it serves clients.
    pub fn proposed_leader(self) -> Option<CastVote> {
        self.sim.proposed_leader(self.slot)
    }

    /// The role that it believes it has. A paused node keeps its role, and a crashed one counts as a follower.
    pub fn role(self) -> Role {
        self.role_state().role
    }

    /// Whether the node considers itself leader, even if it has been replaced.
    pub fn is_leader(self) -> bool {
        self.role() == Role::Leader
    }

    /// Its term, epoch or ballot. `None` if it is down or knows none, or if the algorithm has no terms.
    pub fn term(self) -> Option<Term> {
        self.role_state().term
    }

    /// The leader according to this node, which may be stale. `None` if the node is down or has no leader.
    pub fn known_leader(self) -> Option<ProcessId> {
        self.role_state().leader
    }

    /// Its role, term and known leader together, with its fencing token and the algorithm's name for the role.
    pub fn role_state(self) -> RoleState {
        self.kernel().role_states[self.slot]
    }

    /// Its actual position in the cluster, such as a leader that has been replaced and doesn't know yet.
    pub fn standing(self) -> Standing {
        self.sim.facts().standing(self)
    }

    /// Its work on the store.
    pub fn work(self) -> Work<'a> {
        Work { node: self }
    }
}

/// # The process
impl<'a> Node<'a> {
    fn runtime(self) -> &'a ProcessRuntime {
        &self.kernel().runtimes[self.slot]
    }

    /// Whether it is running, paused or crashed.
    pub fn status(self) -> Status {
        self.kernel().statuses[self.slot]
    }

    /// Whether it is running, which means neither paused nor crashed.
    pub fn is_up(self) -> bool {
        self.status() == Status::Up
    }

    /// Whether it is paused.
    pub fn is_paused(self) -> bool {
        self.status() == Status::Paused
    }

    /// Whether it has crashed or hasn't started.
    pub fn is_down(self) -> bool {
        self.status() == Status::Down
    }

    /// Whether the pause affects only the agent that takes part in elections, as with Patroni beside PostgreSQL.
    pub fn is_agent_frozen(self) -> bool {
        self.runtime().is_agent_frozen
    }

    /// Whether it is down with its machine, so that its connections time out instead of closing.
    pub fn is_powered_off(self) -> bool {
        self.runtime().is_powered_off
    }

    /// Whether its application runs, even if its agent is frozen.
    pub fn is_working(self) -> bool {
        self.kernel().is_working(self.slot)
    }

    /// When it last started, crashed, paused or resumed.
    pub fn status_since(self) -> Micros {
        self.runtime().status_since
    }

    /// When it last started or restarted.
    pub fn started_at(self) -> Micros {
        self.runtime().started_at
    }

    /// Whether it considered itself leader when it last crashed or paused.
    pub fn stopped_as_leader(self) -> bool {
        self.runtime().role_when_stopped == Role::Leader
    }

    /// The number of messages that have arrived during its pause.
    pub fn queued_messages(self) -> usize {
        self.runtime().inbox.len()
    }

    /// How much faster its clock runs than simulated time, in parts per million.
    pub fn clock_drift_ppm(self) -> i32 {
        self.kernel().drift(self.slot)
    }

    /// The state of its disk.
    pub fn disk(self) -> DiskState {
        let runtime = self.runtime();
        DiskState { config: runtime.disk, busy_until: runtime.disk_free_at, was_wiped: runtime.wiped }
    }

    /// Its copy of the replicated log, which is the one on disk while it is down. `None` if it keeps no log.
    pub fn log(self) -> Option<Log<'a>> {
        if self.id.is_node() { Log::new(self.sim, self.slot) } else { None }
    }

    /// When one of its timers expires, if that timer is running. `timer` is a position in [`Simulation::timer_names`].
    pub fn timer_due_at(self, timer: u8) -> Option<Micros> {
        if self.id == ProcessId::Store {
            return None;
        }
        self.kernel().timers.state(self.slot, timer).map(|state| state.due)
    }
}

/// # Connectivity
///
/// These go by cut links and stopped processes, and ignore packet loss and delay.
impl Node<'_> {
    /// Whether it is running and its link from `sender` is intact.
    pub fn hears(self, sender: ProcessId) -> bool {
        self.is_up() && !self.sim.network().is_blocked(sender, self.id)
    }

    /// The running nodes that it can exchange messages with, including itself. Empty if it isn't running.
    pub fn connected_nodes(self) -> NodeSet {
        self.kernel().connected_nodes(self.id)
    }

    /// Whether one of its links has healed, but waits for TCP to retransmit.
    pub fn awaits_retransmission(self) -> bool {
        self.sim.topology().processes().any(|peer| peer != self.id && self.sim.network().is_backing_off(self.id, peer))
    }

    /// Whether the node is connected to a quorum, according to its own membership.
    pub fn reaches_quorum(self) -> bool {
        self.sim.is_quorum(self.id, self.connected_nodes())
    }

    /// Whether a majority of the coordination service's servers are running and linked to it in both directions.
    pub fn reaches_service(self) -> bool {
        let topology = self.sim.topology();
        let answers =
            |&server: &ProcessId| self.sim.node(server).is_up() && self.sim.network().is_linked(self.id, server);
        topology.servers().filter(answers).count() > usize::from(topology.servers / 2)
    }

    /// Whether its link to the service is cut only because of the regions that the service's members are in.
    pub fn is_stranded(self) -> bool {
        self.kernel().is_stranded(self.id)
    }
}
