//! The registry of supported systems, and the state that their parsers work with.

use super::event::{LogEvent, LogEventKind};
use crate::replay::to_scenario::SimulationProfile;
use crate::split::member_names::{MemberId, MemberNames, NameOrigin};
use crate::split::mixed_files::LeaderHint;
use crate::split::prefixes::LogLine;
use crate::split::timestamp::{LogTime, SECOND};
use std::collections::{BTreeMap, BTreeSet};

/// A system whose logs can be parsed.
pub struct System {
    pub id: &'static str,
    /// How strongly a line indicates this system. 0 means no match.
    pub score: fn(&LogLine) -> u32,
    pub parse: fn(&mut ParseContext),
    /// The text that precedes the version number in startup lines.
    pub version_prefixes: &'static [&'static str],
    /// Each shard has its own leader.
    pub is_sharded: bool,
    /// Some members only elect the leader and never lead themselves.
    pub has_sentinels: bool,
    /// A leader needs a majority of all members.
    pub uses_quorum: bool,
    /// Each leader has a higher term than the previous one.
    pub uses_terms: bool,
    /// The holder of a lock or lease is the leader.
    pub uses_lock: bool,
    /// Nothing needs to be inferred, because every tenure ends with an explicit event.
    pub is_complete: bool,
    /// How to simulate the system, if any algorithm fits.
    pub simulation: Option<SimulationProfile>,
}

/// Fatal errors tend to repeat, so only one is emitted within this time.
const FATAL_REPEAT_WINDOW: LogTime = 5 * SECOND;

/// All supported systems. The earlier one wins a tie in detection.
pub const SYSTEMS: &[System] = &[
    super::systems::etcd::SYSTEM,
    super::systems::zookeeper::SYSTEM,
    super::systems::hashicorp_raft::SYSTEM,
    super::systems::redis_sentinel::SYSTEM,
    super::systems::redis_cluster::SYSTEM,
    super::systems::nats_jetstream::SYSTEM,
    super::systems::patroni::SYSTEM,
    super::systems::kubernetes_lease::SYSTEM,
    super::systems::etcd_raft_trace::SYSTEM,
    super::systems::conclave::SYSTEM,
];

/// The log of one process, and the parser state carried between its lines.
pub struct LogSource {
    /// A placeholder id for the writer until it is identified.
    pub owner: MemberId,
    /// The writer of the latest line.
    pub writer: MemberId,
    pub writers: BTreeSet<MemberId>,
    /// The index of the file that contains this source.
    pub file: usize,
    /// The name of the file, pod or container.
    pub label: String,
    /// The host and program, if several write to one file.
    pub process: Option<(String, String)>,
    pub port: Option<String>,
    /// The address from which the process responds to peers.
    pub address: Option<String>,
    /// Several members share this source, so a line that does not name its writer may be another member's.
    pub is_mixed: bool,
    /// Holds the lines of a mixed file before the first one that names its writer.
    pub is_unattributed: bool,
    /// Holds only the leader-only lines of one election's winner in a mixed file.
    pub is_leader_only: bool,
    /// The members that this source mentions as peers.
    pub peers: BTreeSet<MemberId>,
    /// No single member could have written all of the lines.
    pub is_inconsistent: bool,
    /// The state that the process entered last, in the log's own words.
    pub state: &'static str,
    /// The time and writer of each line, in file order.
    pub lines: Vec<(LogTime, MemberId)>,
    /// Where timestamps jump backward, as (event index, line index).
    pub backward_jumps: Vec<(usize, usize)>,
    /// Gaps of more than a second, as (event index, line index).
    pub silences: Vec<(usize, usize)>,
    /// The PID of the latest line. `process_starts` has the time and writer of each PID change.
    pub pid: Option<u32>,
    pub process_starts: Vec<(LogTime, MemberId)>,
    pub term: Option<u64>,
    pub is_leader: bool,
    /// The member's role is known.
    pub has_role: bool,
    /// The log includes a process start.
    pub has_start: bool,
    pub store_failed: bool,
    /// The time of the last fatal error, and whether the disk was full.
    pub last_fatal_error: Option<(LogTime, bool)>,
    /// The node loaded a cluster configuration from an earlier run.
    pub is_configured: bool,
    pub leader: Option<MemberId>,
    /// A peer that a later line refers to, usually the last one to request a vote.
    pub pending_peer: Option<MemberId>,
    /// The replication offset of the pending partial resync.
    pub resync_offset: String,
    pub has_followers: bool,
    /// The numeric ids of the current voters.
    pub voters: BTreeSet<u64>,
    /// Startup is complete, so the member is no longer replaying its history.
    pub is_caught_up: bool,
    /// Every process start has its own line in the log.
    pub logs_starts: bool,
    /// When the member became a follower, if its role was unknown until then.
    pub first_follower_at: Option<LogTime>,
    /// The election timeout or lease duration, if the log states it.
    pub timeout: Option<LogTime>,
    /// A timeout rather than a handover triggered the election, or the member just lost its leader.
    pub timed_out: bool,
    /// When a connection closed whose peer has not been named yet.
    pub disconnected_at: Option<LogTime>,
    /// Maps connection ids to peers.
    pub connections: BTreeMap<String, MemberId>,
    /// When each peer was given up on and, for a former leader, when it was rediscovered as a follower.
    pub lost_peers: BTreeMap<MemberId, (LogTime, Option<LogTime>)>,
}

impl LogSource {
    pub fn new(owner: MemberId, file: usize, label: &str) -> LogSource {
        LogSource {
            owner,
            file,
            process: None,
            writer: owner,
            writers: BTreeSet::new(),
            label: label.into(),
            port: None,
            address: None,
            is_mixed: false,
            is_unattributed: false,
            is_leader_only: false,
            peers: BTreeSet::new(),
            is_inconsistent: false,
            state: "",
            lines: Vec::new(),
            backward_jumps: Vec::new(),
            silences: Vec::new(),
            pid: None,
            process_starts: Vec::new(),
            term: None,
            is_leader: false,
            has_role: false,
            has_start: false,
            store_failed: false,
            last_fatal_error: None,
            is_configured: false,
            leader: None,
            pending_peer: None,
            resync_offset: String::new(),
            has_followers: false,
            voters: BTreeSet::new(),
            is_caught_up: true,
            logs_starts: false,
            first_follower_at: None,
            timeout: None,
            timed_out: false,
            disconnected_at: None,
            connections: BTreeMap::new(),
            lost_peers: BTreeMap::new(),
        }
    }
}

impl LogSource {
    /// Whether other members' lines may be interleaved with this source's.
    pub fn is_interleaved(&self) -> bool {
        self.is_mixed || self.is_leader_only
    }

    /// True if the lines are inconsistent or name a writer as its own peer.
    pub fn has_several_writers(&self, names: &MemberNames) -> bool {
        let peers: BTreeSet<MemberId> = self.peers.iter().map(|&id| names.resolve(id)).collect();
        self.is_inconsistent || self.writers.iter().any(|&id| peers.contains(&names.resolve(id)))
    }
}

/// The current line and the state that a system's parser updates.
pub struct ParseContext<'a> {
    pub at: LogTime,
    pub line: LogLine<'a>,
    pub source_index: usize,
    pub source: &'a mut LogSource,
    pub names: &'a mut MemberNames,
    pub events: &'a mut Vec<LogEvent>,
    /// The line names its writer.
    pub names_writer: bool,
    /// The line's writer differs from the previous line's.
    pub is_other_writer: bool,
    /// What the line says about leadership, for attributing lines in mixed files.
    pub leader_hint: Option<LeaderHint>,
}

impl ParseContext<'_> {
    /// Records that the member with this id wrote the line.
    pub fn set_writer(&mut self, id: &str) -> MemberId {
        let id = self.names.intern(id);
        self.set_writer_id(id);
        id
    }

    pub fn set_writer_id(&mut self, id: MemberId) {
        self.names_writer = true;
        if self.source.writer != id {
            self.source.writer = id;
            self.source.writers.insert(id);
        }
    }

    /// The id of the member with this human-readable name.
    pub fn named_member(&mut self, name: &str) -> MemberId {
        let id = self.names.intern(name);
        self.names.set_name(id, NameOrigin::Stated, name);
        id
    }

    /// Whether the line may come from a member other than the one named last.
    fn is_writer_uncertain(&self) -> bool {
        self.source.is_mixed && !self.names_writer
    }

    /// Records that the writer mentions `id` as a peer.
    pub fn add_peer(&mut self, id: MemberId) {
        self.source.peers.insert(id);
    }

    /// Records a name that the log states for its writer.
    pub fn set_writer_name(&mut self, name: &str) {
        if !self.is_writer_uncertain() {
            self.names.set_name(self.source.writer, NameOrigin::Stated, name);
        }
    }

    /// Emits an event about the line's writer.
    pub fn emit(&mut self, kind: LogEventKind) {
        self.emit_for(self.source.writer, kind);
    }

    pub fn emit_for(&mut self, member: MemberId, kind: LogEventKind) {
        let is_writer_independent = matches!(
            kind,
            LogEventKind::SawLeader { .. }
                | LogEventKind::LostLeader { .. }
                | LogEventKind::LostPeer { .. }
                | LogEventKind::Handover { .. }
                | LogEventKind::StoreFailed
                | LogEventKind::Joined { .. }
                | LogEventKind::Left
                | LogEventKind::InTerm { .. }
        );
        if self.is_writer_uncertain() && member == self.source.writer && !is_writer_independent {
            return;
        }
        self.source.has_start |= kind == LogEventKind::Started;
        self.source.is_caught_up &= kind != LogEventKind::Started;
        match kind {
            LogEventKind::BecameLeader { .. } => {
                (self.source.is_leader, self.source.has_role, self.source.store_failed) = (true, true, false)
            }
            LogEventKind::Started
            | LogEventKind::BecameFollower { .. }
            | LogEventKind::SteppedDown(_)
            | LogEventKind::BecameCandidate { .. } => {
                (self.source.is_leader, self.source.has_role) = (false, true);
            }
            LogEventKind::SawLeader { leader, .. } if leader != member => self.source.has_role = true,
            LogEventKind::ActedAsLeader => self.source.store_failed = false,
            LogEventKind::StoreFailed => self.source.store_failed = true,
            _ => {}
        }
        self.events.push(LogEvent { at: self.at, source: self.source_index, member, kind });
    }

    /// Emits an event that happened `age` before the line.
    pub fn emit_earlier(&mut self, age: LogTime, kind: LogEventKind) {
        if kind == LogEventKind::ActedAsLeader && self.is_writer_uncertain() {
            return;
        }
        let member = self.source.writer;
        self.events.push(LogEvent { at: self.at.saturating_sub(age), source: self.source_index, member, kind });
    }

    /// Emits `ActedAsLeader` unless the writer is known not to lead. A former leader may log such lines for a moment.
    pub fn emit_leader_activity(&mut self) {
        if self.source.is_leader || !self.source.has_role {
            (self.source.is_leader, self.source.has_role) = (true, true);
            self.emit(LogEventKind::ActedAsLeader);
        }
    }

    /// Emits `FatalError` unless it repeats a recent one.
    pub fn emit_fatal_error(&mut self, disk_full: bool) {
        let is_repeat = |&(at, was_disk_full): &(LogTime, bool)| {
            self.at < at + FATAL_REPEAT_WINDOW && (was_disk_full || !disk_full)
        };
        if !self.source.last_fatal_error.as_ref().is_some_and(is_repeat) {
            self.source.last_fatal_error = Some((self.at, disk_full));
            self.emit(LogEventKind::FatalError { disk_full });
        }
    }

    /// Whether the timestamp has the subsecond precision needed to compare clocks.
    pub fn has_precise_time(&self) -> bool {
        self.line.at.is_some_and(|at| at % SECOND != 0)
    }

    /// Records a sent message for skew detection. `message` must match what the receiver logs.
    pub fn emit_sent(&mut self, message: &[&str]) {
        if self.has_precise_time() {
            self.emit(LogEventKind::Sent(message_digest(message)));
        }
    }

    pub fn emit_received(&mut self, from: &str, message: &[&str]) {
        let from = self.names.intern(from);
        self.emit_received_from(from, message);
    }

    pub fn emit_received_from(&mut self, from: MemberId, message: &[&str]) {
        if self.has_precise_time() {
            self.emit(LogEventKind::Received { from, message: message_digest(message) });
        }
    }
}

/// A stable hash of a message (FNV-1a).
fn message_digest(parts: &[&str]) -> u64 {
    let bytes = parts.iter().flat_map(|part| part.bytes().chain([0]));
    bytes.fold(0xcbf2_9ce4_8422_2325, |hash, byte| (hash ^ u64::from(byte)).wrapping_mul(0x0100_0000_01b3))
}
