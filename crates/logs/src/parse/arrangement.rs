//! Decides, from a first pass over a log, whether its lines must be read in another order or as several logs.

use super::event::LogEventKind;
use super::member_names::MemberId;
use super::mixed_files::{LeaderHint, WriterHints};
use super::parsed_logs::ParsedLogs;
use super::source::LogSource;
use crate::line_ref::LineRef;
use crate::split::{
    FileGroup, MAX_PASTE_LINES, OrderClue, RoleClue, attributable_lines, find_log_starts, find_paragraph_logs,
    is_shuffled, split_at_new_processes, time_order,
};
use std::collections::BTreeMap;
use std::num::NonZeroU32;

/// In a log of up to this many lines, even a small step back in time may be the start of another member's excerpt.
const MAX_EXCERPT_LINES: usize = 200;

/// The order in which to read a log, one process after the other.
pub struct Arrangement {
    /// The indices of all lines.
    pub order: Vec<u32>,
    stretches: Vec<Stretch>,
}

/// The lines in `Arrangement::order` that came from one process's log.
pub struct Stretch {
    /// The position of the first line in the order.
    pub start: usize,
    pub label: String,
    /// The number of the log in a concatenation, starting at 1.
    pub part: Option<usize>,
    /// Whether the lines may belong to either of two logs.
    pub is_unattributed: bool,
    /// Whether empty lines delimit the log, which makes it as reliable as a separate file.
    pub is_paste: bool,
}

impl Arrangement {
    pub fn stretch_at(&self, position: usize) -> &Stretch {
        &self.stretches[self.stretches.partition_point(|stretch| stretch.start <= position).saturating_sub(1)]
    }
}

/// The arrangement for `log`, or `None` if it can be read as it was written. `hints` has an entry for each line,
/// `blank_lines` lists the empty ones, and the log's sources and events are those in `parsed` from `first_source` and
/// `first_event` on. `is_sole` means that the input has no other log.
pub fn arrange(
    log: &FileGroup,
    hints: &[Option<WriterHints>],
    blank_lines: &[u32],
    parsed: &ParsedLogs,
    first_source: usize,
    first_event: usize,
    is_sole: bool,
) -> Option<Arrangement> {
    let sources = &parsed.sources[first_source..];
    // A startup or a change of role that lacks the usual line that names its writer may be from the next log.
    let doubtful_from = |source: &LogSource| {
        source.unconfirmed_from.filter(|_| parsed.system.names_writer_at_startup && is_sole && sources.len() == 1)
    };
    let may_be_paste = hints.len() <= MAX_PASTE_LINES && !blank_lines.is_empty() && !parsed.system.is_complete;
    let has_paragraphs =
        |source: &LogSource| may_be_paste && (source.writers.len() > 1 || is_sole && !source.has_prefix);
    let is_suspect = |source| may_need_arranging(source) || has_paragraphs(source) || doubtful_from(source).is_some();
    if !sources.iter().any(is_suspect) {
        return None;
    }
    // A prefix names the writer of every line.
    let has_prefix = |source: &LogSource| source.process.is_some() || source.label != log.label;
    // Log collectors often export the newest line first.
    let is_reversed = is_newest_first(sources, sources.iter().all(has_prefix));
    let base = if is_reversed { reverse_records(log) } else { (0..hints.len() as u32).collect() };
    let hints_at = |position: u32| hints[base[position as usize] as usize].as_ref();
    let mut positions = vec![Vec::new(); sources.len()];
    for position in 0..base.len() as u32 {
        if let Some(hints) = hints_at(position) {
            positions[hints.source as usize - first_source].push(position);
        }
    }

    let max_gap = if is_sole { parsed.system.max_join_gap } else { 0 };
    let mut clues = ClueFinder::new(parsed, first_event);
    let mut logs: Vec<(Stretch, Vec<u32>)> = Vec::new();
    let (mut is_changed, mut has_shuffled) = (is_reversed, is_reversed);
    for (source, positions) in sources.iter().zip(positions).filter(|(_, positions)| !positions.is_empty()) {
        let clue_at = |&position: &u32| {
            let line = log.place(base[position as usize] as usize).line_ref;
            hints_at(position).map(|hints| clues.clue(hints, line)).unwrap_or_default()
        };
        let mut lines: Vec<OrderClue> = positions.iter().map(clue_at).collect();
        if has_paragraphs(source) && !is_reversed {
            mark_paragraphs(&mut lines, &positions, blank_lines);
        }
        let is_shuffled = is_shuffled(&lines);
        has_shuffled |= is_shuffled;
        // The events of a trace all use one clock.
        let is_trace = parsed.system.is_complete;
        let pasted_logs = if is_shuffled { None } else { find_paragraph_logs(&lines) };
        let is_paste = pasted_logs.is_some();
        let mut starts = if let Some(starts) = pasted_logs {
            starts
        } else if is_trace {
            vec![0]
        } else {
            find_log_starts(&lines, is_sole, max_gap, parsed.system.has_anonymous_lines)
        };
        if !is_reversed && !is_shuffled && !has_prefix(source) {
            split_at_new_processes(&lines, &source.fingerprint_changes, &mut starts);
        }
        let rarely_names_writer = parsed.system.has_anonymous_lines && !has_prefix(source);
        for (number, &start) in starts.iter().enumerate() {
            let end = starts.get(number + 1).copied().unwrap_or(lines.len());
            // One of several files is one member's log, unless it names another writer.
            let is_whole = is_trace || is_paste || is_shuffled || !is_sole && starts.len() == 1;
            let mut own =
                if is_whole { start..end } else { attributable_lines(&lines, start..end, rarely_names_writer) };
            if let Some(from) = doubtful_from(source).filter(|&index| !is_reversed && !is_paste && index > own.start) {
                own.end = own.end.min(from);
            }
            let ranges = [(start..own.start, true), (own.clone(), false), (own.end..end, true)];
            for (range, is_unattributed) in ranges.into_iter().filter(|(range, _)| !range.is_empty()) {
                let part = &lines[range.clone()];
                let mut order = time_order(part);
                if is_trace {
                    order.sort_by_key(|&index| part[index as usize].at);
                }
                is_changed |= range.start > 0 || !order.is_sorted();
                order.iter_mut().for_each(|index| *index = positions[range.start + *index as usize]);
                let part = (starts.len() > 1).then_some(number + 1);
                logs.push((Stretch { start: 0, label: source.label.clone(), part, is_unattributed, is_paste }, order));
            }
        }
    }
    if !is_changed {
        return None;
    }
    if has_shuffled {
        // A restarted process must follow its predecessor.
        logs.sort_by_key(|(.., order)| hints_at(order[0]).map(|hints| hints.at));
    }

    // Lines without a source, such as exceptions, stay below the line that they follow.
    let sourceless_from = |from: u32| (from..base.len() as u32).take_while(|&position| hints_at(position).is_none());
    let mut order: Vec<u32> = Vec::with_capacity(base.len());
    order.extend(sourceless_from(0).map(|position| base[position as usize]));
    let mut stretches = Vec::new();
    for (stretch, positions) in logs {
        stretches.push(Stretch { start: order.len(), ..stretch });
        let lines =
            positions.into_iter().flat_map(|position| [position].into_iter().chain(sourceless_from(position + 1)));
        order.extend(lines.map(|position| base[position as usize]));
    }
    Some(Arrangement { order, stretches })
}

/// Marks the `lines` that follow an empty line, unless the whole text is double-spaced.
fn mark_paragraphs(lines: &mut [OrderClue], positions: &[u32], blank_lines: &[u32]) {
    let follows_blank = |&index: &usize| {
        blank_lines.iter().any(|at| (positions[index - 1]..positions[index]).contains(at))
            && !blank_lines.contains(&positions[index])
    };
    let starts: Vec<usize> = (1..lines.len()).filter(follows_blank).collect();
    if 2 * starts.len() < lines.len() {
        starts.into_iter().for_each(|index| lines[index].starts_paragraph = true);
    }
}

/// The number of lines that are older than the line before them, and the number that are newer.
fn count_steps(source: &LogSource) -> (usize, usize) {
    let steps = source.lines.windows(2).map(|pair| (pair[1].0 < pair[0].0, pair[1].0 > pair[0].0));
    steps.fold((0, 0), |sum, step| (sum.0 + usize::from(step.0), sum.1 + usize::from(step.1)))
}

/// Rules out the usual case cheaply: one process, whose threads rarely write lines a moment too late.
fn may_need_arranging(source: &LogSource) -> bool {
    let (backward, _) = count_steps(source);
    !source.backward_jumps.is_empty()
        || !source.process_starts.is_empty()
        || backward > 0 && (source.writers.len() > 1 || source.lines.len() < MAX_EXCERPT_LINES.max(20 * backward))
}

fn is_newest_first(sources: &[LogSource], has_prefixes: bool) -> bool {
    let (backward, forward) =
        sources.iter().map(count_steps).fold((0, 0), |sum, steps| (sum.0 + steps.0, sum.1 + steps.1));
    // A few short logs in a row also go back in time more often than forward.
    let logs: usize =
        sources.iter().map(|source| source.writers.len().saturating_sub(1).max(source.process_starts.len())).sum();
    let lines: usize = sources.iter().map(|source| source.lines.len()).sum();
    // A single step back is more likely the top of another log, unless a prefix names the writer and it didn't restart.
    let is_doubtful = backward == 1 && (!has_prefixes || sources.iter().any(|source| source.has_start));
    // With whole seconds, many lines share a timestamp.
    let is_descending = forward == 0 && (3 * backward >= lines || has_prefixes && logs == 0 && backward > 1);
    !is_doubtful && backward > 2 * forward && (is_descending || backward > logs.max(2))
}

/// The indices of the log's lines in reverse. The lines of one exported record keep their order.
fn reverse_records(log: &FileGroup) -> Vec<u32> {
    let indices: Vec<u32> = (0..log.line_count() as u32).collect();
    let line_ref = |index: &u32| log.place(*index as usize).line_ref;
    indices.chunk_by(|one, other| line_ref(one) == line_ref(other)).rev().flatten().copied().collect()
}

/// Combines a line's hints with the events that it produced.
struct ClueFinder<'p> {
    parsed: &'p ParsedLogs,
    /// What each line's events show, apart from symptoms.
    events: BTreeMap<LineRef, EventClues>,
    writers: BTreeMap<MemberId, u32>,
}

#[derive(Clone, Copy, Default)]
struct EventClues {
    term: Option<NonZeroU32>,
    is_start: bool,
    is_win: bool,
    role: Option<RoleClue>,
}

impl<'p> ClueFinder<'p> {
    fn new(parsed: &'p ParsedLogs, first_event: usize) -> ClueFinder<'p> {
        let mut events: BTreeMap<LineRef, EventClues> = BTreeMap::new();
        for event in parsed.events[first_event..].iter().filter(|event| !matches!(event.kind, LogEventKind::Symptom(_)))
        {
            let known = events.entry(event.line).or_default();
            known.term = known.term.max(event.kind.term().and_then(|term| NonZeroU32::new(term.try_into().ok()?)));
            known.is_start |= event.kind == LogEventKind::Started;
            known.is_win |= matches!(event.kind, LogEventKind::BecameLeader { .. });
            known.role = known.role.max(role_clue(event.kind));
        }
        ClueFinder { parsed, events, writers: BTreeMap::new() }
    }

    fn clue(&mut self, hints: &WriterHints, line: LineRef) -> OrderClue {
        let next_number = self.writers.len() as u32 + 1;
        let writer =
            hints.named_writer().map(|id| *self.writers.entry(self.parsed.names.resolve(id)).or_insert(next_number));
        let pid = hints.pid.filter(|_| !hints.is_helper);
        let EventClues { term, is_start, is_win, role } = self.events.get(&line).copied().unwrap_or_default();
        // Such a line yields no event if the lines above it show another role.
        let hinted_role = hints.leader_hint.map(|hint| match hint {
            LeaderHint::WonElection | LeaderHint::BecameLeader | LeaderHint::Serving => RoleClue::Leader,
            LeaderHint::SteppedDown => RoleClue::SteppedDown,
            LeaderHint::LeaderTimedOut | LeaderHint::NoLeader | LeaderHint::Campaigning => RoleClue::NotLeader,
        });
        OrderClue {
            at: hints.at,
            writer: writer.and_then(NonZeroU32::new),
            pid,
            term,
            is_start,
            is_win,
            role: role.max(hinted_role),
            has_event: self.events.contains_key(&line),
            is_sentinel: hints.is_sentinel,
            starts_paragraph: false,
        }
    }
}

fn role_clue(kind: LogEventKind) -> Option<RoleClue> {
    match kind {
        LogEventKind::BecameLeader { .. } | LogEventKind::ActedAsLeader => Some(RoleClue::Leader),
        LogEventKind::SteppedDown(_) => Some(RoleClue::SteppedDown),
        LogEventKind::BecameCandidate { .. }
        | LogEventKind::BecameFollower { .. }
        | LogEventKind::NotLeading
        | LogEventKind::ShutdownRequested
        | LogEventKind::Started => Some(RoleClue::NotLeader),
        _ => None,
    }
}
