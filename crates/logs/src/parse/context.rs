//! The interface through which a system's parser reads a line and emits events.

use super::event::{LeaderKind, LogEvent, LogEventKind, StepDownReason};
use super::member_names::{MemberId, MemberNames, NameOrigin};
use super::mixed_files::LeaderHint;
use super::source::LogSource;
use crate::input_problems::LineProblem;
use crate::line_ref::LineRef;
use crate::split::LogLine;
use crate::time::{LogTime, SECOND};

/// Fatal errors tend to repeat, so only one is emitted within this time.
const FATAL_REPEAT_WINDOW: LogTime = 5 * SECOND;

/// A service manager restarts a process within this time.
const QUICK_RESTART: LogTime = 5 * SECOND;

/// A leader logs why it stepped down within this time.
const REASON_DELAY: LogTime = 30 * SECOND;

/// The input to a system's log parser: the current line, and the state and events that the parser updates.
pub struct ParseContext<'a> {
    pub at: LogTime,
    pub line: LogLine<'a>,
    pub line_ref: LineRef,
    pub source_index: usize,
    pub source: &'a mut LogSource,
    pub names: &'a mut MemberNames,
    pub events: &'a mut Vec<LogEvent>,
    /// Whether the line identifies the member that wrote it.
    pub names_writer: bool,
    /// Whether a different member wrote this log line than wrote the previous one.
    pub is_other_writer: bool,
    /// What the line says about leadership, used to find its writer in a file that interleaves several members' lines.
    pub leader_hint: Option<LeaderHint>,
    pub findings: LineFindings,
}

/// What a parser found out about a line, apart from its events and its writer.
#[derive(Default)]
pub struct LineFindings {
    pub group: Option<String>,
    /// Why the line was skipped, if it breaks the rules of its format.
    pub problem: Option<LineProblem>,
}

impl ParseContext<'_> {
    /// Records that the current line belongs to the named group, such as a Sentinel master or a lease.
    pub(crate) fn set_group(&mut self, name: &str) {
        self.findings.group = Some(name.into());
    }

    /// Records that the member that the log calls `id` wrote the current line, and returns its `MemberId`.
    pub(crate) fn set_writer(&mut self, id: &str) -> MemberId {
        let id = self.names.intern(id);
        self.set_writer_id(id);
        id
    }

    pub(crate) fn set_writer_id(&mut self, id: MemberId) {
        self.names_writer = true;
        self.source.unconfirmed_from = None;
        if self.source.writer != id {
            self.source.writer = id;
            self.source.writers.insert(id);
        }
    }

    /// The id of the member that the log calls `name`, created on first use. Also records `name` as the member's
    /// display name.
    pub(crate) fn named_member(&mut self, name: &str) -> MemberId {
        let id = self.names.intern(name);
        self.names.set_name(id, NameOrigin::Stated, name);
        id
    }

    /// Whether the line's writer is in doubt: several members share the log, and this line names none of them.
    pub(crate) fn is_writer_uncertain(&self) -> bool {
        self.source.is_mixed && !self.names_writer
    }

    /// Records that the current line doesn't fit the ones above it, so it may begin another member's excerpt.
    pub(crate) fn doubt_writer(&mut self) {
        if !self.source.has_prefix {
            self.source.unconfirmed_from.get_or_insert(self.source.lines.len() - 1);
        }
    }

    /// Records a setting that stays the same when the writer restarts, such as its port. Other members may share it.
    pub(crate) fn set_fingerprint(&mut self, value: &str) {
        let (hash, index) = (stable_hash(value.bytes()), self.source.lines.len() - 1);
        if let Some((previous, previous_index)) = self.source.fingerprint.replace((hash, index))
            && previous != hash
        {
            self.source.fingerprint_changes.push(previous_index + 1..index + 1);
        }
    }

    /// Whether more than `duration` has passed since the previous line.
    pub(crate) fn follows_pause(&self, duration: LogTime) -> bool {
        matches!(self.source.lines[..], [.., (previous, _), _] if self.at - previous > duration)
    }

    /// Records that `alias` is another name for `member`.
    pub(crate) fn add_alias(&mut self, member: MemberId, alias: &str) {
        let alias = self.names.intern(alias);
        self.names.merge(member, alias);
    }

    /// Records that the writer mentions `id` as a peer.
    pub(crate) fn add_peer(&mut self, id: MemberId) {
        self.source.peers.insert(id);
    }

    /// Records a name that the log states for its writer.
    pub(crate) fn set_writer_name(&mut self, name: &str) {
        if !self.is_writer_uncertain() {
            self.source.is_inconsistent |=
                self.source.writers.is_empty() && self.names.has_other_name(self.source.writer, name);
            self.names.set_name(self.source.writer, NameOrigin::Stated, name);
            // A line that also gives the writer's ID overrides one that may be from the previous log in a concatenation.
            if self.names_writer && self.names.has_other_name(self.source.owner, name) {
                self.names.rename(self.source.owner, name);
            }
        }
    }

    /// Records an event of this kind for the member that wrote the current log line.
    pub(crate) fn emit(&mut self, kind: LogEventKind) {
        self.emit_for(self.source.writer, kind);
    }

    pub(crate) fn emit_for(&mut self, member: MemberId, kind: LogEventKind) {
        let is_writer_independent = matches!(
            kind,
            LogEventKind::SawLeader { .. }
                | LogEventKind::LostLeader { .. }
                | LogEventKind::LeaderChanged { .. }
                | LogEventKind::LostPeer { .. }
                | LogEventKind::Handover { .. }
                | LogEventKind::StoreFailed
                | LogEventKind::Joined { .. }
                | LogEventKind::Left
                | LogEventKind::KnowsPeer { .. }
                | LogEventKind::InTerm { .. }
        );
        if self.is_writer_uncertain() && member == self.source.writer && !is_writer_independent {
            if matches!(kind, LogEventKind::BecameLeader { .. } | LogEventKind::SteppedDown(_)) {
                self.source.record_skipped_change(self.at, self.line_ref);
            }
            return;
        }
        match kind {
            LogEventKind::Started
                if self.source.has_role
                    && !self.names_writer
                    && self.source.pid.is_none()
                    && !self.has_just_stepped_down() =>
            {
                self.source.unconfirmed_from.get_or_insert(self.source.lines.len() - 1);
            }
            LogEventKind::BecameFollower { .. } => self.source.unconfirmed_from = None,
            _ => {}
        }
        if kind == LogEventKind::Started {
            (self.source.has_start, self.source.is_caught_up) = (true, false);
            self.source.started_pid = self.line.pid().map(|(pid, _)| pid);
        }
        match kind {
            LogEventKind::BecameLeader { .. } => {
                self.source.elected_at = Some(self.at);
                (self.source.is_leader, self.source.has_role, self.source.store_failed) = (true, true, false)
            }
            LogEventKind::Started
            | LogEventKind::BecameFollower { .. }
            | LogEventKind::SteppedDown(_)
            | LogEventKind::NotLeading
            | LogEventKind::BecameCandidate { .. } => {
                (self.source.is_leader, self.source.has_role) = (false, true);
            }
            LogEventKind::SawLeader { leader, .. } if leader != member => self.source.has_role = true,
            LogEventKind::Voted { candidate, .. } if member == self.source.writer && candidate != member => {
                self.source.has_role = true;
            }
            LogEventKind::ActedAsLeader => self.source.store_failed = false,
            LogEventKind::StoreFailed => self.source.store_failed = true,
            _ => {}
        }
        self.events.push(LogEvent { at: self.at, source: self.source_index, line: self.line_ref, member, kind });
    }

    /// Whether a startup on this line is more likely the former leader's restart than the top of another log.
    fn has_just_stepped_down(&self) -> bool {
        let has_led = self.source.elected_at.is_some() && !self.source.is_leader;
        self.follows_pause(SECOND / 10)
            && (self.emitted_within(QUICK_RESTART, |kind| matches!(kind, LogEventKind::SteppedDown(_)))
                || has_led
                    && self.emitted_within(QUICK_RESTART, |kind| matches!(kind, LogEventKind::BecameFollower { .. })))
    }

    /// Emits `BecameLeader` for a writer that won an election.
    pub(crate) fn emit_elected(&mut self, term: Option<u64>) {
        self.emit(LogEventKind::BecameLeader { term, leader_kind: LeaderKind::Elected, replaces: None });
    }

    /// Emits `BecameFollower`. If this is the first sign of the writer's role, a later line may show that it had led.
    pub(crate) fn emit_follower(&mut self, leader: Option<MemberId>, term: Option<u64>) {
        self.source.first_follower_at = (!self.source.has_role).then_some(self.at);
        self.emit(LogEventKind::BecameFollower { leader, term });
    }

    /// Records that the writer led until it became a follower, if that was under a second ago and its role was unknown
    /// before. Call it for lines that only a former leader writes. Returns how long ago the writer last led.
    pub(crate) fn backdate_leadership(&mut self) -> Option<LogTime> {
        let follower_at =
            self.source.first_follower_at.take().filter(|at| (-SECOND / 100..=SECOND).contains(&(self.at - at)))?;
        let age = (!self.is_writer_uncertain()).then_some(self.at - follower_at + 1)?;
        self.emit_earlier(age, LogEventKind::ActedAsLeader);
        Some(age)
    }

    /// Fills in the reason for the writer's latest event, if that is a step-down without one.
    pub(crate) fn explain_step_down(&mut self, reason: StepDownReason) {
        let recent = self.events.iter_mut().rev().take_while(|event| self.at - event.at < REASON_DELAY);
        let mut own = recent.filter(|event| event.source == self.source_index);
        if let Some(event) = own.find(|event| !matches!(event.kind, LogEventKind::Symptom(_)))
            && event.kind == LogEventKind::SteppedDown(StepDownReason::Unknown)
        {
            event.kind = LogEventKind::SteppedDown(reason);
        }
    }

    /// Records that the member that the log calls `id` is a peer of the writer.
    pub(crate) fn emit_peer(&mut self, id: &str) {
        let peer = self.names.intern(id);
        self.emit_peer_id(peer);
    }

    /// Emits `KnowsPeer` the first time that this log mentions `peer`.
    pub(crate) fn emit_peer_id(&mut self, peer: MemberId) {
        if self.source.peers.insert(peer) {
            self.emit(LogEventKind::KnowsPeer { peer });
        }
    }

    /// The term of the election that the writer has just won, if it logged that term less than `timeout` ago. After
    /// that long, the lines about a later election may be missing.
    pub(crate) fn winning_term(&self, timeout: LogTime) -> Option<u64> {
        let age = if self.has_precise_time() { timeout } else { timeout + SECOND };
        let names_term = |kind| matches!(kind, LogEventKind::BecameCandidate { .. } | LogEventKind::InTerm { .. });
        self.source.term.filter(|_| self.source.is_leader_only || self.emitted_within(age, names_term))
    }

    /// Whether this log produced an event that matches `predicate` less than `age` before the current line.
    pub(crate) fn emitted_within(&self, age: LogTime, predicate: fn(LogEventKind) -> bool) -> bool {
        let recent = self.events.iter().rev().take_while(|event| self.at - event.at < age);
        // If this line is out of order, the lines above it may have been written long after it.
        let own = recent.filter(|event| event.source == self.source_index);
        own.take_while(|event| event.at < self.at + SECOND / 10).any(|event| predicate(event.kind))
    }

    /// Emits an event that happened `age` before the line.
    pub(crate) fn emit_earlier(&mut self, age: LogTime, kind: LogEventKind) {
        if kind == LogEventKind::ActedAsLeader && self.is_writer_uncertain() {
            return;
        }
        let member = self.source.writer;
        self.events.push(LogEvent {
            at: self.at.saturating_sub(age),
            source: self.source_index,
            line: self.line_ref,
            member,
            kind,
        });
    }

    /// Records an `ActedAsLeader` event for the member that wrote the current line, unless that member is known not to
    /// lead. A former leader may still log leader-only lines for a moment.
    pub(crate) fn emit_leader_activity(&mut self) {
        if self.source.is_leader || !self.source.has_role {
            (self.source.is_leader, self.source.has_role) = (true, true);
            self.emit(LogEventKind::ActedAsLeader);
        }
    }

    /// Records a `FatalError` event for the current line's writer, unless it repeats one from the last 5 s.
    pub(crate) fn emit_fatal_error(&mut self, disk_full: bool) {
        let is_repeat = |&(at, was_disk_full): &(LogTime, bool)| {
            self.at < at + FATAL_REPEAT_WINDOW && (was_disk_full || !disk_full)
        };
        if !self.source.last_fatal_error.as_ref().is_some_and(is_repeat) {
            self.source.last_fatal_error = Some((self.at, disk_full));
            self.emit(LogEventKind::FatalError { disk_full });
        }
    }

    /// Whether the timestamp has the subsecond precision needed to compare clocks.
    pub(crate) fn has_precise_time(&self) -> bool {
        self.line.at.is_some_and(|at| at % SECOND != 0)
    }

    /// Records a sent message for clock skew detection. `message` is the fields that the receiver also logs.
    pub(crate) fn emit_sent(&mut self, message: &[&str]) {
        if self.has_precise_time() {
            self.emit(LogEventKind::Sent(message_digest(message)));
        }
    }

    pub(crate) fn emit_received(&mut self, from: &str, message: &[&str]) {
        let from = self.names.intern(from);
        self.emit_received_from(from, message);
    }

    pub(crate) fn emit_received_from(&mut self, from: MemberId, message: &[&str]) {
        if self.has_precise_time() {
            self.emit(LogEventKind::Received { from, message: message_digest(message) });
        }
    }
}

fn message_digest(parts: &[&str]) -> u64 {
    stable_hash(parts.iter().flat_map(|part| part.bytes().chain([0])))
}

/// The 64-bit FNV-1a hash.
pub fn stable_hash(bytes: impl Iterator<Item = u8>) -> u64 {
    bytes.fold(0xcbf2_9ce4_8422_2325, |hash, byte| (hash ^ u64::from(byte)).wrapping_mul(0x0100_0000_01b3))
}
