//! Property test: an excerpt of a recording may yield less information, but nothing that contradicts what happened.
//!
//! Environment variables:
//!
//! - `SEEDS=N` or `SEEDS=FROM..UNTIL` chooses the seeds of the long test.
//! - `STRIDE=N` checks every Nth enumerated excerpt, and `STRIDE=1` all of them.
//! - `RECORDINGS=DIRECTORY` chooses other recordings.
//! - `ONLY=RECORDING:EXCERPT,...` replaces the regression list. A failure ends with the value that repeats it.
//! - `MAX_LINES=N` skips longer random excerpts. Short ones are quicker to check and more likely to mislead the analysis.
//! - `KEEP=DIRECTORY` saves the excerpts that fail.
#![allow(clippy::disallowed_methods, reason = "reads its settings from the environment")]
#![allow(clippy::print_stdout, reason = "counts and lists excerpts for `--nocapture`")]

mod claims;
mod excerpt;
mod fields;
mod growing_input;
mod member_subsets;
mod rules;
mod selection;
mod short_excerpts;
mod tally;
mod timeline;
mod truth;

use crate::recorded::{Logs, parse_files, parse_logs};
use claims::Context;
use conclave_formats::syntax::to_json_line;
use conclave_logs::analyze::find_tenures;
use conclave_logs::replay::ObservedRun;
use conclave_logs::report::{LogSummary, build_report, format_trace, trace_lines};
use conclave_test_support::{repo, sweep};
use conclave_text::message_trace::trace_messages;
use excerpt::{TimedLog, add_times};
use selection::Selection;
use std::cell::LazyCell;
use std::ops::Range;
use tally::Tally;
use truth::{Recording, Truth, load_recordings};

/// Analyzes `files`. Returns each check that applies with its result, and the report with its citations.
fn check(files: &Logs, truth: &Truth) -> Option<(Vec<(&'static str, bool)>, String)> {
    let inputs: Vec<(&str, &[u8])> = files.iter().map(|(name, text)| (name.as_str(), text.as_bytes())).collect();
    // A few lines may look like another system's, or like none.
    let log = parse_files(&inputs).ok()?;
    let tenures = find_tenures(&log);
    let (report, mut messages) = trace_messages(|| build_report(&log, &tenures));
    messages.sort();
    messages.dedup();
    let run = ObservedRun::parse(&format_trace(&log, &tenures, &report)).expect("the trace parses");
    let summary = LogSummary::new(&log, &tenures, &report).with_violations(run.violations());
    let summary = to_value(&summary);
    let span = (summary["first_unix"].as_f64().expect("a time"), summary["last_unix"].as_f64().expect("a time"));
    let mut results = fields::check_summary(&summary, truth);
    results.extend(fields::check_citations(&summary, files, log.input_notes().len()));
    results.extend(timeline::check_overlaps(&run, span.0, truth));
    // The timeline leaves out the causes that the diagnosis covers.
    let statements = report.lines.iter().map(|statement| &statement.text).chain(&report.causes);
    let context = Context { truth, messages: &messages, span };
    results.extend(statements.flat_map(|statement| context.check_statement(statement)));
    for event in trace_lines(&log, &tenures) {
        results.extend(fields::check_event(&to_value(&event), truth, files));
    }
    let text: Vec<String> = report.lines.iter().map(|statement| statement.cited_text(&log)).collect();
    Some((results, text.join("\n")))
}

fn to_value(value: &impl serde::Serialize) -> serde_json::Value {
    serde_json::from_str(&to_json_line(value)).expect("JSON")
}

fn setting(name: &str) -> Option<usize> {
    std::env::var(name).ok().map(|value| value.parse().expect("a number"))
}

/// Whether to check only the shortest recording of each system. Any setting that chooses excerpts turns this off.
fn is_sample() -> bool {
    let settings = ["SEEDS", "STRIDE", "PARTS", "RECORDINGS", "ONLY"];
    !sweep::is_full() && settings.iter().all(|name| std::env::var_os(name).is_none())
}

fn chosen_recordings() -> Vec<Recording> {
    let directory = std::env::var_os("RECORDINGS").map_or_else(|| repo::path("tests/golden/recordings"), Into::into);
    let mut recordings = load_recordings(&directory);
    if is_sample() {
        let size = |recording: &Recording| recording.logs.iter().map(|(_, text)| text.len()).sum::<usize>();
        recordings.sort_by_key(|recording| (recording.truth.system.clone(), size(recording)));
        recordings.dedup_by_key(|recording| recording.truth.system.clone());
    }
    recordings
}

/// Calls `check_recording` for each recording, and asserts that no report was wrong.
fn check_recordings(check_recording: impl Fn(&mut Tally, &Recording, &[TimedLog])) -> Tally {
    let mut tally = Tally::default();
    for recording in chosen_recordings() {
        check_recording(&mut tally, &recording, &add_times(&recording.logs));
    }
    tally.assert_correct();
    tally
}

fn check_seeds(seeds: Range<u64>, max_lines: usize) -> Tally {
    check_recordings(|tally, recording, logs| {
        seeds.clone().for_each(|seed| tally.check_random(recording, logs, seed, max_lines));
    })
}

#[test]
fn excerpts_never_contradict_the_recorded_truth() {
    let tally = check_seeds(0..sweep::size(4, 12), usize::MAX);
    tally.assert_rules_applied(if is_sample() { rules::RULES.len() * 3 / 4 } else { rules::RULES.len() / 5 });
}

#[test]
fn enumerated_excerpts_never_contradict_the_recorded_truth() {
    check_recordings(|tally, recording, logs| {
        for selection in Selection::all(logs).iter().step_by(setting("STRIDE").unwrap_or(sweep::size(503, 101))) {
            tally.check_selection(recording, logs, selection);
        }
    });
}

/// Each line of `regressions.txt` names a recording, and then its excerpts by seed or by selection.
#[test]
fn excerpts_that_once_misled_the_analysis_stay_correct() {
    let only = std::env::var("ONLY").map(|only| only.replace(':', " ").replace(',', "\n"));
    let cases = only.as_deref().unwrap_or(include_str!("regressions.txt"));
    check_recordings(|tally, recording, logs| {
        let lines = cases.lines().filter_map(|line| line.strip_prefix(&recording.name)?.strip_prefix(' '));
        let selections = LazyCell::new(|| Selection::all(logs));
        for name in lines.flat_map(|line| line.split(' ')) {
            if let Ok(seed) = name.parse() {
                tally.check_random(recording, logs, seed, usize::MAX);
            } else {
                let selection = selections.iter().find(|selection| selection.to_string() == name);
                tally.check_selection(recording, logs, selection.expect("a known selection"));
            }
        }
    });
}

mod long {
    use super::*;

    #[test]
    fn many_excerpts_never_contradict_the_recorded_truth() {
        let seeds = std::env::var("SEEDS").unwrap_or_else(|_| "100".into());
        let (from, until) = seeds.split_once("..").unwrap_or(("0", &seeds));
        let seeds = from.parse().expect("a number")..until.parse().expect("a number");
        let max_lines = setting("MAX_LINES");
        let tally = check_seeds(seeds.clone(), max_lines.unwrap_or(usize::MAX));
        if !is_sample() && max_lines.is_none() && seeds.count() >= 100 {
            tally.assert_rules_applied(0);
        }
    }

    /// Saying less is allowed only for excerpts.
    #[test]
    fn whole_zookeeper_recordings_yield_every_epoch() {
        let recordings = load_recordings(&repo::path("tests/golden/recordings"));
        // A follower that lost its leader can't tell from the notifications whether that leader has been elected again.
        let recordings = recordings
            .iter()
            .filter(|recording| !["zk-follower-partitioned", "zk-follower-paused"].contains(&&*recording.name));
        for recording in recordings.filter(|recording| recording.truth.system == "zookeeper") {
            let epochs: Vec<_> = find_tenures(&parse_logs(&recording.logs)).iter().map(|tenure| tenure.term).collect();
            let expected: Vec<_> = recording.truth.leaders.iter().map(|leader| leader.term).collect();
            assert_eq!(epochs, expected, "{}", recording.name);
        }
    }
}
