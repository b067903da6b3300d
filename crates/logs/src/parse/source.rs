//! The log of one process.

use super::event::LogEventKind;
use super::member_names::{MemberId, MemberNames};
use super::symptoms::SymptomState;
use super::systems::lease_names::Leases;
use crate::line_ref::LineRef;
use crate::time::LogTime;
use std::collections::{BTreeMap, BTreeSet};
use std::ops::{Range, RangeInclusive};

/// A report cites only a few lines, so there is no need to keep more.
const MAX_SKIPPED_CHANGES: usize = 100;

/// A place in the input, as (index among all events, index among the source's lines).
pub type Position = (usize, usize);

/// The log of one process, and the parser state carried between its lines.
#[derive(Default)]
pub struct LogSource {
    /// A placeholder id for the member that wrote this log, used until that member is identified.
    pub owner: MemberId,
    /// The member that wrote the most recently parsed line of this log.
    pub writer: MemberId,
    pub writers: BTreeSet<MemberId>,
    /// The index of the input file that contains this process's log.
    pub file: usize,
    /// The name of the file, pod or container.
    pub label: String,
    /// The (host, program) that wrote this log, if several processes write to one file.
    pub process: Option<(String, String)>,
    /// Whether each line has a prefix that names its host or container.
    pub has_prefix: bool,
    pub port: Option<String>,
    /// The process's own network address, from which it responds to peers, if the log reveals it. It helps identify the
    /// member that wrote the log.
    pub address: Option<String>,
    /// Several members share this source, so a line that does not name its writer may be another member's.
    pub is_mixed: bool,
    /// Whether this source holds the lines with an unknown writer in a file that several members share: those before
    /// the first line that names its writer.
    pub is_unattributed: bool,
    /// The first few lines about a change of leadership that were skipped because their writer is unknown.
    pub skipped_changes: Vec<(LogTime, LineRef)>,
    /// Whether this source is one of several logs in a concatenation. It may itself hide the start of another one.
    pub is_part: bool,
    /// This source holds only the leader-specific lines of one election winner, taken from a file that several members
    /// share.
    pub is_leader_only: bool,
    /// The members that this source mentions as peers.
    pub peers: BTreeSet<MemberId>,
    /// Whether the lines contradict each other, so that no single member could have written them all.
    pub is_inconsistent: bool,
    /// The state that the process entered last, as the log names it.
    pub state: &'static str,
    /// The time and writer of each line, in file order.
    pub lines: Vec<(LogTime, MemberId)>,
    /// Where each of `lines` is in the input.
    pub line_refs: Vec<LineRef>,
    /// The positions in this log at which the timestamp jumps backward by more than a second.
    pub backward_jumps: Vec<Position>,
    /// The positions in this log at which more than a second passed between two lines.
    pub silences: Vec<Position>,
    /// The PID in the latest line. The `process_starts` field has the time and writer of each PID change.
    pub pid: Option<u32>,
    /// The time of the first line with a PID.
    pub first_pid_at: Option<LogTime>,
    pub process_starts: Vec<(LogTime, MemberId)>,
    pub term: Option<u64>,
    /// The term of an etcd candidate's last log entry.
    pub last_log_term: Option<u64>,
    pub is_leader: bool,
    pub elected_at: Option<LogTime>,
    /// Whether the lines so far have shown if the member is the leader or not.
    pub has_role: bool,
    /// Whether an etcd member has lost its leader or heard of a higher term.
    pub has_seen_election: bool,
    /// The log includes a process start.
    pub has_start: bool,
    /// The PID in the latest line about a startup.
    pub started_pid: Option<u32>,
    /// The index in `lines` at which another log may begin, unless a later line names the same writer.
    pub unconfirmed_from: Option<usize>,
    /// The hash from the latest `ParseContext::set_fingerprint`, and the index of that line in `lines`.
    pub fingerprint: Option<(u64, usize)>,
    /// The ranges of `lines` within which the fingerprint changes, so that another member's log begins there.
    pub fingerprint_changes: Vec<Range<usize>>,
    /// ZooKeeper's `tickTime`, from a line that doesn't give the whole timeout.
    pub tick_time: Option<LogTime>,
    /// A ZooKeeper follower's latest read timeout, while its length is unknown.
    pub read_timeout: Option<(LogTime, LineRef)>,
    pub store_failed: bool,
    /// The time of the last fatal error, and whether the disk was full.
    pub last_fatal_error: Option<(LogTime, bool)>,
    /// Whether a Redis Cluster node loaded an existing cluster configuration at startup instead of starting fresh.
    pub is_configured: bool,
    /// When Patroni last loaded its configuration, as it does at startup, or etcd last switched to another one.
    pub configured_at: Option<LogTime>,
    pub leader: Option<MemberId>,
    /// A peer remembered for a later line that does not name it, usually the last candidate to request a vote.
    pub pending_peer: Option<MemberId>,
    /// When a NATS server logged its leader's node ID, and that ID. The next line gives the leader's name.
    pub leader_id: Option<(LogTime, MemberId)>,
    /// A ZooKeeper server's latest vote, as (round, epoch, zxid, candidate). It adopts any vote that is greater.
    pub own_vote: Option<[Option<u64>; 4]>,
    /// The latest notification from a ZooKeeper server in the LEADING state, in the same form.
    pub leading_vote: [Option<u64>; 4],
    /// When a ZooKeeper server last received a vote for the server that it supports.
    pub vote_seen_at: Option<LogTime>,
    /// The replication offset from which a Redis replica asked to resync, kept to match the master's reply.
    pub resync_offset: String,
    /// When a Redis replica lost a master that no line has named yet.
    pub master_lost_at: Option<LogTime>,
    pub has_followers: bool,
    /// Whether a Redis sentinel wrote this log, as opposed to a server that could be a master.
    pub is_sentinel: bool,
    pub symptoms: SymptomState,
    pub leases: Leases,
    /// Whether a line has shown that this hashicorp/raft server asks for pre-votes before each election.
    pub uses_pre_vote: bool,
    /// When a hashicorp/raft server last timed out waiting for a heartbeat.
    pub heartbeat_timeout_at: Option<LogTime>,
    /// When a hashicorp/raft server last entered the candidate state.
    pub candidate_at: Option<LogTime>,
    /// The servers in the latest hashicorp/raft configuration.
    pub servers: Vec<MemberId>,
    /// The numeric ids of the current voters.
    pub voters: BTreeSet<u64>,
    /// Whether the member has finished starting up. Until then, etcd replays past membership changes into its log, and
    /// the parser must not report them as new.
    pub is_caught_up: bool,
    /// The periods that turned out to be such a replay only afterward, because the startup line is missing.
    pub replays: Vec<RangeInclusive<LogTime>>,
    /// Whether the log marks process starts explicitly (Vault), so that a Raft restart does not count as one.
    pub logs_starts: bool,
    /// Whether an active Vault node has been asked to step down, and has yet to release its lock.
    pub is_handing_over: bool,
    /// When Consul, Nomad or Vault last logged that it had acquired leadership.
    pub acquired_at: Option<LogTime>,
    /// The index and original kind of each event about a Patroni promotion that was withdrawn at `retracted_at`.
    pub retracted: Vec<(usize, LogEventKind)>,
    pub retracted_at: LogTime,
    /// When the member became a follower, if its role was unknown before. A later line may show that it had led.
    pub first_follower_at: Option<LogTime>,
    /// The time and term of an election win whose line names no writer, in a source that several members share.
    pub anonymous_win: Option<(LogTime, Option<u64>)>,
    /// The election timeout or lease duration, if the log states it.
    pub timeout: Option<LogTime>,
    /// The default timeout of the product that embeds the Raft library, if it differs from the library's.
    pub product_timeout: Option<LogTime>,
    /// Set when the member times out or loses its leader, so that a later line can tell a failover from a handover.
    pub timed_out: bool,
    /// When a connection closed or a database stopped, kept until a later line shows what that meant.
    pub disconnected_at: Option<LogTime>,
    /// When the latest connection to a peer was opened.
    pub connected_at: Option<LogTime>,
    /// The peer at the other end of each network connection, keyed by the connection id in the log.
    pub connections: BTreeMap<String, MemberId>,
    /// For each peer that this member considers failed: since when, and when it was last mentioned (by Sentinel as a
    /// replica, or by NATS in an attempt to reconnect).
    pub lost_peers: BTreeMap<MemberId, (LogTime, Option<LogTime>)>,
}

impl LogSource {
    pub fn new(owner: MemberId, file: usize, label: &str) -> LogSource {
        LogSource { owner, writer: owner, file, label: label.into(), is_caught_up: true, ..LogSource::default() }
    }

    pub(crate) fn record_skipped_change(&mut self, at: LogTime, line: LineRef) {
        if self.skipped_changes.len() < MAX_SKIPPED_CHANGES {
            self.skipped_changes.push((at, line));
        }
    }

    pub(crate) fn first_time(&self) -> Option<LogTime> {
        self.lines.first().map(|&(at, _)| at)
    }

    pub(crate) fn last_time(&self) -> Option<LogTime> {
        self.lines.last().map(|&(at, _)| at)
    }

    pub(crate) fn time_span(&self) -> Option<(LogTime, LogTime)> {
        self.first_time().zip(self.last_time())
    }

    /// Whether this source was separated from other members' lines by something other than a prefix that names its host.
    pub(crate) fn shares_file(&self) -> bool {
        self.is_part || self.is_mixed || self.process.as_ref().is_some_and(|(host, _)| host.is_empty())
    }

    /// Whether other members' lines may be interleaved with this source's.
    pub(crate) fn is_interleaved(&self) -> bool {
        self.is_mixed || self.is_leader_only
    }

    /// Whether several members wrote this log: its lines are inconsistent, a writer also appears as a peer, or no
    /// server is left to be the writer because all of them do.
    pub(crate) fn has_several_writers(&self, names: &MemberNames) -> bool {
        let peers: BTreeSet<MemberId> = self.peers.iter().map(|&id| names.resolve(id)).collect();
        let is_peer = |&id: &MemberId| peers.contains(&names.resolve(id));
        self.is_inconsistent
            || self.writers.iter().any(is_peer)
            || self.writers.is_empty() && self.servers.len() > 2 && self.servers.iter().all(is_peer)
    }
}
