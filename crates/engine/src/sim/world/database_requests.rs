//! Carries out a `request` on a database that the node's agent manages. The app has its own connections.

use super::World;
use crate::sim::event_queue::QueueItem;
use crate::sim::protocol::Protocol;
use crate::sim::system::Host;
use crate::sim::{
    CommitRule, EventKind, Micros, Note, ProcessId, Reason, RequestId, RequestOutcome, Response, ShortText, Simulation,
};

/// A write that is in a primary's WAL, and that it hasn't confirmed.
#[derive(Clone, Copy, Debug)]
pub(super) struct OpenCommit {
    id: RequestId,
    node: ProcessId,
    index: u64,
    /// When the standby's acknowledgment arrives. `None` while the standby isn't streaming.
    due_at: Option<Micros>,
}

impl<P: Protocol> World<P> {
    pub(super) fn write_to_database(&mut self, node: ProcessId, value: ShortText) {
        match self.insert(node, value) {
            (id, Some(index)) => self.open_commits.push(OpenCommit { id, node, index, due_at: None }),
            (id, None) => self.respond(node, id, Response::Rejected(Reason("is_read_only"))),
        }
        self.kernel.changes.slots |= 1 << self.kernel.topology.slot(node);
    }

    /// Answers the writes whose outcome the latest step has decided, and waits for the standby for the others.
    pub(super) fn advance_open_commits(&mut self) {
        let now = self.kernel.now;
        for mut commit in std::mem::take(&mut self.open_commits) {
            let OpenCommit { id, node, index, due_at } = commit;
            if self.kernel.clients.request(id).is_none_or(|it| it.outcome != RequestOutcome::Pending) {
                continue;
            }
            commit.due_at = match self.write_path(node).map(|path| (path.rule, path.acknowledgers)) {
                None if self.sim().node(node).is_working() => {
                    self.respond(node, id, Response::Unknown(Reason("outcome_unknown")));
                    continue;
                }
                Some((CommitRule::Alone, _)) => {
                    self.respond(node, id, Response::Written { index });
                    continue;
                }
                Some((CommitRule::Standbys(standbys), streaming)) if (standbys - streaming).is_empty() => {
                    let round_trips = standbys.nodes().map(|standby| self.mean_round_trip(node, standby));
                    due_at.or(round_trips.max().map(|time| now + time))
                }
                _ => None,
            };
            if let Some(at) = commit.due_at.filter(|_| due_at.is_none()) {
                self.kernel.queue.push(at, QueueItem::DatabaseCommit { id });
            }
            self.open_commits.push(commit);
        }
    }

    fn mean_round_trip(&self, one: ProcessId, other: ProcessId) -> Micros {
        let links = [self.kernel.network.latency(one, other), self.kernel.network.latency(other, one)];
        links.into_iter().map(|(low, high)| low.midpoint(high)).sum()
    }

    pub(super) fn is_commit_due(&self, id: RequestId, at: Micros) -> bool {
        self.open_commits.iter().any(|it| (it.id, it.due_at) == (id, Some(at)))
    }

    pub(super) fn finish_commit(&mut self, id: RequestId) {
        let Some(&OpenCommit { node, index, .. }) = self.open_commits.iter().find(|it| it.id == id) else { return };
        self.kernel.begin_step(node, EventKind::Note(Note::StandbyAcknowledged), None);
        self.respond(node, id, Response::Written { index });
        self.kernel.changes.slots |= 1 << self.kernel.topology.slot(node);
    }
}
