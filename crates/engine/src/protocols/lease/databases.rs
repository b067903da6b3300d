//! The PostgreSQL servers that Patroni's agents manage: their WAL and their replication connections (L-15, L-16).
//!
//! Streaming is continuous and outlives a frozen agent, so it follows from the state of the nodes and links instead of
//! from messages. Clients write at `wal_rate` to every primary that acknowledges writes.

use super::candidate::SERVICE;
use super::database::{
    Database, View, candidate, is_linked, is_working, is_writable, leader, sees_leader_key, written,
};
use super::eligibility::Wal;
use super::settings::LeaseSettings;
use super::timelines::{NO_TIMELINE, Timelines};
use crate::sim::{CommitRule, DatabaseStatus, Kernel, Micros, NodeSet, ProcessId, Status, WalPosition, WritePath};

/// What an agent can find out without sending a message.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub(super) struct LocalState {
    pub wal: Wal,
    /// A synchronous primary's open replication connections, as in `pg_stat_replication`. Promotion takes no time, so
    /// a replica already has those that would open if this event promoted it.
    pub connections: Vec<ConnectedReplica>,
    /// The crashed or starting nodes whose hosts refuse a connection at once.
    pub refusing: NodeSet,
    /// For a primary, the reachable replicas that a switchover could promote.
    pub promotable: NodeSet,
    /// Whether a primary has an open connection to a replica that isn't streaming.
    pub has_silent_replica: bool,
}

#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub(super) struct ConnectedReplica {
    pub node: ProcessId,
    pub wal: Wal,
    pub has_nofailover: bool,
}

#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub(super) struct Databases {
    /// By slot.
    list: Vec<Database>,
    /// The latest primary's database, as it was when it last ran as a primary.
    head: Database,
    timelines: Timelines,
    /// The nodes of the region that the latest action takes down.
    pub failing_region: NodeSet,
    updated_at: Micros,
}

impl Databases {
    /// Call this after every event and action.
    pub(super) fn update(&mut self, view: &View<'_>) {
        self.list.resize(view.topology.nodes.into(), Database::default());
        self.advance(view);
        for (slot, node) in view.topology.nodes().enumerate() {
            let is_writable = is_writable(view, node);
            if is_writable && !self.list[slot].is_writable {
                self.list[slot].timeline = self.timelines.fork(self.end(slot, &view.settings[slot], view.now));
            }
            let database = &mut self.list[slot];
            database.is_writable = is_writable;
            let is_lost = database.is_host_lost
                || self.failing_region.contains(node)
                || view.kernel.runtimes[slot].is_powered_off;
            database.is_host_lost = is_lost && view.process(node).is_none();
            database.is_starting = view.settings[slot].compare_wal
                && view.disk(SERVICE).lease.last_holder != 0
                && candidate(view, node).is_some_and(|one| one.observed.is_none());
            database.follow_leader_key(view, node);
        }
        for (slot, node) in view.topology.nodes().enumerate() {
            let upstream = self.list[slot].upstream;
            let can_follow = upstream.is_some_and(|primary| self.can_follow(node, primary, view.kernel, view.settings));
            self.list[slot].update_connection(view, node, can_follow);
        }
        for node in view.topology.nodes().filter(|&node| is_writable(view, node)) {
            self.replicate(view, node);
        }
    }

    /// Adds the WAL that was written since the last update.
    fn advance(&mut self, view: &View<'_>) {
        let since = std::mem::replace(&mut self.updated_at, view.now);
        for database in self.list.iter_mut().chain([&mut self.head]) {
            database.sent += written(std::mem::take(&mut database.rate), since, view.now);
        }
        for (slot, node) in view.topology.nodes().enumerate() {
            let was_blocked = std::mem::take(&mut self.list[slot].is_blocked) && view.now > since;
            let end = self.sent(&self.list[slot], view.now);
            // A commit is in the WAL before it waits for the standby, which is enough for timelines to diverge.
            if was_blocked && self.timelines.acknowledged(end) == end.lsn {
                self.append(view, node);
            }
        }
    }

    /// Adds one byte to the WAL of the primary `node`, and returns its end.
    pub(super) fn append(&mut self, view: &View<'_>, node: ProcessId) -> WalPosition {
        for (other, database) in view.topology.nodes().zip(&mut self.list) {
            if !database.is_empty && (other == node || database.streams_from(node)) {
                database.sent += 1;
            }
        }
        let end = self.sent(&self.list[view.topology.slot(node)], view.now);
        if self.head.timeline == end.timeline {
            self.head.sent = end.lsn;
        }
        end
    }

    /// Whether `node` has no WAL that `primary` lacks, or its agent can rewind it (patroni/postgresql/rewind.py).
    fn can_follow(&self, node: ProcessId, primary: ProcessId, kernel: &Kernel, settings: &[LeaseSettings]) -> bool {
        let end = |slot| self.end(slot, &settings[slot], kernel.now);
        let slot = kernel.topology.slot(node);
        !settings[slot].compare_wal
            || settings[slot].use_pg_rewind && sees_leader_key(kernel, node)
            || self.timelines.missing(end(slot), end(kernel.topology.slot(primary))) == 0
    }

    /// Gives the replicas that stream from `node` its timeline and position, which rewinds or clones them if necessary.
    fn replicate(&mut self, view: &View<'_>, node: ProcessId) {
        let slot = view.topology.slot(node);
        let settings = &view.settings[slot];
        // A primary that is being demoted keeps its standbys.
        if let Some(primary) = leader(view, node) {
            let mut standbys = if view.settings[0].compare_wal {
                primary.required_standbys()
            } else {
                primary.recorded_standby().into_iter().collect()
            };
            // Without a standby, strict mode sets `synchronous_standby_names` to `*`, which any replica satisfies.
            if settings.is_strict() && standbys.is_empty() {
                let streaming = view.topology.nodes().filter(|&replica| self.streams(view, node, replica));
                let lag = |&replica: &ProcessId| view.settings[view.topology.slot(replica)].lag_bytes;
                standbys = streaming.min_by_key(lag).into_iter().collect();
            }
            self.list[slot].required_standbys = standbys;
            self.list[slot].needs_replica = settings.is_strict() && standbys.is_empty();
        }
        let end = self.end(slot, settings, view.now);
        let is_acknowledging = self.acknowledges_writes(view, node);
        self.timelines.set_acknowledging(end, is_acknowledging);
        self.list[slot].is_blocked = settings.compare_wal && !is_acknowledging && is_working(view, node);
        let rate = if is_acknowledging { settings.wal_rate } else { 0 };
        let current = self.list[slot].required_standbys | node.into();
        for (other, database) in view.topology.nodes().zip(&mut self.list) {
            if other == node || database.streams_from(node) {
                let is_caught_up = current.contains(other);
                *database = Database {
                    timeline: end.timeline,
                    sent: end.lsn,
                    rate,
                    is_caught_up,
                    has_final_wal: false,
                    is_empty: false,
                    ..*database
                };
            }
        }
        if view.kernel.leadership.tenures.last().is_some_and(|tenure| tenure.process == node) {
            self.head = self.list[slot];
        }
    }

    pub(super) fn wipe(&mut self, slot: usize) {
        if let Some(database) = self.list.get_mut(slot) {
            *database =
                Database { timeline: NO_TIMELINE, sent: 0, rate: 0, is_empty: true, is_writable: false, ..*database };
        }
    }

    pub(super) fn get(&self, slot: usize) -> Database {
        self.list.get(slot).copied().unwrap_or_default()
    }

    fn sent(&self, database: &Database, now: Micros) -> WalPosition {
        WalPosition { timeline: database.timeline, lsn: database.sent + written(database.rate, self.updated_at, now) }
    }

    /// The end of the WAL in a node's data directory.
    pub(super) fn end(&self, slot: usize, settings: &LeaseSettings, now: Micros) -> WalPosition {
        let database = self.get(slot);
        let sent = self.sent(&database, now);
        let in_transit = if database.is_caught_up { 0 } else { settings.lag_bytes };
        WalPosition { lsn: sent.lsn.saturating_sub_unsigned(in_transit), ..sent }
    }

    pub(super) fn has_wal(&self, view: &View<'_>, node: ProcessId, position: WalPosition) -> bool {
        let slot = view.topology.slot(node);
        self.timelines.missing(position, self.end(slot, &view.settings[slot], view.now)) == 0
    }

    /// The bytes of acknowledged writes up to `position` that were never sent to a node.
    pub(super) fn unsent_bytes(&self, slot: usize, position: WalPosition, now: Micros) -> u64 {
        self.timelines.missing_acknowledged(position, self.sent(&self.get(slot), now))
    }

    pub(super) fn wal(&self, slot: usize, settings: &LeaseSettings, now: Micros) -> Wal {
        let database = self.get(slot);
        let head = self.sent(&self.head, now);
        let sent = self.sent(&database, now).lsn;
        let end = self.end(slot, settings, now);
        Wal {
            head: self.timelines.acknowledged(head),
            sent,
            in_transit: sent.abs_diff(end.lsn),
            diverged_bytes: if settings.compare_wal { self.timelines.missing(end, head) } else { 0 },
            is_streaming: database.is_streaming,
            is_empty: database.is_empty,
        }
    }

    pub(super) fn status(&self, view: &View<'_>, node: ProcessId) -> DatabaseStatus {
        let slot = view.topology.slot(node);
        let database = self.get(slot);
        let end = self.end(slot, &view.settings[slot], view.now);
        DatabaseStatus {
            node,
            is_writable: database.is_writable,
            acknowledges_writes: self.acknowledges_writes(view, node),
            required_standbys: if database.is_writable { database.required_standbys } else { NodeSet::default() },
            streams_from: database.upstream.filter(|_| database.is_streaming),
            is_diverged: self.wal(slot, &view.settings[slot], view.now).diverged_bytes > 0,
            has_lost_writes: self.timelines.missing_acknowledged(end, self.sent(&self.head, view.now)) > 0,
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
            let is_joining = is_replica
                && node != me
                && database.would_stream(kernel, node, me)
                && self.can_follow(node, me, kernel, settings);
            let is_streaming = is_joining || database.streams_from(me);
            if is_synchronous && (is_streaming || database.connection.is_some_and(is_open)) {
                let (wal, has_nofailover) = (Wal { is_streaming, ..wal(slot) }, settings[slot].priority() == 0);
                state.connections.push(ConnectedReplica { node, wal, has_nofailover });
            }
            state.has_silent_replica |= !is_streaming && database.connection.is_some_and(is_open);
            let has_crashed = kernel.statuses[slot] == Status::Down && !database.is_host_lost;
            if (has_crashed || database.is_starting) && is_linked(kernel, me, node) {
                state.refusing.insert(node);
            } else if self.list[own_slot].is_writable && kernel.is_up(node) && is_linked(kernel, me, node) {
                let wal = wal(slot);
                let is_lagging = settings[slot].exceeds_max_lag(wal.lag().saturating_sub(wal.diverged_bytes));
                if !wal.is_empty && !is_lagging && settings[slot].priority() > 0 {
                    state.promotable.insert(node);
                }
            }
        }
        state
    }

    /// Whether `replica` receives the WAL of `primary`, which runs as a primary.
    pub(super) fn streams(&self, view: &View<'_>, primary: ProcessId, replica: ProcessId) -> bool {
        if view.settings[0].compare_wal {
            return self.list.get(view.topology.slot(replica)).is_some_and(|database| database.streams_from(primary));
        }
        let works = |from, to| is_working(view, from) && !view.kernel.network.is_cut(from, to);
        works(primary, replica) && works(replica, primary) && leader(view, replica).is_none()
    }

    /// The standby that blocks the commits of `node`, if that is a running primary.
    pub(super) fn awaited_standby(&self, view: &View<'_>, node: ProcessId) -> Option<ProcessId> {
        if !is_writable(view, node) || !is_working(view, node) {
            return None;
        }
        let required = self.get(view.topology.slot(node)).required_standbys;
        required.nodes().find(|&standby| !self.streams(view, node, standby))
    }

    pub(super) fn write_path(&self, view: &View<'_>, node: ProcessId) -> Option<WritePath> {
        if !is_writable(view, node) || !is_working(view, node) {
            return None;
        }
        let database = self.get(view.topology.slot(node));
        let rule = if database.needs_replica {
            CommitRule::AnyReplica
        } else if database.required_standbys.is_empty() {
            CommitRule::Alone
        } else {
            CommitRule::Standbys(database.required_standbys)
        };
        let streaming = view.topology.nodes().filter(|&replica| self.streams(view, node, replica));
        Some(WritePath {
            rule,
            acknowledgers: streaming.chain([node]).collect(),
            joining: NodeSet::default(),
            needs_own_disk: false,
        })
    }

    /// Whether `node` is a running primary whose commits wait for a replica that isn't streaming.
    pub(super) fn blocks_commits(&self, view: &View<'_>, node: ProcessId) -> bool {
        is_writable(view, node) && is_working(view, node) && !self.acknowledges_writes(view, node)
    }

    pub(super) fn acknowledges_writes(&self, view: &View<'_>, node: ProcessId) -> bool {
        is_writable(view, node)
            && is_working(view, node)
            && !self.get(view.topology.slot(node)).needs_replica
            && self.awaited_standby(view, node).is_none()
    }
}
