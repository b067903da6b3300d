//! Detects clock jumps in the middle of a log and shifts the later timestamps to make time continuous.

use super::clock_skew::{EventRef, Transit, message_transits};
use super::cluster_log::ClockOffset;
use crate::parse::{LogEvent, LogEventKind as Kind, LogSource, MemberId, MemberNames, Position};
use crate::time::{LogTime, SECOND};
use std::collections::BTreeMap;

/// A log with more backward time jumps than this is left uncorrected. It is probably several logs concatenated.
const MAX_BACKWARD_JUMPS: usize = 3;

/// Smallest clock discrepancy that counts as a clock jumping forward. Less may be network or logging delay.
const MIN_JUMP: LogTime = SECOND;

/// Threshold for detecting a forward clock jump. A log that ends this much later than all the others, and has an
/// equally long gap between two lines, had its clock set forward.
const MIN_OVERHANG: LogTime = 600 * SECOND;

/// Removes backward jumps so that lines are in time order. An older log segment appended later is left alone. It is
/// recognized by ending before the rest begins and having no higher term.
pub fn correct_backward_jumps(sources: &mut [LogSource], events: &mut [LogEvent]) -> Vec<ClockOffset> {
    let mut jumps = Vec::new();
    let has_few_jumps = |source: &LogSource| source.backward_jumps.len() <= MAX_BACKWARD_JUMPS;
    for (index, source) in sources.iter_mut().enumerate().filter(|(_, source)| has_few_jumps(source)) {
        for (first_event, first_line) in source.backward_jumps.clone() {
            let (before, after) = source.lines.split_at(first_line);
            let (Some(first), Some(last)) = (before.iter().map(|line| line.0).min(), before.last()) else { continue };
            let offset = last.0 - after[0].0;
            let highest_term = |events: &[LogEvent]| {
                events.iter().filter(|event| event.source == index).filter_map(|event| event.kind.term()).max()
            };
            let (earlier, later) = events.split_at(first_event.min(events.len()));
            let is_older = after.iter().all(|line| line.0 < first) && highest_term(later) <= highest_term(earlier);
            if offset <= 0 || is_older {
                continue;
            }
            shift(source, index, events, (first_event, first_line), offset);
            jumps.push(ClockOffset { member: source.writer, offset });
        }
    }
    jumps
}

/// Removes the false gaps that forward clock jumps leave in logs, and returns the jumps. A jump is proven when messages
/// appear to arrive before they were sent, although earlier ones did not.
pub fn correct_forward_jumps(
    names: &MemberNames,
    sources: &mut [LogSource],
    events: &mut [LogEvent],
) -> Vec<ClockOffset> {
    let mut jumps = Vec::new();
    let mut transits = message_transits(names, events);
    for index in 0..sources.len() {
        if sources[index].silences.is_empty() {
            continue;
        }
        let jump = jump_from_messages(names, sources, index, &transits)
            .or_else(|| jump_from_overhang(names, sources, index, events));
        if let Some((position, offset)) = jump {
            shift(&mut sources[index], index, events, position, -offset);
            jumps.push(ClockOffset { member: sources[index].writer, offset });
            transits = message_transits(names, events);
        }
    }
    jumps
}

/// Adds `offset` to the timestamps of one log's lines and events from `position` on. `index` is that log's source
/// index.
fn shift(source: &mut LogSource, index: usize, events: &mut [LogEvent], position: Position, offset: LogTime) {
    source.lines[position.1..].iter_mut().for_each(|line| line.0 += offset);
    for event in events.iter_mut().skip(position.0).filter(|event| event.source == index) {
        event.at += offset;
        if let Kind::ClockAhead { offset: measured, .. } = &mut event.kind {
            *measured += offset;
        }
    }
}

fn silence_length(source: &LogSource, silence: Position) -> LogTime {
    source.lines[silence.1].0 - source.lines[silence.1 - 1].0
}

/// Uses message timestamps to prove a forward clock jump in the log at `index`. Returns the position of the gap that
/// hides the jump, and the jump's size.
fn jump_from_messages(
    names: &MemberNames,
    sources: &[LogSource],
    index: usize,
    transits: &[Transit],
) -> Option<(Position, LogTime)> {
    let source = &sources[index];
    let member = names.resolve(source.writer);
    let index_in_source = |event: &Option<EventRef>| Some(event.filter(|event| event.source == index)?.index);
    // Per peer: (event index, the most that this clock can have been ahead until then).
    let mut upper_bounds: BTreeMap<MemberId, Vec<(usize, LogTime)>> = BTreeMap::new();
    for transit in transits.iter().filter(|transit| transit.to == member) {
        let bound = index_in_source(&transit.received).map(|position| (position + 1, transit.delay));
        upper_bounds.entry(transit.from).or_default().extend(bound);
    }
    let implied_jump = |transit: &Transit| {
        let (other, position, min_offset) = (transit.to, index_in_source(&transit.sent)?, -transit.delay);
        let bounds = upper_bounds.get(&other).into_iter().flatten().filter(|&&(before, _)| before <= position);
        // Without an earlier message, assume that logs that start together had synchronized clocks.
        let initial_bound = || {
            let others = sources.iter().filter(|source| names.resolve(source.writer) == other);
            let start_gap = source.first_time()? - others.filter_map(LogSource::first_time).min()?;
            (start_gap.abs() < min_offset / 4).then_some((0, 0))
        };
        let bound = bounds.copied().min_by_key(|&(_, offset)| offset).filter(|&(_, offset)| offset < MIN_JUMP);
        let (after, before) = bound.or_else(initial_bound)?;
        (min_offset - before > MIN_JUMP).then_some((after, position, min_offset - before))
    };
    let sent = transits.iter().filter(|transit| transit.from == member);
    let (after, until, offset) = sent.filter_map(implied_jump).max_by_key(|&(.., offset)| offset)?;
    let between = source.silences.iter().copied().filter(|(event, _)| (after..=until).contains(event));
    let position = between
        .filter(|&silence| silence_length(source, silence) >= offset - MIN_JUMP / 2)
        .max_by_key(|&silence| silence_length(source, silence))?;
    Some((position, offset.min(silence_length(source, position))))
}

/// Detects a forward clock jump in a log that still talks to its peers long after their logs end, following a gap of
/// about the same length. Returns the gap's position and the jump's size.
fn jump_from_overhang(
    names: &MemberNames,
    sources: &[LogSource],
    index: usize,
    events: &[LogEvent],
) -> Option<(Position, LogTime)> {
    let source = &sources[index];
    let position = source.silences.iter().copied().max_by_key(|&silence| silence_length(source, silence))?;
    let silence = silence_length(source, position);
    if silence < MIN_OVERHANG {
        return None;
    }
    let member = names.resolve(source.writer);
    let others = sources.iter().filter(|source| names.resolve(source.writer) != member);
    let ends: Vec<LogTime> = others.filter_map(LogSource::last_time).collect();
    let offset = source.last_time()? - ends.iter().max()?;
    let mut later = events.iter().skip(position.0).filter(|event| event.source == index).peekable();
    let has_restarted = later.peek().is_none_or(|event| event.kind == Kind::Started);
    let has_peer_activity = later.any(|event| {
        matches!(
            event.kind,
            Kind::BecameLeader { .. }
                | Kind::BecameFollower { .. }
                | Kind::BecameCandidate { .. }
                | Kind::LostLeader { .. }
        )
    });
    let has_overhang = ends.len() > 1 && (MIN_OVERHANG..silence + MIN_OVERHANG / 10).contains(&offset);
    (has_overhang && has_peer_activity && !has_restarted).then_some((position, offset.min(silence)))
}
