//! Carries out a `request` on a database that the node's agent manages. The app has its own connections.

use super::World;
use crate::sim::event_queue::QueueItem;
use crate::sim::protocol::Protocol;
use crate::sim::system::Host;
use crate::sim::{
    CommitRule, EventKind, Micros, NodeSet, Note, ProcessId, Reason, RequestId, RequestOutcome, Response, ShortText,
    Simulation,
};
use std::collections::BTreeMap;

/// A write that is in a primary's WAL, and that it hasn't confirmed.
#[derive(Clone, Copy, Debug)]
struct OpenCommit {
    node: ProcessId,
    index: u64,
    /// When the standby's acknowledgment arrives. `None` while the standby isn't streaming.
    due_at: Option<Micros>,
}

/// What happens to the open commits of one primary.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum Prospect {
    Confirmed,
    /// The standbys acknowledge them after this time. `None` if there is no standby to ask.
    Acknowledged(Option<Micros>),
    Blocked,
    Unknown,
}

#[derive(Clone, Debug, Default)]
pub(super) struct OpenCommits {
    by_request: BTreeMap<RequestId, OpenCommit>,
    /// The nodes that have had an open commit.
    primaries: NodeSet,
    /// The prospect of each of them after the previous step. While these stay the same, only new commits need a look.
    prospects: Vec<(ProcessId, Prospect)>,
    /// The first request that was opened since then.
    first_new: RequestId,
}

impl OpenCommits {
    pub fn is_empty(&self) -> bool {
        self.by_request.is_empty()
    }
}

impl<P: Protocol> World<P> {
    pub(super) fn write_to_database(&mut self, node: ProcessId, value: ShortText) {
        match self.insert(node, value) {
            (id, Some(index)) => {
                self.open_commits.by_request.insert(id, OpenCommit { node, index, due_at: None });
                self.open_commits.primaries.insert(node);
            }
            (id, None) => self.respond(node, id, Response::Rejected(Reason("is_read_only"))),
        }
        self.kernel.changes.slots |= 1 << self.kernel.topology.slot(node);
    }

    /// Answers the writes whose outcome the latest step has decided, and waits for the standby for the others.
    pub(super) fn advance_open_commits(&mut self) {
        let prospects: Vec<_> = self.open_commits.primaries.nodes().map(|node| (node, self.prospect(node))).collect();
        let first = if prospects == self.open_commits.prospects { self.open_commits.first_new } else { 0 };
        for (id, commit) in self.open_commits.by_request.split_off(&first) {
            if let Some(&(_, prospect)) = prospects.iter().find(|&&(node, _)| node == commit.node)
                && self.is_pending(id)
            {
                self.advance_commit(id, commit, prospect);
            }
        }
        self.open_commits.prospects = prospects;
        self.open_commits.first_new = self.kernel.clients.count() + 1;
    }

    fn prospect(&self, node: ProcessId) -> Prospect {
        match self.write_path(node).map(|path| (path.rule, path.acknowledgers)) {
            None if self.sim().node(node).is_working() => Prospect::Unknown,
            Some((CommitRule::Alone, _)) => Prospect::Confirmed,
            Some((CommitRule::Standbys(standbys), streaming)) if (standbys - streaming).is_empty() => {
                Prospect::Acknowledged(standbys.nodes().map(|standby| self.mean_round_trip(node, standby)).max())
            }
            _ => Prospect::Blocked,
        }
    }

    /// Answers the write, or else puts it back among the open commits.
    fn advance_commit(&mut self, id: RequestId, commit: OpenCommit, prospect: Prospect) {
        let due_at = match prospect {
            Prospect::Confirmed => return self.respond(commit.node, id, Response::Written { index: commit.index }),
            Prospect::Unknown => return self.respond(commit.node, id, Response::Unknown(Reason("outcome_unknown"))),
            Prospect::Acknowledged(round_trip) => commit.due_at.or(round_trip.map(|time| self.kernel.now + time)),
            Prospect::Blocked => None,
        };
        if let Some(at) = due_at.filter(|_| commit.due_at.is_none()) {
            self.kernel.queue.push(at, QueueItem::DatabaseCommit { id });
        }
        self.open_commits.by_request.insert(id, OpenCommit { due_at, ..commit });
    }

    fn is_pending(&self, id: RequestId) -> bool {
        self.kernel.clients.request(id).is_some_and(|request| request.outcome == RequestOutcome::Pending)
    }

    fn mean_round_trip(&self, one: ProcessId, other: ProcessId) -> Micros {
        let links = [self.kernel.network.latency(one, other), self.kernel.network.latency(other, one)];
        links.into_iter().map(|(low, high)| low.midpoint(high)).sum()
    }

    pub(super) fn is_commit_due(&self, id: RequestId, at: Micros) -> bool {
        self.open_commits.by_request.get(&id).is_some_and(|commit| commit.due_at == Some(at)) && self.is_pending(id)
    }

    pub(super) fn finish_commit(&mut self, id: RequestId) {
        let Some(OpenCommit { node, index, .. }) = self.open_commits.by_request.remove(&id) else { return };
        self.kernel.begin_step(node, EventKind::Note(Note::StandbyAcknowledged), None);
        self.respond(node, id, Response::Written { index });
        self.kernel.changes.slots |= 1 << self.kernel.topology.slot(node);
    }
}
