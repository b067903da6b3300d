//! Watches Patroni's failovers from outside, and works out which acknowledged writes each one loses.
//!
//! It assumes that clients write to every primary that accepts writes, and that a replica catches up to its `lag` as
//! soon as the primary reaches it.

use super::candidate::Candidate;
use super::disk::Lease;
use super::process::Process;
use crate::sim::{DatabaseReplica, Micros, NodeSet, ProcessId, Promotion, Replication, WorldView};
use std::borrow::Cow;

type View<'a> = WorldView<'a, Process>;

#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub(super) struct Promotions {
    list: Vec<Promotion>,
    /// The latest primary.
    primary: Option<ProcessId>,
    /// Whether it resigned, which lets its replicas catch up.
    has_resigned: bool,
    /// By slot, for how long the primary has acknowledged writes that a node hasn't received.
    unreplicated: Vec<Micros>,
    /// The nodes that have been missing acknowledged writes since `updated_at`.
    missing: NodeSet,
    /// The replaced primaries that have been acknowledging writes since `updated_at`.
    stale_writers: NodeSet,
    updated_at: Micros,
}

impl Promotions {
    pub(super) fn has_begun(&self) -> bool {
        self.primary.is_some()
    }

    /// Call this after every event and action.
    pub(super) fn update(&mut self, view: &View<'_>) {
        let elapsed = view.now - std::mem::replace(&mut self.updated_at, view.now);
        let nodes = view.topology.nodes;
        self.unreplicated.resize(nodes.into(), 0);
        for (node, time) in view.topology.nodes().zip(&mut self.unreplicated) {
            *time += if self.missing.contains(node) { elapsed } else { 0 };
        }
        add_stale_writes(&mut self.list, self.stale_writers, elapsed);
        let latest = view.kernel.metrics.tenures.last().map(|tenure| tenure.process);
        let Some(primary) = latest else { return };
        if let Some(previous) = self.primary.replace(primary).filter(|&previous| previous != primary) {
            self.record(view, primary, previous);
        }
        let is_leading = leader(view, primary).is_some();
        self.has_resigned =
            !is_leading && (self.has_resigned || candidate(view, primary).is_some_and(|one| one.resigning));
        let writers: NodeSet = view.topology.nodes().filter(|&node| acknowledges_writes(view, node)).collect();
        self.stale_writers = writers - primary.into();
        self.missing = NodeSet::default();
        for (node, time) in view.topology.nodes().zip(&mut self.unreplicated) {
            if node == primary || is_leading && streams(view, primary, node) {
                *time = 0;
            } else if writers.contains(primary) {
                self.missing.insert(node);
            }
        }
    }

    fn record(&mut self, view: &View<'_>, node: ProcessId, previous: ProcessId) {
        let Some(candidate) = candidate(view, node).filter(|_| view.settings[0].compare_wal) else { return };
        let slot = view.topology.slot(node);
        let mut others = replicas(view, &candidate.agent.replaced);
        let winner = others.remove(slot);
        others.retain(|other| other.node != previous);
        let unreplicated = if winner.is_synchronous { 0 } else { self.unreplicated[slot] };
        let lost_bytes = if self.has_resigned && unreplicated == 0 { 0 } else { winner.lag };
        let answered = candidate.agent.answered;
        self.list.push(Promotion { at: view.now, winner, previous, others, answered, lost_bytes, unreplicated });
        self.unreplicated.fill(0);
    }

    pub(super) fn replication(&self, view: &View<'_>) -> Option<Replication<'_>> {
        let lease = view.disk(ProcessId::Server(1)).lease;
        let primary = (lease.last_holder > 0).then_some(ProcessId::Node(lease.last_holder));
        let mut promotions = Cow::from(&self.list);
        if !self.stale_writers.is_empty() {
            // They have gone on writing since the last event.
            add_stale_writes(promotions.to_mut(), self.stale_writers, view.now - self.updated_at);
        }
        view.settings[0].compare_wal.then(|| Replication {
            primary,
            is_synchronous: lease.standby.is_some(),
            has_failsafe: view.settings[0].is_failsafe(),
            is_in_failsafe: primary.and_then(|node| leader(view, node)).is_some_and(|one| one.agent.is_in_failsafe),
            replicas: replicas(view, &lease),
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

fn replicas(view: &View<'_>, lease: &Lease) -> Vec<DatabaseReplica> {
    view.topology.nodes().zip(view.settings).map(|(node, settings)| settings.replica(node, lease)).collect()
}

fn candidate<'a>(view: &'a View<'_>, node: ProcessId) -> Option<&'a Candidate> {
    if let Process::Candidate(candidate) = view.process(node)? { Some(candidate) } else { None }
}

fn leader<'a>(view: &'a View<'_>, node: ProcessId) -> Option<&'a Candidate> {
    candidate(view, node).filter(|candidate| candidate.is_leader())
}

/// Whether `replica` receives the WAL of `primary`.
fn streams(view: &View<'_>, primary: ProcessId, replica: ProcessId) -> bool {
    let kernel = view.kernel;
    let works = |(from, to)| kernel.is_working(view.topology.slot(from)) && !kernel.network.is_cut(from, to);
    works((primary, replica)) && works((replica, primary)) && leader(view, replica).is_none()
}

/// Whether `node` runs as a primary, and its commits don't wait for a standby that it can't reach.
fn acknowledges_writes(view: &View<'_>, node: ProcessId) -> bool {
    let Some(primary) = leader(view, node).filter(|_| view.kernel.is_working(view.topology.slot(node))) else {
        return false;
    };
    // A primary stops waiting for its standby only after the service has recorded that.
    let recorded = primary.observed.and_then(|(lease, _)| lease.standby).filter(|&standby| standby > 0);
    recorded.is_none_or(|standby| streams(view, node, ProcessId::Node(standby)))
}
