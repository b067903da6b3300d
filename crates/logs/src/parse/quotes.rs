//! Fetches the text of the lines that a report may cite, and of the lines around them.

use super::event::LogEventKind as Kind;
use super::groups::is_routine;
use super::parsed_logs::ParsedLogs;
use super::related::RelatedEvent;
use crate::decode::TextFile;
use crate::input_problems::InputError;
use crate::limits::{CONTEXT_LINES, MAX_LINES_WITH_CONTEXT, MAX_QUOTE_BYTES, MAX_QUOTED_LINES, WARNING_WINDOW};
use crate::line_ref::LineRef;
use crate::split::normalize_text;
use std::collections::{BTreeMap, BTreeSet, VecDeque};
use std::ops::ControlFlow;

/// Consecutive lines of one file, with their text.
pub type Passage = Vec<(LineRef, Box<str>)>;

/// The text of the lines in `parsed` and `related`. If there are too many, those most likely to be cited are kept.
pub fn fetch_quotes(
    files: &[TextFile],
    parsed: &ParsedLogs,
    related: &[RelatedEvent],
) -> Result<BTreeMap<LineRef, Box<str>>, InputError> {
    read_lines(files, &choose_lines(parsed, related))
}

/// The `cited` lines and their neighbors. If there are too many, the first ones are kept.
pub fn fetch_passages(files: &[TextFile], cited: impl Iterator<Item = LineRef>) -> Result<Vec<Passage>, InputError> {
    let cited = first_distinct(cited, MAX_LINES_WITH_CONTEXT);
    let mut passages: Vec<Vec<LineRef>> = Vec::new();
    for (file, text) in (0..).zip(files) {
        // Line numbers have gaps where a record of an export spans several lines, and repeat where records share one.
        let numbers = (0..text.line_count()).map(|index| text.line_number(index));
        let (mut previous, mut uncovered, mut still_wanted) = (None, VecDeque::new(), 0);
        let mut is_adjacent = false;
        for line in numbers.filter(|&number| previous.replace(number) != Some(number)) {
            let line = LineRef { file, line };
            if cited.contains(&line) {
                still_wanted = CONTEXT_LINES + 1;
            }
            uncovered.push_back(line);
            if still_wanted > 0 {
                still_wanted -= 1;
                match passages.last_mut().filter(|_| is_adjacent) {
                    Some(passage) => passage.extend(uncovered.drain(..)),
                    None => passages.push(uncovered.drain(..).collect()),
                }
                is_adjacent = true;
            } else if uncovered.len() > CONTEXT_LINES {
                uncovered.pop_front();
                is_adjacent = false;
            }
        }
    }
    let mut quotes = read_lines(files, &passages.iter().flatten().copied().collect())?;
    let add_text = |lines: Vec<LineRef>| lines.iter().filter_map(|line| quotes.remove_entry(line)).collect();
    Ok(passages.into_iter().map(add_text).collect())
}

fn read_lines(files: &[TextFile], wanted: &BTreeSet<LineRef>) -> Result<BTreeMap<LineRef, Box<str>>, InputError> {
    let mut quotes = BTreeMap::new();
    for (file, text) in (0..).zip(files) {
        let lines = wanted.range(LineRef { file, line: 0 }..LineRef { file: file + 1, line: 0 });
        let mut lines = lines.copied().peekable();
        text.scan(|index, bytes| {
            // The rest of a clipped JSON record may precede the complete ones on its line.
            let is_fragment = || !bytes.contains(&b'{') && bytes.ends_with(b"}");
            let number = text.line_number(index);
            if text.line_number(index + 1) == number && is_fragment() {
                return ControlFlow::Continue(());
            }
            if let Some(line) = lines.next_if(|line| line.line == number) {
                quotes.insert(line, quote(bytes));
            }
            if lines.peek().is_some() { ControlFlow::Continue(()) } else { ControlFlow::Break(()) }
        })?;
    }
    Ok(quotes)
}

fn choose_lines(parsed: &ParsedLogs, related: &[RelatedEvent]) -> BTreeSet<LineRef> {
    let source_lines = || parsed.sources.iter().map(|source| source.line_refs.as_slice());
    let ends = source_lines().flat_map(|lines| [lines.first(), lines.last()]).flatten().copied();
    // A flood of one kind of event, such as a warning, must not crowd out the elections.
    let mut by_kind: Vec<(_, Vec<LineRef>)> = Vec::new();
    for event in parsed.events.iter().filter(|event| !is_routine(event.kind)) {
        let kind = std::mem::discriminant(&event.kind);
        match by_kind.iter_mut().find(|(other, _)| *other == kind) {
            Some((_, lines)) => lines.push(event.line),
            None => by_kind.push((kind, vec![event.line])),
        }
    }
    by_kind.sort_by_key(|(_, lines)| lines.len());
    let around_gaps = parsed.sources.iter().flat_map(|source| {
        source.silences.iter().flat_map(|&(_, line)| [source.line_refs[line - 1], source.line_refs[line]])
    });
    let is_change = |kind| matches!(kind, Kind::BecameLeader { .. } | Kind::SteppedDown(_) | Kind::LostLeader { .. });
    let changes: BTreeSet<_> =
        parsed.events.iter().filter(|event| is_change(event.kind)).map(|event| event.at).collect();
    let (before, after) = WARNING_WINDOW;
    let around_changes = parsed.sources.iter().flat_map(|source| source.lines.iter().zip(&source.line_refs));
    let around_changes = around_changes
        .filter(|&(&(at, _), _)| changes.range(at.saturating_sub(after)..=at.saturating_add(before)).next().is_some());
    let candidates = ends
        .chain(by_kind.into_iter().flat_map(|(_, lines)| lines))
        .chain(parsed.events.iter().map(|event| event.line))
        .chain(related.iter().map(|event| event.line))
        .chain(around_changes.map(|(_, &line)| line).take(MAX_QUOTED_LINES / 2))
        .chain(around_gaps)
        .chain(source_lines().flatten().copied());
    first_distinct(candidates, MAX_QUOTED_LINES)
}

fn first_distinct(lines: impl Iterator<Item = LineRef>, limit: usize) -> BTreeSet<LineRef> {
    let mut chosen = BTreeSet::new();
    for line in lines {
        if chosen.insert(line) && chosen.len() == limit {
            break;
        }
    }
    chosen
}

fn quote(bytes: &[u8]) -> Box<str> {
    let text = String::from_utf8_lossy(bytes);
    let text = normalize_text(&text);
    if text.len() <= MAX_QUOTE_BYTES {
        return text.into();
    }
    format!("{}…", &text[..text.floor_char_boundary(MAX_QUOTE_BYTES)]).into()
}
