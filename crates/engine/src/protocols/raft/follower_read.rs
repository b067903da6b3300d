//! Follower reads: a follower gets a read index from the leader and serves the read once it has committed that index
//! (R-16d, thesis 6.4; etcd, server/etcdserver/v3_server.go, linearizableReadLoop).

use super::message::{Message, ReadIndex};
use super::role::Role;
use super::rule_switches::Switch;
use super::rules::{self, reason};
use super::server::{Fx, Raft};
use super::timer::Timer;
use crate::sim::{MILLISECOND, Micros, ProcessId, RequestId, Response, Rule};

/// How long etcd waits for the read index before it retries (readIndexRetryTime).
const RETRY_INTERVAL: Micros = 500 * MILLISECOND;

/// A client read that a follower holds until it has caught up to the leader's read index.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub(super) struct FollowerRead {
    id: RequestId,
    /// The index that must be committed before the read is served. `None` until the leader replies.
    index: Option<u64>,
}

impl Raft {
    /// R-16d: queues a client read and requests a read index from the leader.
    pub(super) fn start_follower_read(&mut self, id: RequestId, fx: &mut Fx<'_>) {
        if self.leader().is_none() {
            return self.reject_as_follower(id, fx);
        }
        self.follower_reads.push(FollowerRead { id, index: None });
        self.request_read_index(id, fx);
        if !fx.is_running(Timer::ReadIndex) {
            fx.set_timer(Timer::ReadIndex, RETRY_INTERVAL);
        }
    }

    fn request_read_index(&self, id: RequestId, fx: &mut Fx<'_>) {
        fx.because(rules::FOLLOWER_READ);
        let Some(leader) = self.leader() else { return fx.ignore(reason::NO_LEADER_KNOWN) };
        self.send(leader, Message::ReadIndex(ReadIndex { term: self.current_term, request: id, index: None }), fx);
    }

    /// Repeats the unanswered ReadIndex requests, since a request or its reply may have been lost.
    pub(super) fn retry_read_index(&mut self, fx: &mut Fx<'_>) {
        if self.reads_without_index().next().is_none() {
            return fx.ignore(reason::NOTHING_TO_DO);
        }
        self.reads_without_index().for_each(|id| self.request_read_index(id, fx));
        fx.set_timer(Timer::ReadIndex, RETRY_INTERVAL);
    }

    /// The follower reads that are still waiting for the leader's read index.
    fn reads_without_index(&self) -> impl Iterator<Item = RequestId> {
        self.follower_reads.iter().filter(|read| read.index.is_none()).map(|read| read.id)
    }

    /// Handles a ReadIndex request (on the leader) or reply (on a follower).
    pub(super) fn on_read_index(&mut self, from: ProcessId, read: ReadIndex, fx: &mut Fx<'_>) {
        if read.term > self.current_term {
            self.advance_term(read.term, fx);
        }
        fx.because(rules::FOLLOWER_READ);
        match (read.index, &self.role) {
            (None, Role::Leader(leader)) if leader.pending_reads.iter().any(|other| other.id == read.request) => {
                fx.ignore(reason::DUPLICATE_REQUEST);
            }
            (None, Role::Leader(_)) => self.start_leader_read(read.request, from, fx),
            (None, _) => fx.ignore(reason::NOT_LEADER),
            (Some(_), _) if read.term < self.current_term => fx.ignore(reason::STALE_REPLY),
            (Some(index), _) => {
                // The read index is always that of an entry from the leader's term.
                self.learn_commit((index, read.term), fx);
                self.set_read_index(read.request, index, fx);
            }
        }
    }

    fn set_read_index(&mut self, id: RequestId, index: u64, fx: &mut Fx<'_>) {
        let mut waiting = self.follower_reads.iter_mut().filter(|read| read.index.is_none());
        let Some(read) = waiting.find(|read| read.id == id) else { return fx.ignore(reason::STALE_REPLY) };
        read.index = Some(index);
        if self.reads_without_index().next().is_none() {
            fx.cancel_timer(Timer::ReadIndex);
        }
        self.serve_follower_reads(rules::FOLLOWER_READ, fx);
        if self.follower_reads.iter().any(|read| read.id == id) {
            fx.ignore(reason::NOT_YET_APPLIED);
        }
    }

    /// Serves the follower reads whose read index is committed, and therefore applied. `resume_rule` is the protocol
    /// rule that the event log cites for the caller's subsequent actions.
    pub(super) fn serve_follower_reads(&mut self, resume_rule: Rule, fx: &mut Fx<'_>) {
        let as_of = self.commit_index;
        let skip_wait = fx.settings.switches.contains(Switch::ReadBeforeApplied);
        let is_ready = |read: &mut FollowerRead| read.index.is_some_and(|index| index <= as_of || skip_wait);
        let ready: Vec<FollowerRead> = self.follower_reads.extract_if(.., is_ready).collect();
        if ready.is_empty() {
            return;
        }
        fx.because(rules::FOLLOWER_READ);
        ready.iter().for_each(|read| fx.respond(read.id, Response::Read { as_of }));
        fx.because(resume_rule);
    }

    /// Rejects reads that still lack a read index, because a new leader never saw the requests. Clients may retry.
    #[inline]
    pub(super) fn fail_reads_on_leader_change(&mut self, leader: ProcessId, fx: &mut Fx<'_>) {
        if self.reads_without_index().next().is_none() || self.leader() == Some(leader) {
            return;
        }
        fx.because(rules::FOLLOWER_READ);
        fx.cancel_timer(Timer::ReadIndex);
        self.reads_without_index().for_each(|id| fx.respond(id, Response::Rejected(reason::LEADER_CHANGED)));
        self.follower_reads.retain(|read| read.index.is_some());
    }
}
