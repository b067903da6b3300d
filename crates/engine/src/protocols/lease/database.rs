//! One PostgreSQL server, and the primary that it follows (L-15).

use super::candidate::{Candidate, SERVICE};
use super::eligibility::Lsn;
use super::process::Process;
use crate::sim::{Kernel, Micros, NodeSet, ProcessId, SECOND, WorldView};

pub(super) type View<'a> = WorldView<'a, Process>;

#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub(super) struct Database {
    pub timeline: u32,
    /// See `Wal::sent`.
    pub sent: Lsn,
    /// The bytes per second by which `sent` is advancing.
    pub rate: u64,
    /// Whether it has everything up to `sent`, whatever its `lag` setting.
    pub is_caught_up: bool,
    /// Whether its primary shut down cleanly, and sent it the last of the WAL.
    pub has_final_wal: bool,
    pub is_empty: bool,
    /// The primary that its agent has told it to follow.
    pub upstream: Option<ProcessId>,
    /// The primary that has a connection to it, and when they were last in contact.
    pub connection: Option<(ProcessId, Micros)>,
    pub is_streaming: bool,
    /// Whether it went down with its machine or its whole region, which closes no connections.
    pub is_host_lost: bool,
    /// Whether its agent has yet to reach the service of an existing cluster.
    pub is_starting: bool,
    pub is_writable: bool,
    /// As a primary, the replicas that its commits wait for.
    pub required_standbys: NodeSet,
    /// Whether its commits wait for any replica, because it has none of those in strict mode.
    pub needs_replica: bool,
    /// With `compare_wal`, whether one of them isn't streaming.
    pub is_blocked: bool,
}

impl Database {
    pub(super) fn streams_from(&self, primary: ProcessId) -> bool {
        self.is_streaming && self.upstream == Some(primary)
    }

    /// Whether this database, on `node`, would stream from `primary` as soon as that was promoted.
    pub(super) fn would_stream(&self, kernel: &Kernel, node: ProcessId, primary: ProcessId) -> bool {
        let follows =
            self.upstream == Some(primary) || sees_leader_key(kernel, node) && !kernel.acting_leaders().contains(node);
        follows && kernel.is_working(kernel.topology.slot(node)) && is_linked(kernel, primary, node)
    }

    /// An agent learns of a new primary only from the service (patroni/ha.py, _get_node_to_follow).
    pub(super) fn follow_leader_key(&mut self, view: &View<'_>, node: ProcessId) {
        let (kernel, holder) = (view.kernel, view.disk(SERVICE).lease.last_holder);
        if candidate(view, node).is_none_or(Candidate::is_writable) {
            self.upstream = None;
        } else if holder != 0 && sees_leader_key(kernel, node) {
            let holder = ProcessId::Node(holder);
            self.upstream = leader(view, holder).map(|_| holder).or(self.upstream);
        }
    }

    pub(super) fn update_connection(&mut self, view: &View<'_>, node: ProcessId, can_follow: bool) {
        if let Some((primary, heard_at)) = self.connection {
            let has_shut_down =
                candidate(view, primary).is_some_and(|one| !one.is_writable() && one.agent.stopped_cleanly);
            // A fast shutdown sends the remaining WAL (patroni/ha.py, demote).
            if self.is_streaming && has_shut_down {
                self.is_caught_up = true;
                self.has_final_wal = true;
            }
            let has_hung_up =
                self.upstream != Some(primary) && !self.is_host_lost && is_linked(view.kernel, primary, node);
            let is_open = is_writable(view, primary) && !has_hung_up;
            self.connection = is_open.then_some((primary, if self.is_streaming { view.now } else { heard_at }));
        }
        let source = self.upstream.filter(|&primary| {
            let are_running = is_writable(view, primary) && is_working(view, primary) && is_working(view, node);
            can_follow && are_running && is_linked(view.kernel, primary, node)
        });
        self.is_streaming = source.is_some();
        self.connection = source.map(|primary| (primary, view.now)).or(self.connection);
    }
}

/// The bytes written between two times. The total doesn't depend on how events divide the time.
pub(super) fn written(rate: u64, from: Micros, until: Micros) -> Lsn {
    let total = |time: Micros| time / SECOND * rate + time % SECOND * rate / SECOND;
    (total(until) - total(from)) as Lsn
}

/// Whether TCP works between two processes, which takes both directions.
pub(super) fn is_linked(kernel: &Kernel, a: ProcessId, b: ProcessId) -> bool {
    !kernel.network.drops_everything(a, b) && !kernel.network.drops_everything(b, a)
}

pub(super) fn sees_leader_key(kernel: &Kernel, node: ProcessId) -> bool {
    kernel.is_up(node) && kernel.is_up(SERVICE) && is_linked(kernel, node, SERVICE)
}

pub(super) fn is_working(view: &View<'_>, node: ProcessId) -> bool {
    view.kernel.is_working(view.topology.slot(node))
}

pub(super) fn candidate<'a>(view: &'a View<'_>, node: ProcessId) -> Option<&'a Candidate> {
    if let Process::Candidate(candidate) = view.process(node)? { Some(candidate) } else { None }
}

pub(super) fn leader<'a>(view: &'a View<'_>, node: ProcessId) -> Option<&'a Candidate> {
    candidate(view, node).filter(|candidate| candidate.is_leader())
}

pub(super) fn is_writable(view: &View<'_>, node: ProcessId) -> bool {
    candidate(view, node).is_some_and(Candidate::is_writable)
}
