//! Finds a leader's lines that are followed by a candidate's, with no line about a step-down between them.
//!
//! If one file is the whole input, either that line was filtered out, or the file joins the excerpts of two members.
//! Reading the latter as one log would invent a leader and its loss of leadership.

use crate::line_ref::LineRef;
use crate::parse::{LogEvent, LogEventKind as Kind, LogSource};
use std::collections::BTreeSet;

/// Drops the evidence of leadership that precedes such a gap.
pub fn drop_leadership_before_role_gaps(sources: &mut [LogSource], events: &mut Vec<LogEvent>) {
    if sources.iter().any(|source| source.file != sources[0].file) {
        return;
    }
    let last_win = events.iter().filter(|event| is_win(event)).map(|event| event.at).max();
    let is_in_order: Vec<bool> = sources.iter().map(|source| source.line_refs.is_sorted()).collect();
    let mut leadership: Vec<Vec<&LogEvent>> = vec![Vec::new(); sources.len()];
    let mut doubtful: BTreeSet<LineRef> = BTreeSet::new();
    for event in events.iter() {
        let (source, evidence) = (&mut sources[event.source], &mut leadership[event.source]);
        match event.kind {
            _ if source.has_prefix || source.is_interleaved() => {}
            // Sorting the lines may have put another member's name above a win or a startup.
            Kind::BecameLeader { .. } | Kind::ActedAsLeader | Kind::Started
                if !is_in_order[event.source] && is_unconfirmed(source, event) =>
            {
                doubtful.insert(event.line);
                if is_win(event) {
                    source.record_skipped_change(event.at, event.line);
                }
            }
            Kind::BecameLeader { .. } | Kind::ActedAsLeader => evidence.push(event),
            Kind::SteppedDown(_) | Kind::BecameFollower { .. } | Kind::Started => evidence.clear(),
            Kind::BecameCandidate { .. } | Kind::LostLeader { .. } | Kind::NotLeading => {
                let evidence = std::mem::take(evidence);
                match evidence.iter().find(|event| is_win(event)) {
                    // An earlier line names the winner.
                    Some(win) if win.member != source.owner => continue,
                    // A later win shows that this tenure ended, and the log names no writer to misattribute it to.
                    Some(_) if last_win >= Some(event.at) && source.writers.is_empty() && is_in_order[event.source] => {
                        continue;
                    }
                    Some(win) => source.record_skipped_change(win.at, win.line),
                    None => {}
                }
                doubtful.extend(evidence.iter().map(|event| event.line));
            }
            _ => {}
        }
    }
    // The line about a win also implies a candidacy, which would now seem to have failed.
    let states_role = |kind| {
        matches!(kind, Kind::BecameLeader { .. } | Kind::ActedAsLeader | Kind::BecameCandidate { .. } | Kind::Started)
    };
    events.retain(|event| !(states_role(event.kind) && doubtful.contains(&event.line)));
}

fn is_unconfirmed(source: &LogSource, event: &LogEvent) -> bool {
    source.unconfirmed_from.and_then(|index| source.lines.get(index)).is_some_and(|&(from, _)| event.at >= from)
}

fn is_win(event: &LogEvent) -> bool {
    matches!(event.kind, Kind::BecameLeader { .. })
}
