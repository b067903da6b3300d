//! Finds where one member's log ends and the next begins in the output of a command such as `cat n*.log`.

use super::ordering::{MAX_STRAY_LINES, OrderClue, RoleClue, is_jump, is_shuffled, is_stray};
use crate::time::{LogTime, SECOND};
use std::collections::BTreeSet;
use std::num::NonZeroU32;
use std::ops::Range;

/// Lines that go back in time more often than this are not a concatenation of anonymous logs.
const MAX_ANONYMOUS_LOGS: usize = 200;

/// Processes in different containers often share a PID up to this one.
const MAX_CONTAINER_PID: u32 = 100;

/// No process restarts this quickly.
pub const MIN_RESTART_TIME: LogTime = SECOND / 10;

/// The threads of one process rarely write a line later than this.
const MAX_THREAD_DELAY: LogTime = SECOND / 100;

/// Processes that share a log, such as Patroni and PostgreSQL, rarely write a line later than this.
const MAX_PROCESS_DELAY: LogTime = SECOND / 5;

/// In a concatenation of excerpts, unnamed lines beyond a longer pause may belong to another log.
const MAX_UNNAMED_PAUSE: LogTime = SECOND;

/// A log of up to this many lines can look like a few stray lines in its neighbor.
const MAX_SHORT_LOG: usize = 10;

/// Within one log, time often goes back by this much, so such a step doesn't reveal the start of another.
pub const MAX_SEAMLESS_STEP: LogTime = SECOND / 10;

/// A single line that goes back further than this probably uses another time zone.
const MIN_ZONE_OFFSET: LogTime = 600 * SECOND;

/// The index of the first line of each log in `lines`, starting with 0. Interleaved logs count as one. A new
/// PID without a startup belongs to another log if it appears within `max_gap`. Unless the file `is_sole` in the input, it
/// takes another writer or PID to split it. `rarely_names_writer` means that a member's excerpt often has no line that names it.
pub fn find_log_starts(lines: &[OrderClue], is_sole: bool, max_gap: LogTime, rarely_names_writer: bool) -> Vec<usize> {
    let (Some(mut by_writer), Some(by_pid), false) =
        (changes(lines, |line| line.writer), changes(lines, |line| line.pid), is_shuffled(lines))
    else {
        return vec![0];
    };
    let by_pid = process_boundaries(lines, by_pid, max_gap);
    // A log can begin after the previous one ends, but members that take turns in a merged log always look like that.
    let evident = by_writer.iter().filter(|&&index| step(lines, index) < 0 || lines[index].starts_paragraph).count();
    if by_pid.is_empty() && 2 * evident < by_writer.len() {
        return vec![0];
    }
    // The PID marks a boundary exactly, whereas many lines may lie between two that name their writers.
    by_writer.retain(|&index| {
        let (before, after) = named_lines_around(lines, index);
        !by_pid.iter().any(|&boundary| before < Some(boundary) && Some(boundary) <= after)
    });
    let bounds: BTreeSet<usize> = [0, lines.len()].into_iter().chain(by_pid).chain(by_writer).collect();
    let bounds = Vec::from_iter(bounds);
    if !is_sole && bounds.len() == 2 {
        return vec![0];
    }
    let starts_in = |part: &[usize]| {
        let offset = part[0];
        anonymous_starts(&lines[offset..part[1]], rarely_names_writer).into_iter().map(move |index| offset + index)
    };
    let mut starts: Vec<usize> = bounds.windows(2).flat_map(starts_in).collect();
    if rarely_names_writer {
        let ends = starts[1..].iter().copied().chain([lines.len()]);
        let conflicts: Vec<usize> =
            starts.iter().zip(ends).flat_map(|(&start, end)| role_conflicts(lines, start..end)).collect();
        starts.extend(conflicts);
        starts.sort_unstable();
    }
    starts
}

/// Adds to `starts` the first line of a new process in each of the `ranges`, in which another log is known to begin.
pub fn split_at_new_processes(lines: &[OrderClue], ranges: &[Range<usize>], starts: &mut Vec<usize>) {
    if ranges.is_empty() || ranges.len() >= MAX_ANONYMOUS_LOGS {
        return;
    }
    let processes = changes(lines, |line| line.pid).unwrap_or_default();
    for range in ranges {
        if !starts.iter().any(|start| range.contains(start)) {
            starts.extend(processes.iter().filter(|process| range.contains(process)));
        }
    }
    starts.sort_unstable();
}

/// The steps back in time within `log` that have a leader's lines on one side and a follower's later lines on the other.
/// Reading both as one member's would invent a loss of leadership.
fn role_conflicts(lines: &[OrderClue], log: Range<usize>) -> Vec<usize> {
    let is_named = |index: &usize| lines[*index].writer.is_some();
    let named = log.clone().find(is_named).zip(log.clone().rfind(is_named));
    let is_join = |&index: &usize| {
        (MAX_SEAMLESS_STEP + 1..MIN_ZONE_OFFSET).contains(&-step(lines, index))
            && !named.is_some_and(|(first, last)| first < index && index <= last)
    };
    let mut joins: Vec<usize> = (log.start + 1..log.end).filter(is_join).take(MAX_ANONYMOUS_LOGS).collect();
    if lines[log.clone()].iter().any(|line| line.role == Some(RoleClue::SteppedDown) || line.pid.is_some()) {
        return Vec::new();
    }
    let ends_leadership = |leader: &[OrderClue], follower: &[OrderClue]| {
        let led_since = leader.iter().filter(|line| line.role == Some(RoleClue::Leader)).map(|line| line.at).min();
        let mut others = follower.iter().filter(|line| line.role == Some(RoleClue::NotLeader));
        led_since.is_some_and(|since| others.any(|line| line.at > since))
    };
    let mut ends = joins.clone().into_iter().skip(1).chain([log.end]);
    let mut start = log.start;
    joins.retain(|&join| {
        let (before, after) = (&lines[start..join], &lines[join..ends.next().unwrap_or(log.end)]);
        let is_conflict = ends_leadership(before, after) || ends_leadership(after, before);
        start = if is_conflict { join } else { start };
        is_conflict
    });
    joins
}

/// The lines of `log`, a range between two log starts, that belong to the writer that it names. The lines before and after
/// them name no writer and lie beyond a possible boundary, so they may be another member's.
pub fn attributable_lines(lines: &[OrderClue], log: Range<usize>, rarely_names_writer: bool) -> Range<usize> {
    let is_named = |index: &usize| lines[*index].writer.is_some();
    let Some((first, last)) = log.clone().find(is_named).zip(log.clone().rfind(is_named)) else {
        return attributable_anonymous_lines(lines, log);
    };
    let mut pids = lines[log.clone()].iter().filter_map(|line| line.pid);
    let first_pid = pids.next();
    // In a file that couldn't be split, the PIDs tell the processes apart.
    if log.len() == lines.len() && pids.any(|pid| Some(pid) != first_pid) {
        return log;
    }
    let has_pids = first_pid.is_some();
    let is_split = log.len() < lines.len();
    // Lines without a timestamp have that of the line above.
    let count_times =
        |range: Range<usize>| lines[range].chunk_by(|one, other| one.at == other.at).take(MAX_SHORT_LOG + 1).count();
    let is_possible_boundary = |index: usize, unnamed: Range<usize>| {
        let goes_back = match is_split || count_times(unnamed) <= MAX_SHORT_LOG {
            true => steps_back(&lines[..log.end], index) || is_split && is_jump(lines, index),
            false => is_jump(lines, index) && !is_stray(&lines[log.clone()], index - log.start),
        };
        let may_be_join =
            rarely_names_writer && (MAX_SEAMLESS_STEP + 1..MIN_ZONE_OFFSET).contains(&-step(lines, index));
        (goes_back || may_be_join) && !(has_pids && is_same_process(&lines[log.start..index], &lines[index..log.end]))
    };
    // Without a step back in time, an empty line, a startup or a new PID, the boundary between two named writers is a guess.
    let is_guess = |index: usize| {
        (1..lines.len()).contains(&index)
            && step(lines, index) >= 0
            && !lines[index].is_start
            && !lines[index].starts_paragraph
            && lines[index].pid.is_none_or(|pid| lines[index - 1].pid == Some(pid))
    };
    let from = (log.start + 1..=first).rfind(|&index| is_possible_boundary(index, log.start..index));
    let until = (last + 1..log.end).find(|&index| is_possible_boundary(index, index..log.end));
    // In a concatenation, a startup or a win that no named line follows may be in the next log.
    let is_concatenation = is_split || from.is_some() || until.is_some();
    let startup =
        (last + 1..until.unwrap_or(log.end)).find(|&index| (lines[index].is_start || lines[index].is_win) && !has_pids);
    let until = startup.filter(|_| is_concatenation).or(until);
    // Likewise, the lines above a startup that precedes the first named line may be the previous log's.
    let top = from.unwrap_or(log.start);
    let is_late_start = |&index: &usize| lines[index].is_start && lines[index].at > lines[top].at + SECOND;
    let from = (top..=first).find(is_late_start).filter(|_| is_concatenation && !has_pids).or(from);
    let from = from.unwrap_or(if is_guess(log.start) { first } else { log.start });
    let until = until.unwrap_or(if is_guess(log.end) { last + 1 } else { log.end });
    // If the logs are excerpts, one may begin after another ends, with no step back in time between them.
    let may_hide_log = is_concatenation && !has_pids && !lines[log.start].is_start;
    let is_pause = |&index: &usize| may_hide_log && step(lines, index) > MAX_UNNAMED_PAUSE;
    // Lines that only state a problem are too useful to skip, and say nothing about who led.
    let end = (last + 1..until).find(is_pause).filter(|&index| lines[index..until].iter().any(|line| line.has_event));
    (from + 1..=first).rfind(is_pause).unwrap_or(from)..end.unwrap_or(until)
}

/// Whether time goes back at `index` by more than threads explain, and not just for a single late line.
fn steps_back(lines: &[OrderClue], index: usize) -> bool {
    let resumes = lines.get(index + 1).is_some_and(|next| next.at >= lines[index - 1].at && !next.is_start);
    step(lines, index) < -MAX_THREAD_DELAY && (lines[index].is_start || !resumes)
}

/// The lines of `log` that belong together, if none of them names its writer.
fn attributable_anonymous_lines(lines: &[OrderClue], log: Range<usize>) -> Range<usize> {
    if lines[log.clone()].iter().any(|line| line.pid.is_some()) {
        return log;
    }
    // A few lines next to a long log may be strays from it, or the end of another member's log.
    if log.len() <= MAX_STRAY_LINES && lines.len() - log.len() > MAX_SHORT_LOG {
        return log.start..log.start;
    }
    let mut top = (log.start + 1..log.end).take(MAX_STRAY_LINES);
    let from = top.find(|&index| log.end - index > MAX_STRAY_LINES && steps_back(&lines[..log.end], index));
    let from = from.unwrap_or(log.start);
    let mut bottom = (from + 1..log.end).rev().take(MAX_STRAY_LINES);
    let until = bottom.find(|&index| index - from > MAX_STRAY_LINES && lines[index].at < lines[from].at - SECOND);
    let mut until = until.unwrap_or(log.end);
    // In a concatenation, any other step back may be the top of another log.
    if log.len() < lines.len() {
        until = (from + 1..until).find(|&index| step(lines, index) < -MAX_SEAMLESS_STEP).unwrap_or(until);
    }
    from..hidden_start(lines, from..until).unwrap_or(until)
}

/// A startup in the middle of `log`, a part of a concatenation that names no writer while other parts do. It may be
/// the top of another log as well as a restart.
fn hidden_start(lines: &[OrderClue], log: Range<usize>) -> Option<usize> {
    let part = &lines[log.clone()];
    let has_named_lines = lines.iter().any(|line| line.writer.is_some());
    let start = part.iter().position(|line| line.is_start && line.at > part[0].at + SECOND);
    start.filter(|_| has_named_lines).map(|index| log.start + index)
}

/// The time from the previous line to the one at `index`.
fn step(lines: &[OrderClue], index: usize) -> LogTime {
    lines[index].at - lines[index - 1].at
}

/// The last line before `index` that names its writer, and the first one from there on.
fn named_lines_around(lines: &[OrderClue], index: usize) -> (Option<usize>, Option<usize>) {
    let is_named = |index: &usize| lines[*index].writer.is_some();
    ((0..index).rfind(is_named), (index..lines.len()).find(is_named))
}

/// The changes of PID that may lead to another member rather than to a restarted process. There are none unless one of
/// them is too quick for a restart, because an excerpt may lack the startup lines.
fn process_boundaries(lines: &[OrderClue], changes: Vec<usize>, max_gap: LogTime) -> Vec<usize> {
    let may_be_restart = |index: usize| {
        let previous = lines[..index].iter().rfind(|line| line.pid.is_some());
        step(lines, index) >= 0
            && lines[index].is_start
            && previous.is_some_and(|previous| previous.is_sentinel == lines[index].is_sentinel)
    };
    // Unless a log shows its process starting and then running, a startup below it may as well be the top of the next log.
    let is_restart = |from: usize, index: usize| {
        let start = lines[from..index].iter().find(|line| line.is_start);
        // Splitting off a process that states its ID would list a restarted member by both that ID and its address.
        let states_id = || {
            let own = lines[index..].iter().take_while(|line| line.pid.is_none_or(|pid| Some(pid) == lines[index].pid));
            own.take(MAX_SHORT_LOG).any(|line| line.writer.is_some())
        };
        // A wrong guess would give a leader the name of the next log's writer.
        let has_led = lines[from..index].iter().any(|line| line.role == Some(RoleClue::Leader));
        may_be_restart(index)
            && start.map_or_else(|| !has_led && states_id(), |start| lines[index - 1].at - start.at > SECOND)
    };
    let processes = [0].iter().chain(&changes).zip(&changes);
    let mut changes: Vec<usize> =
        processes.filter(|(from, index)| !is_restart(**from, **index)).map(|(_, index)| *index).collect();
    if changes.len() >= MAX_ANONYMOUS_LOGS {
        return Vec::new();
    }
    changes.retain(|&index| match named_lines_around(lines, index) {
        (Some(before), Some(after)) => lines[before].writer != lines[after].writer,
        _ => true,
    });
    let rules_out_restart =
        |&index: &usize| step(lines, index) < max_gap.max(MIN_RESTART_TIME) && !may_be_restart(index);
    if changes.iter().any(rules_out_restart) { changes } else { Vec::new() }
}

/// The most likely boundary at each change of `identity`. Returns `None` if an identity returns although time doesn't
/// go back, which means that the logs are interleaved.
fn changes(lines: &[OrderClue], identity: fn(&OrderClue) -> Option<NonZeroU32>) -> Option<Vec<usize>> {
    let step = |index: usize| step(lines, index);
    let mut seen = BTreeSet::new();
    let mut previous: Option<(usize, NonZeroU32)> = None;
    let mut boundaries = Vec::new();
    // One line that is out of place in another process's log is no sign of interleaving.
    let is_misplaced = |index: usize| {
        if index == 0 {
            let mut others = lines.iter().skip(1).filter_map(identity);
            let own = identity(&lines[0]);
            return others.next() != own && others.any(|other| Some(other) == own) && is_jump(lines, 1);
        }
        (1..lines.len() - 1).contains(&index)
            && identity(&lines[index - 1]).is_some_and(|around| identity(&lines[index + 1]) == Some(around))
            && identity(&lines[index - 1]) != identity(&lines[index])
            && (is_jump(lines, index) || is_jump(lines, index + 1))
    };
    let identities = lines.iter().enumerate().filter_map(|(index, line)| Some((index, identity(line)?)));
    for (index, current) in identities.filter(|&(index, _)| !is_misplaced(index)) {
        if let Some((last, _)) = previous.replace((index, current)).filter(|&(_, other)| other != current) {
            let between = || last + 1..=index;
            let backward = between().min_by_key(|&index| step(index)).filter(|&index| step(index) < 0);
            if backward.is_none() && seen.contains(&current) {
                return None;
            }
            let start = || between().find(|&index| lines[index].is_start);
            let paragraph = || between().find(|&index| lines[index].starts_paragraph);
            let longest_pause = || between().max_by_key(|&index| step(index));
            boundaries.extend(backward.or_else(paragraph).or_else(start).or_else(longest_pause));
        }
        seen.insert(current);
    }
    Some(boundaries)
}

/// The starts of the logs in lines that name at most one writer, starting with 0.
fn anonymous_starts(lines: &[OrderClue], rarely_names_writer: bool) -> Vec<usize> {
    // With nothing to show that one member wrote both sides, only a single line counts as out of order.
    let is_nameless = rarely_names_writer && lines.iter().all(|line| line.writer.is_none());
    let separates_runs = |index: usize| {
        let is_earlier = |next: &OrderClue| next.at < lines[index - 2].at - SECOND;
        let is_rival_win = || lines[index].is_win && lines[..index].iter().any(|line| line.is_win);
        is_nameless && index > 1 && (lines.get(index + 1).is_some_and(is_earlier) || is_rival_win())
    };
    let is_candidate = |&index: &usize| {
        is_jump(lines, index) && (lines[index].is_start || !is_stray(lines, index) || separates_runs(index))
            || starts_over(lines, index)
    };
    let candidates: Vec<usize> = (1..lines.len()).filter(is_candidate).collect();
    let mut starts = vec![0];
    if candidates.len() >= MAX_ANONYMOUS_LOGS {
        return starts;
    }
    let named = |line: &OrderClue| line.writer.is_some();
    let named_range = lines.iter().position(named).zip(lines.iter().rposition(named));
    for (number, &index) in candidates.iter().enumerate() {
        let (from, until) = (starts[starts.len() - 1], candidates.get(number + 1).copied().unwrap_or(lines.len()));
        let is_same_writer = named_range.is_some_and(|(first, last)| first < index && index <= last);
        if !is_same_writer && (separates_runs(index) || are_different_logs(&lines[from..index], &lines[index..until])) {
            starts.push(index);
        }
    }
    starts
}

/// Whether time returns to that of the first line at `index`, as between two excerpts of one period. That suggests another
/// log even if the step back is small, unless it looks like a single line that was moved.
fn starts_over(lines: &[OrderClue], index: usize) -> bool {
    index > MAX_STRAY_LINES
        && lines.len() - index > MAX_STRAY_LINES
        && step(lines, index) < -MAX_PROCESS_DELAY
        && (lines[index].at - lines[0].at).abs() < MAX_THREAD_DELAY
        && (lines[index + 1].at < lines[index - 2].at || !is_jump(lines, index) && lines[index].writer.is_none())
}

/// Whether the last PID in `before` is the first one in `after`, and too high to be a coincidence.
pub(super) fn is_same_process(before: &[OrderClue], after: &[OrderClue]) -> bool {
    let pids = before.iter().rev().find_map(|line| line.pid).zip(after.iter().find_map(|line| line.pid));
    pids.is_some_and(|(pid, other)| pid == other && pid.get() > MAX_CONTAINER_PID)
}

/// Whether the lines before and after a step back in time come from different members.
fn are_different_logs(before: &[OrderClue], after: &[OrderClue]) -> bool {
    match before.iter().rev().find_map(|line| line.term).zip(after.iter().find_map(|line| line.term)) {
        _ if is_same_process(before, after) => false,
        // The members of a cluster start together, so terms may well be higher in the second log.
        _ if before[0].is_start == after[0].is_start && (after[0].at - before[0].at).abs() < SECOND => true,
        Some((earlier, later)) if later > earlier => false,
        // The logs of one incident cover about the same period.
        _ => {
            let span = |lines: &[OrderClue]| (lines[0].at, lines[lines.len() - 1].at);
            let (one, other) = (span(before), span(after));
            let overlap = one.1.min(other.1) - one.0.max(other.0);
            overlap >= 0 && 2 * overlap >= (one.1 - one.0).min(other.1 - other.0)
        }
    }
}
