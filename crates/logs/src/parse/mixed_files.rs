//! Attributes lines to members when several write to one file without a distinguishing prefix.

use super::member_names::{MemberId, MemberNames};
use crate::time::LogTime;
use std::collections::{BTreeMap, BTreeSet};
use std::num::NonZeroU32;

/// The clues in a log line about which member wrote it, for files that interleave several members' lines.
pub struct WriterHints {
    /// The index of the `LogSource` (one process's log) that the first parsing pass assigned the line to.
    pub source: u32,
    pub at: LogTime,
    /// The PID that the line starts with, and whether it belongs to a helper process.
    pub pid: Option<NonZeroU32>,
    pub is_helper: bool,
    /// Whether the line is marked as a Redis sentinel's.
    pub is_sentinel: bool,
    /// The source's writer after this line, and whether the line names it. An `Option` would take 8 more bytes per line.
    pub writer: MemberId,
    pub names_writer: bool,
    pub leader_hint: Option<LeaderHint>,
}

impl WriterHints {
    pub fn named_writer(&self) -> Option<MemberId> {
        self.names_writer.then_some(self.writer)
    }
}

/// What a log line says about leadership. Anonymous lines that only a leader writes are attributed to the latest
/// election winner.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum LeaderHint {
    WonElection,
    BecameLeader,
    Serving,
    SteppedDown,
    /// The log line shows a follower timing out on its leader, which may still consider itself the leader.
    LeaderTimedOut,
    /// The log line shows a follower timing out without knowing of any leader.
    NoLeader,
    /// Only a candidate logs the line.
    Campaigning,
}

/// Which member wrote a line, in a log that may interleave several members' lines.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum Attribution {
    /// The line belongs to the only member that writes to this log.
    Sole,
    Process(u32),
    /// The line belongs to the member that the log last named as its writer. Holds that member's unique number.
    Member(u32),
    /// The line names no writer, but only a leader logs it, so it is attributed to the winner of the latest election in
    /// the log. Holds a counter that numbers those winners from 1.
    CurrentLeader(u32),
    /// The line's writer is unknown: several members share the log, and no line has named its writer yet.
    Unknown,
}

/// Determines the writer of each line. `mixed` holds the indices of the logs known to have several writers. Returns
/// `None` if no log has several.
pub fn attribute_lines(
    hints: &[Option<WriterHints>],
    mut mixed: BTreeSet<u32>,
    names: &MemberNames,
) -> Option<Vec<Attribution>> {
    let processes = process_spans(hints);
    let multi_process = sources_with_concurrent_processes(&processes);
    let mut members: BTreeMap<u32, BTreeSet<MemberId>> = BTreeMap::new();
    for hints in hints.iter().flatten() {
        members.entry(hints.source).or_default().extend(hints.named_writer().map(|id| names.resolve(id)));
    }
    mixed.extend(members.iter().filter(|(_, members)| members.len() > 1).map(|(source, _)| source));
    if multi_process.is_empty() && mixed.is_empty() {
        return None;
    }
    let numbers: BTreeMap<MemberId, u32> = members.values().flatten().copied().zip(1..).collect();
    let mut last: BTreeMap<u32, Attribution> = BTreeMap::new();
    let mut leaders = LeaderTracker::default();
    let attribute = |hints: &Option<WriterHints>| {
        let Some(hints) = hints else { return Attribution::Sole };
        let is_mixed = multi_process.contains(&hints.source) || mixed.contains(&hints.source);
        let last = last.entry(hints.source).or_insert(if is_mixed { Attribution::Unknown } else { Attribution::Sole });
        if multi_process.contains(&hints.source) {
            let main_process = hints.pid.filter(|pid| processes.contains_key(&(hints.source, pid.get())));
            // A helper process may be any member's, or the start of a process whose other lines are missing.
            if main_process.is_none() && hints.is_helper {
                return Attribution::Unknown;
            }
            *last = main_process.map_or(*last, |pid| Attribution::Process(pid.get()));
        } else if mixed.contains(&hints.source) {
            if let Some(leader) = leaders.attribute(hints) {
                return leader;
            }
            *last = hints.named_writer().map_or(*last, |id| Attribution::Member(numbers[&names.resolve(id)]));
        }
        *last
    };
    Some(hints.iter().map(attribute).collect())
}

/// Lines are no longer attributed to leaders after this many elections, because each one costs time and adds little.
const MAX_LEADERS: u32 = 300;

/// Tracks the current leader in each log that has several writers, to attribute leader-only lines to it.
#[derive(Default)]
struct LeaderTracker {
    last: BTreeMap<u32, CurrentLeader>,
    /// The indices of the logs in which no member considers itself the leader.
    vacant: BTreeSet<u32>,
    count: u32,
}

#[derive(Clone, Copy, Default)]
struct CurrentLeader {
    number: u32,
    name: Option<MemberId>,
    has_other_role: bool,
    is_established: bool,
    /// Whether an earlier leader may still be active, so that the next step-down line could be its own.
    has_rival: bool,
}

impl LeaderTracker {
    fn attribute(&mut self, hints: &WriterHints) -> Option<Attribution> {
        // A leader names itself again only as it enters another state.
        if let Some(leader) = self.last.get_mut(&hints.source).filter(|_| hints.names_writer) {
            leader.has_other_role |= leader.name == hints.named_writer() && hints.leader_hint.is_none();
        }
        let leader_hint =
            hints.leader_hint.filter(|&hint| hint != LeaderHint::Campaigning && self.count < MAX_LEADERS)?;
        if leader_hint == LeaderHint::LeaderTimedOut {
            self.vacant.remove(&hints.source);
            return None;
        }
        if leader_hint == LeaderHint::NoLeader {
            if !self.last.contains_key(&hints.source) {
                self.vacant.insert(hints.source);
            }
            return None;
        }
        let last = self.last.get(&hints.source).copied();
        if leader_hint == LeaderHint::WonElection
            || leader_hint == LeaderHint::BecameLeader && last.is_none_or(|last| last.is_established)
        {
            self.count += 1;
            let has_rival = !self.vacant.remove(&hints.source);
            self.last.insert(hints.source, CurrentLeader { number: self.count, has_rival, ..CurrentLeader::default() });
        }
        let leader = self.last.get_mut(&hints.source)?;
        if leader.has_other_role && leader_hint == LeaderHint::Serving {
            return None;
        }
        leader.name = leader.name.or(hints.named_writer());
        leader.is_established |= leader_hint != LeaderHint::WonElection;
        let number = leader.number;
        if leader_hint == LeaderHint::SteppedDown {
            if std::mem::take(&mut leader.has_rival) {
                return None;
            }
            self.last.remove(&hints.source);
        }
        Some(Attribution::CurrentLeader(number))
    }
}

/// The times of the first and last line of each process, keyed by (log index, PID). Excludes helper processes.
fn process_spans(hints: &[Option<WriterHints>]) -> BTreeMap<(u32, u32), (LogTime, LogTime)> {
    let mut spans = BTreeMap::new();
    for hints in hints.iter().flatten() {
        if let Some(pid) = hints.pid.filter(|_| !hints.is_helper).map(NonZeroU32::get) {
            let span: &mut (LogTime, LogTime) = spans.entry((hints.source, pid)).or_insert((hints.at, hints.at));
            *span = (span.0.min(hints.at), span.1.max(hints.at));
        }
    }
    spans
}

/// The indices of the logs in which two processes overlap in time, which rules out a restart.
fn sources_with_concurrent_processes(processes: &BTreeMap<(u32, u32), (LogTime, LogTime)>) -> BTreeSet<u32> {
    let mut spans: Vec<_> = processes.iter().map(|(&(source, _), &(from, until))| (source, from, until)).collect();
    spans.sort_unstable();
    let mut latest: BTreeMap<u32, LogTime> = BTreeMap::new();
    let mut concurrent = BTreeSet::new();
    for (source, from, until) in spans {
        let latest = latest.entry(source).or_insert(from);
        if from < *latest {
            concurrent.insert(source);
        }
        *latest = until.max(*latest);
    }
    concurrent
}
