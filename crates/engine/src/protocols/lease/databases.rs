//! The PostgreSQL servers that Patroni's agents manage: their WAL and their replication connections (L-15).
//!
//! Streaming is continuous and outlives a frozen agent, so it follows from the state of the nodes and links instead of
//! from messages. Clients write at `wal_rate` to every primary that acknowledges writes.

use super::candidate::Candidate;
use super::eligibility::{Lsn, Wal};
use super::process::Process;
use super::settings::LeaseSettings;
use crate::sim::{Kernel, Micros, NodeSet, ProcessId, SECOND, Status, WorldView};

pub(super) type View<'a> = WorldView<'a, Process>;

const SERVICE: ProcessId = ProcessId::Server(1);

/// What an agent can find out without sending a message.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub(super) struct LocalState {
    pub wal: Wal,
    /// A synchronous primary's open replication connections, as in `pg_stat_replication`. Promotion takes no time, so
    /// a replica already has those that would open if this event promoted it.
    pub connections: Vec<ConnectedReplica>,
    /// The crashed nodes whose hosts refuse a connection at once.
    pub refusing: NodeSet,
}

#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub(super) struct ConnectedReplica {
    pub node: ProcessId,
    pub wal: Wal,
    pub has_nofailover: bool,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
struct Database {
    /// See `Wal::sent`.
    sent: Lsn,
    /// The bytes per second by which `sent` is advancing.
    rate: u64,
    /// Whether it has everything up to `sent`, whatever its `lag` setting.
    is_caught_up: bool,
    is_empty: bool,
    /// The primary that its agent has told it to follow.
    upstream: Option<ProcessId>,
    /// The primary that has a connection to it, and when they were last in contact.
    connection: Option<(ProcessId, Micros)>,
    is_streaming: bool,
    /// Whether it went down with its whole region, which closes no connections.
    is_host_lost: bool,
}

#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub(super) struct Databases {
    /// By slot.
    list: Vec<Database>,
    /// The latest primary's database, as it was when it last ran as a primary.
    head: Database,
    /// The nodes of the region that the latest action takes down.
    pub failing_region: NodeSet,
    updated_at: Micros,
}

impl Databases {
    /// Call this after every event and action.
    pub(super) fn update(&mut self, view: &View<'_>) {
        self.list.resize(view.topology.nodes.into(), Database::default());
        let since = std::mem::replace(&mut self.updated_at, view.now);
        for database in self.list.iter_mut().chain([&mut self.head]) {
            database.sent += written(std::mem::take(&mut database.rate), since, view.now);
        }
        for (node, database) in view.topology.nodes().zip(&mut self.list) {
            let is_lost = database.is_host_lost || self.failing_region.contains(node);
            database.is_host_lost = is_lost && view.process(node).is_none();
            database.follow_leader_key(view, node);
            database.update_connection(view, node);
        }
        for node in view.topology.nodes() {
            if let Some(primary) = leader(view, node) {
                self.replicate(view, node, primary);
            }
        }
    }

    /// Brings the replicas that stream from `node` up to its position. A replica that has diverged is rewound, and an
    /// empty one is cloned.
    fn replicate(&mut self, view: &View<'_>, node: ProcessId, primary: &Candidate) {
        let slot = view.topology.slot(node);
        let sent = self.wal(slot, &view.settings[slot], view.now).position();
        let rate = if self.acknowledges_writes(view, node) { view.settings[slot].wal_rate } else { 0 };
        let current = primary.required_standbys() | node.into();
        for (other, database) in view.topology.nodes().zip(&mut self.list) {
            if other == node || database.streams_from(node) {
                *database =
                    Database { sent, rate, is_caught_up: current.contains(other), is_empty: false, ..*database };
            }
        }
        if view.kernel.leadership.tenures.last().is_some_and(|tenure| tenure.process == node) {
            self.head = self.list[slot];
        }
    }

    pub(super) fn wipe(&mut self, slot: usize) {
        if let Some(database) = self.list.get_mut(slot) {
            *database = Database { sent: 0, rate: 0, is_empty: true, ..*database };
        }
    }

    pub(super) fn wal(&self, slot: usize, settings: &LeaseSettings, now: Micros) -> Wal {
        let database = self.list.get(slot).copied().unwrap_or_default();
        let sent = |database: Database| database.sent + written(database.rate, self.updated_at, now);
        Wal {
            head: sent(self.head),
            sent: sent(database),
            in_transit: if database.is_caught_up { 0 } else { settings.lag_bytes },
            is_streaming: database.is_streaming,
            is_empty: database.is_empty,
        }
    }

    pub(super) fn local_state(&self, me: ProcessId, kernel: &Kernel, settings: &[LeaseSettings]) -> LocalState {
        let wal = |slot| self.wal(slot, &settings[slot], kernel.now);
        let own_slot = kernel.topology.slot(me);
        let timeout = settings[own_slot].wal_sender_timeout;
        let is_open = |(primary, heard_at)| primary == me && (timeout == 0 || kernel.now < heard_at + timeout);
        let is_synchronous = settings[own_slot].synchronous_mode;
        let is_replica = is_synchronous && !kernel.acting_leaders().contains(me);
        let mut state = LocalState { wal: wal(own_slot), ..LocalState::default() };
        for (slot, (node, database)) in kernel.topology.nodes().zip(&self.list).enumerate() {
            let is_joining = is_replica && node != me && database.would_stream(kernel, node, me);
            let is_streaming = is_joining || database.streams_from(me);
            if is_synchronous && (is_streaming || database.connection.is_some_and(is_open)) {
                let (wal, has_nofailover) = (Wal { is_streaming, ..wal(slot) }, settings[slot].priority() == 0);
                state.connections.push(ConnectedReplica { node, wal, has_nofailover });
            }
            if kernel.statuses[slot] == Status::Down && !database.is_host_lost && is_linked(kernel, me, node) {
                state.refusing.insert(node);
            }
        }
        state
    }

    /// Whether `replica` receives the WAL of `primary`, which runs as a primary.
    pub(super) fn streams(&self, view: &View<'_>, primary: ProcessId, replica: ProcessId) -> bool {
        if view.settings[0].tracks_replicas() {
            return self.list.get(view.topology.slot(replica)).is_some_and(|database| database.streams_from(primary));
        }
        let works = |from, to| is_working(view, from) && !view.kernel.network.is_cut(from, to);
        works(primary, replica) && works(replica, primary) && leader(view, replica).is_none()
    }

    /// The standby that blocks the commits of `node`, if that is a running primary.
    pub(super) fn awaited_standby(&self, view: &View<'_>, node: ProcessId) -> Option<ProcessId> {
        let primary = leader(view, node).filter(|_| is_working(view, node))?;
        let required = match view.settings[0].tracks_replicas() {
            true => primary.required_standbys(),
            false => primary.recorded_standby().into_iter().collect(),
        };
        required.nodes().find(|&standby| !self.streams(view, node, standby))
    }

    pub(super) fn acknowledges_writes(&self, view: &View<'_>, node: ProcessId) -> bool {
        leader(view, node).is_some() && is_working(view, node) && self.awaited_standby(view, node).is_none()
    }
}

impl Database {
    fn streams_from(&self, primary: ProcessId) -> bool {
        self.is_streaming && self.upstream == Some(primary)
    }

    /// Whether this database, on `node`, would stream from `primary` as soon as that was promoted.
    fn would_stream(&self, kernel: &Kernel, node: ProcessId, primary: ProcessId) -> bool {
        let follows =
            self.upstream == Some(primary) || sees_leader_key(kernel, node) && !kernel.acting_leaders().contains(node);
        follows && kernel.is_working(kernel.topology.slot(node)) && is_linked(kernel, primary, node)
    }

    /// An agent learns of a new primary only from the service (patroni/ha.py, _get_node_to_follow).
    fn follow_leader_key(&mut self, view: &View<'_>, node: ProcessId) {
        let (kernel, holder) = (view.kernel, view.disk(SERVICE).lease.last_holder);
        if candidate(view, node).is_none_or(Candidate::is_leader) {
            self.upstream = None;
        } else if holder != 0 && sees_leader_key(kernel, node) {
            let holder = ProcessId::Node(holder);
            self.upstream = leader(view, holder).map(|_| holder).or(self.upstream);
        }
    }

    fn update_connection(&mut self, view: &View<'_>, node: ProcessId) {
        if let Some((primary, heard_at)) = self.connection {
            let has_shut_down =
                candidate(view, primary).is_some_and(|one| !one.is_leader() && one.agent.stopped_cleanly);
            // A fast shutdown sends the remaining WAL (patroni/ha.py, demote).
            self.is_caught_up |= self.is_streaming && has_shut_down;
            let has_hung_up =
                self.upstream != Some(primary) && !self.is_host_lost && is_linked(view.kernel, primary, node);
            let is_open = leader(view, primary).is_some() && !has_hung_up;
            self.connection = is_open.then_some((primary, if self.is_streaming { view.now } else { heard_at }));
        }
        let source = self.upstream.filter(|&primary| {
            let are_running = leader(view, primary).is_some() && is_working(view, primary) && is_working(view, node);
            are_running && is_linked(view.kernel, primary, node)
        });
        self.is_streaming = source.is_some();
        self.connection = source.map(|primary| (primary, view.now)).or(self.connection);
    }
}

/// The bytes written between two times. The total doesn't depend on how events divide the time.
fn written(rate: u64, from: Micros, until: Micros) -> Lsn {
    let total = |time: Micros| time / SECOND * rate + time % SECOND * rate / SECOND;
    (total(until) - total(from)) as Lsn
}

/// Whether TCP works between two processes, which takes both directions.
fn is_linked(kernel: &Kernel, a: ProcessId, b: ProcessId) -> bool {
    !kernel.network.drops_everything(a, b) && !kernel.network.drops_everything(b, a)
}

fn sees_leader_key(kernel: &Kernel, node: ProcessId) -> bool {
    kernel.is_up(node) && kernel.is_up(SERVICE) && is_linked(kernel, node, SERVICE)
}

fn is_working(view: &View<'_>, node: ProcessId) -> bool {
    view.kernel.is_working(view.topology.slot(node))
}

pub(super) fn candidate<'a>(view: &'a View<'_>, node: ProcessId) -> Option<&'a Candidate> {
    if let Process::Candidate(candidate) = view.process(node)? { Some(candidate) } else { None }
}

pub(super) fn leader<'a>(view: &'a View<'_>, node: ProcessId) -> Option<&'a Candidate> {
    candidate(view, node).filter(|candidate| candidate.is_leader())
}
