//! Raft's messages (Raft figure 2; thesis 3.10 and 9.6).

use super::log::Entry;
use crate::sim::cluster::term_and_role::Term;
use crate::sim::network::message::Purpose::{
    Acknowledgment, Candidacy, DurableVote, Election, Heartbeat, Replication, Vote,
};
use crate::sim::network::message::{self, ABSENT, FieldValues, MessageKind, Shape};
use crate::sim::{MembershipChange, NodeSet, RequestId, ShortText};

/// The index and term of the sender's last committed entry, or zeros if the message doesn't carry them (R-12b).
pub type LastCommitted = (u64, u64);

/// A request for a vote or a pre-vote. In a pre-vote, `term` is the proposed term.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct RequestVote {
    pub term: u64,
    pub last_index: u64,
    pub last_term: u64,
    /// Set during a leadership transfer, so that voters respond even though they have a leader.
    pub force: bool,
    /// The candidate's election priority. A higher-priority voter denies its vote unless the candidate's log is longer
    /// (R-5b).
    pub priority: u64,
    pub commit: LastCommitted,
}

/// A request to replicate entries. A heartbeat is a request with no entries.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct AppendEntries {
    pub term: u64,
    pub prev_index: u64,
    pub prev_term: u64,
    pub entries: Vec<Entry>,
    pub leader_commit: u64,
    /// The number of the heartbeat round with which the leader confirms its leadership for reads. The reply echoes it
    ///
    pub round: u64,
    /// Marks an InstallSnapshot. `entries` then models the snapshot and holds everything up to `prev_index`.
    pub is_snapshot: bool,
}

#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct AppendEntriesReply {
    pub term: u64,
    pub success: bool,
    /// On success, the last index known to match. On failure, a hint at where the logs may match.
    pub index: u64,
    /// On failure, the term of the follower's entry at `index`. It helps the leader find where the logs match.
    pub hint_term: u64,
    pub round: u64,
}

/// A follower's request for a read index, or the leader's reply (R-16d).
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct ReadIndex {
    pub term: u64,
    pub request: RequestId,
    /// In a reply, the log index that the follower must commit before serving the read. `None` in a request.
    pub index: Option<u64>,
}

/// A proposal that a follower forwards to the leader (R-15b). The receiver ignores `term`, as in etcd.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct Propose {
    pub term: u64,
    pub proposal: Proposal,
}

#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Proposal {
    /// A client write. If it is already in a log, its index is higher than `after_index`.
    Write {
        id: RequestId,
        text: ShortText,
        after_index: u64,
    },
    Change(MembershipChange, NodeSet),
}

#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Message {
    RequestVote(RequestVote),
    RequestVoteReply {
        term: u64,
        granted: bool,
        commit: LastCommitted,
    },
    PreVoteRequest(RequestVote),
    /// A voter's answer to a pre-vote request. `term` is the proposed term if granted, and the voter's own term
    /// otherwise.
    PreVoteReply {
        term: u64,
        granted: bool,
        commit: LastCommitted,
    },
    AppendEntries(AppendEntries),
    AppendEntriesReply(AppendEntriesReply),
    TimeoutNow {
        term: u64,
    },
    ReadIndex(ReadIndex),
    Propose(Propose),
}

/// Message kind number of RequestVote. `Fault::Drop` and tests select messages by this and the next constants.
pub const REQUEST_VOTE: u8 = 0;
pub const REQUEST_VOTE_REPLY: u8 = 1;
pub const PRE_VOTE_REQUEST: u8 = 2;
pub const PRE_VOTE_REPLY: u8 = 3;
pub const APPEND_ENTRIES: u8 = 4;
pub const HEARTBEAT: u8 = 5;
pub const APPEND_ENTRIES_REPLY: u8 = 6;
pub const TIMEOUT_NOW: u8 = 7;
pub const INSTALL_SNAPSHOT: u8 = 8;
pub const READ_INDEX: u8 = 9;
pub const READ_INDEX_REPLY: u8 = 10;
pub const PROPOSE: u8 = 11;

impl Message {
    /// Whether this is a reply to RequestVote, PreVote or AppendEntries.
    pub(super) fn is_reply(&self) -> bool {
        matches!(self, Message::RequestVoteReply { .. } | Message::PreVoteReply { .. } | Message::AppendEntriesReply(_))
    }

    pub fn term(&self) -> u64 {
        match self {
            Message::RequestVote(request) | Message::PreVoteRequest(request) => request.term,
            Message::RequestVoteReply { term, .. }
            | Message::PreVoteReply { term, .. }
            | Message::Propose(Propose { term, .. })
            | Message::TimeoutNow { term } => *term,
            Message::AppendEntries(request) => request.term,
            Message::AppendEntriesReply(reply) => reply.term,
            Message::ReadIndex(read) => read.term,
        }
    }
}

impl message::Message for Message {
    const KINDS: &'static [MessageKind] = &[
        MessageKind {
            id: "vote_request",
            fields: &["term", "last_index", "last_term", "force"],
            purposes: &[Election, Candidacy],
        },
        MessageKind { id: "vote", fields: &["term", "granted"], purposes: &[Election, Vote, DurableVote] },
        MessageKind {
            id: "pre_vote_request",
            fields: &["term", "last_index", "last_term"],
            purposes: &[Election, Candidacy],
        },
        MessageKind { id: "pre_vote", fields: &["term", "granted"], purposes: &[Election] },
        MessageKind {
            id: "append",
            fields: &["term", "prev_index", "prev_term", "commit", "entries"],
            purposes: &[Replication],
        },
        MessageKind { id: "heartbeat", fields: &["term", "prev_index", "prev_term", "commit"], purposes: &[Heartbeat] },
        MessageKind {
            id: "append_reply",
            fields: &["term", "success", "index", "hint_term"],
            purposes: &[Heartbeat, Acknowledgment],
        },
        MessageKind { id: "timeout_now", fields: &["term"], purposes: &[Election] },
        MessageKind { id: "snapshot", fields: &["term", "last_index", "last_term"], purposes: &[Replication] },
        MessageKind { id: "read_index", fields: &["term", "request"], purposes: &[] },
        MessageKind { id: "read_index_reply", fields: &["term", "request", "index"], purposes: &[] },
        MessageKind { id: "forward", fields: &["term"], purposes: &[] },
    ];

    fn kind(&self) -> u8 {
        match self {
            Message::RequestVote(_) => REQUEST_VOTE,
            Message::RequestVoteReply { .. } => REQUEST_VOTE_REPLY,
            Message::PreVoteRequest(_) => PRE_VOTE_REQUEST,
            Message::PreVoteReply { .. } => PRE_VOTE_REPLY,
            Message::AppendEntries(request) if request.is_snapshot => INSTALL_SNAPSHOT,
            Message::AppendEntries(request) if request.entries.is_empty() => HEARTBEAT,
            Message::AppendEntries(_) => APPEND_ENTRIES,
            Message::AppendEntriesReply(_) => APPEND_ENTRIES_REPLY,
            Message::TimeoutNow { .. } => TIMEOUT_NOW,
            Message::ReadIndex(ReadIndex { index: None, .. }) => READ_INDEX,
            Message::ReadIndex(_) => READ_INDEX_REPLY,
            Message::Propose(_) => PROPOSE,
        }
    }

    fn shape(&self) -> Shape {
        match self {
            Message::RequestVote(_) | Message::PreVoteRequest(_) => Shape::Request,
            Message::ReadIndex(ReadIndex { index: None, .. }) => Shape::Request,
            Message::Propose(_) => Shape::Write,
            Message::RequestVoteReply { granted, .. } | Message::PreVoteReply { granted, .. } if *granted => {
                Shape::Grant
            }
            Message::RequestVoteReply { .. } | Message::PreVoteReply { .. } => Shape::Reject,
            Message::AppendEntries(request) if request.entries.is_empty() => Shape::Heartbeat,
            Message::AppendEntries(_) => Shape::Entries,
            Message::AppendEntriesReply(_) | Message::ReadIndex(_) => Shape::Reply,
            Message::TimeoutNow { .. } => Shape::Command,
        }
    }

    fn term(&self) -> Option<Term> {
        Some(Term::new(self.term()))
    }

    fn field_values(&self) -> FieldValues {
        match *self {
            Message::RequestVote(b) | Message::PreVoteRequest(b) => {
                [b.term, b.last_index, b.last_term, u64::from(b.force), ABSENT]
            }
            Message::RequestVoteReply { term, granted, .. } | Message::PreVoteReply { term, granted, .. } => {
                [term, u64::from(granted), ABSENT, ABSENT, ABSENT]
            }
            Message::AppendEntries(ref a) if a.is_snapshot => [a.term, a.prev_index, a.prev_term, ABSENT, ABSENT],
            Message::AppendEntries(ref a) => {
                [a.term, a.prev_index, a.prev_term, a.leader_commit, a.entries.len() as u64]
            }
            Message::AppendEntriesReply(r) => [r.term, u64::from(r.success), r.index, r.hint_term, ABSENT],
            Message::TimeoutNow { term } | Message::Propose(Propose { term, .. }) => {
                [term, ABSENT, ABSENT, ABSENT, ABSENT]
            }
            Message::ReadIndex(r) => [r.term, r.request.into(), r.index.unwrap_or(ABSENT), ABSENT, ABSENT],
        }
    }
}
