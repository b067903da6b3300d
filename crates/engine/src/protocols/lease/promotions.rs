//! Watches Patroni's databases from outside, and works out when commits block and which acknowledged writes each
//! failover loses.

use super::database::{View, candidate, is_writable, leader};
use super::databases::Databases;
use super::disk::Lease;
use crate::sim::facts::Periods;
use crate::sim::{DatabaseReplica, Micros, NodeSet, ProcessId, Promotion, Replication, SECOND, WalPosition};
use std::borrow::Cow;

#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub(super) struct Promotions {
    list: Vec<Promotion>,
    /// The latest primary.
    primary: Option<ProcessId>,
    /// The end of its WAL when it replaced another primary.
    inherited: Option<WalPosition>,
    /// By slot, for how long the primary has acknowledged writes that a node hasn't received.
    unreplicated: Vec<Micros>,
    /// The nodes that have been missing acknowledged writes since `updated_at`.
    missing: NodeSet,
    /// The replaced primaries that have been acknowledging writes since `updated_at`.
    stale_writers: NodeSet,
    blocked_commits: Periods,
    updated_at: Micros,
}

impl Promotions {
    pub(super) fn has_begun(&self) -> bool {
        self.primary.is_some()
    }

    /// Call this after every event and action. It updates `databases` once it has recorded any promotion.
    pub(super) fn update(&mut self, view: &View<'_>, databases: &mut Databases) {
        let elapsed = view.now - std::mem::replace(&mut self.updated_at, view.now);
        let nodes = view.topology.nodes;
        self.unreplicated.resize(nodes.into(), 0);
        for (node, time) in view.topology.nodes().zip(&mut self.unreplicated) {
            *time += if self.missing.contains(node) { elapsed } else { 0 };
        }
        add_stale_writes(&mut self.list, self.stale_writers, elapsed);
        let latest = view.kernel.leadership.tenures.last().map(|tenure| tenure.process);
        let Some(primary) = latest else { return databases.update(view) };
        if let Some(previous) = self.primary.replace(primary).filter(|&previous| previous != primary) {
            self.record(view, databases, primary, previous);
        }
        databases.update(view);
        self.blocked_commits.set(view.now, databases.blocks_commits(view, primary));
        let is_leading = is_writable(view, primary);
        let writers: NodeSet =
            view.topology.nodes().filter(|&node| databases.acknowledges_writes(view, node)).collect();
        self.stale_writers = writers - primary.into();
        for node in self.stale_writers.nodes().filter(|&node| leader(view, node).is_none()) {
            if let Some(promotion) = self.list.iter_mut().rfind(|promotion| promotion.previous == node) {
                promotion.wrote_during_demotion = true;
            }
        }
        self.missing = NodeSet::default();
        for (node, time) in view.topology.nodes().zip(&mut self.unreplicated) {
            if node == primary || is_leading && databases.streams(view, primary, node) {
                *time = 0;
            } else if writers.contains(primary) {
                self.missing.insert(node);
            }
        }
    }

    fn record(&mut self, view: &View<'_>, databases: &Databases, node: ProcessId, previous: ProcessId) {
        let Some(candidate) = candidate(view, node).filter(|_| view.settings[0].compare_wal) else { return };
        let slot = view.topology.slot(node);
        let mut others = replicas(view, databases, &candidate.agent.replaced);
        let winner = others.remove(slot);
        others.retain(|other| other.node != previous);
        let unreplicated = if winner.is_synchronous { 0 } else { self.unreplicated[slot] };
        let wal = databases.wal(slot, &view.settings[slot], view.now);
        let lost_bytes = if wal.is_empty { winner.lag } else { wal.in_transit };
        let settings = &view.settings[slot];
        let inherited = self.inherited.replace(databases.end(slot, settings, view.now));
        let earlier_bytes = inherited.map_or(0, |position| databases.unsent_bytes(slot, position, view.now));
        let earlier_unreplicated = earlier_bytes.saturating_mul(SECOND).div_ceil(settings.wal_rate);
        let (at, answered, unregistered) = (view.now, candidate.agent.answered, candidate.agent.unregistered);
        self.list.push(Promotion {
            at,
            winner,
            previous,
            others,
            answered,
            unregistered,
            lost_bytes,
            unreplicated,
            earlier_unreplicated,
            wrote_during_demotion: false,
            has_final_wal: databases.get(slot).has_final_wal,
            was_named: candidate.agent.replaced.successor == Some(node),
        });
        self.unreplicated.fill(0);
    }

    pub(super) fn replication(&self, view: &View<'_>, databases: &Databases) -> Option<Replication<'_>> {
        let lease = view.disk(ProcessId::Server(1)).lease;
        let primary = (lease.last_holder > 0).then_some(ProcessId::Node(lease.last_holder));
        let mut promotions = Cow::from(&self.list);
        if !self.stale_writers.is_empty() {
            // They have gone on writing since the last event.
            add_stale_writes(promotions.to_mut(), self.stale_writers, view.now - self.updated_at);
        }
        let defers = |&node: &ProcessId| {
            let now = view.kernel.local_now(view.topology.slot(node));
            candidate(view, node).is_some_and(|one| now < one.agent.failsafe_until)
        };
        view.settings[0].compare_wal.then(|| Replication {
            primary,
            is_synchronous: lease.standby.is_some(),
            is_strict: view.settings[0].is_strict(),
            has_failsafe: view.settings[0].is_failsafe(),
            is_in_failsafe: primary.and_then(|node| leader(view, node)).is_some_and(|one| one.agent.is_in_failsafe),
            deferring: view.topology.nodes().filter(defers).collect(),
            has_kept_key: primary
                .and_then(|node| leader(view, node))
                .is_some_and(|one| one.is_own(&one.agent.replaced)),
            replicas: replicas(view, databases, &lease),
            healthy_replicas: view
                .topology
                .nodes()
                .zip(view.settings)
                .map(|(node, settings)| settings.healthy_replica(node, &lease))
                .collect(),
            databases: view.topology.nodes().map(|node| databases.status(view, node)).collect(),
            awaited_standby: self.primary.and_then(|node| databases.awaited_standby(view, node)),
            blocked_commits: &self.blocked_commits,
            promotions,
        })
    }
}

/// Adds the time `elapsed` to the promotion that replaced each of `writers`.
fn add_stale_writes(promotions: &mut [Promotion], writers: NodeSet, elapsed: Micros) {
    for node in writers.nodes() {
        if let Some(promotion) = promotions.iter_mut().rfind(|promotion| promotion.previous == node) {
            promotion.unreplicated += elapsed;
        }
    }
}

fn replicas(view: &View<'_>, databases: &Databases, lease: &Lease) -> Vec<DatabaseReplica> {
    let describe = |node| {
        let slot = view.topology.slot(node);
        let settings = &view.settings[slot];
        // Until the leader key is free, a rival's member key may still expire in time.
        let agent = candidate(view, node).filter(|_| lease.holder == 0);
        let rivals = agent.map(|one| one.rivals(lease, settings)).unwrap_or_default();
        DatabaseReplica { rivals, ..settings.replica(node, lease, &databases.wal(slot, settings, view.now)) }
    };
    view.topology.nodes().map(describe).collect()
}
