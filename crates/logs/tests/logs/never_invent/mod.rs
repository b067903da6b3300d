//! Property test: an excerpt of a recording may yield less information, but nothing that contradicts what happened.
//!
//! Environment variables:
//!
//! - `SEEDS=N` or `SEEDS=FROM..UNTIL` and `RECORDINGS=DIRECTORY` choose the seeds and the recordings of the long test.
//! - `ONLY=RECORDING:SEED,...` reruns only these excerpts. A failure ends with the value that repeats it.
//! - `MAX_LINES=N` skips longer excerpts. Short ones are quicker to check and more likely to mislead the analysis.
//! - `KEEP=DIRECTORY` saves the excerpts that fail.
#![allow(clippy::disallowed_methods, reason = "reads its settings from the environment")]
#![allow(clippy::print_stdout, reason = "counts and lists excerpts for `--nocapture`")]

mod excerpt;
mod fields;
mod sentences;
mod short_excerpts;
mod truth;

use crate::recorded::{Logs, parse_files, parse_logs};
use conclave_formats::syntax::to_json_line;
use conclave_logs::analyze::find_tenures;
use conclave_logs::replay::ObservedRun;
use conclave_logs::report::{LogSummary, build_report, format_trace, trace_lines};
use conclave_test_support::repo;
use excerpt::{Excerpt, add_times};
use std::collections::BTreeSet;
use std::fmt::Write;
use std::ops::Range;
use std::path::Path;
use truth::{Truth, load_recordings};

/// Analyzes `files`. Returns each check that applies with its result, and the report with its citations.
fn check(files: &Logs, truth: &Truth) -> Option<(Vec<(&'static str, bool)>, String)> {
    let inputs: Vec<(&str, &[u8])> = files.iter().map(|(name, text)| (name.as_str(), text.as_bytes())).collect();
    // A few lines may look like another system's, or like none.
    let log = parse_files(&inputs).ok()?;
    let tenures = find_tenures(&log);
    let report = build_report(&log, &tenures);
    let run = ObservedRun::parse(&format_trace(&log, &tenures, &report)).expect("the trace parses");
    let summary = LogSummary::new(&log, &tenures, &report).with_violations(run.violations());
    let summary = to_value(&summary);
    let span = (summary["first_unix"].as_f64().expect("a time"), summary["last_unix"].as_f64().expect("a time"));
    let mut results = fields::check_summary(&summary, truth);
    results.extend(fields::check_citations(&summary, files, log.input_notes().len()));
    // The timeline leaves out the causes that the diagnosis covers.
    let statements = report.lines.iter().map(|statement| &statement.text).chain(&report.causes);
    results.extend(statements.flat_map(|statement| sentences::check_statement(statement, truth, span)));
    for event in trace_lines(&log, &tenures) {
        results.extend(fields::check_event(&to_value(&event), truth, files));
    }
    let text: Vec<String> = report.lines.iter().map(|statement| statement.cited_text(&log)).collect();
    Some((results, text.join("\n")))
}

/// Whether a wrong `report` says that it had to guess which member wrote the lines, and that guess is its only fault. Two
/// excerpts in a row can be indistinguishable from one log, so no analysis gets all of these right.
fn rests_on_stated_assumption(excerpt: &Excerpt, report: &str, truth: &Truth) -> bool {
    let is_right = |part: String| {
        check(&vec![("all.log".into(), part)], truth).is_none_or(|(results, _)| results.iter().all(|result| result.1))
    };
    report.contains("provide a separate file for each")
        && excerpt.seamless_parts().is_some_and(|parts| parts.into_iter().all(is_right))
}

fn to_value(value: &impl serde::Serialize) -> serde_json::Value {
    serde_json::from_str(&to_json_line(value)).expect("JSON")
}

/// Checks one excerpt per seed of each recording in `directory`.
fn check_excerpts(directory: &Path, seeds: Range<u64>) {
    check_selection(directory, seeds, std::env::var("ONLY").ok());
}

/// Checks the excerpts that `only` lists as `RECORDING:SEED,...`, or else those for `seeds`.
fn check_selection(directory: &Path, seeds: Range<u64>, only: Option<String>) {
    let (mut applied, mut failed, mut message) = (BTreeSet::new(), Vec::new(), String::new());
    let max_lines = std::env::var("MAX_LINES").map_or(usize::MAX, |count| count.parse().expect("a number"));
    let mut checked = 0;
    for recording in load_recordings(directory) {
        let stream = recording.name.bytes().map(u64::from).sum();
        let logs = add_times(&recording.logs);
        let chosen = |only: &String| {
            let ids = only.split(',').filter_map(|id| id.split_once(':')).filter(|(name, _)| *name == recording.name);
            ids.map(|(_, seed)| seed.parse().expect("a seed")).collect::<Vec<u64>>()
        };
        for seed in only.as_ref().map_or_else(|| seeds.clone().collect(), chosen) {
            let excerpt = Excerpt::new(&logs, seed, stream);
            if excerpt.line_count() > max_lines {
                continue;
            }
            let files = excerpt.files();
            let Some((results, report)) = check(&files, &recording.truth) else { continue };
            checked += 1;
            applied.extend(results.iter().map(|(name, _)| *name));
            let wrong: BTreeSet<&str> = results.iter().filter(|(_, passed)| !passed).map(|(name, _)| *name).collect();
            if wrong.is_empty() {
                continue;
            }
            if rests_on_stated_assumption(&excerpt, &report, &recording.truth) {
                println!("{}:{seed} is right only under the assumption that its report states", recording.name);
            } else {
                let (id, steps) = (format!("{}:{seed}", recording.name), excerpt.steps.join(", "));
                keep(&format!("{}-{seed}", recording.name), &files);
                writeln!(message, "\n## {id} fails {wrong:?} after {steps}\n{report}").expect("a string");
                failed.push(id);
            }
        }
    }
    println!("{checked} excerpts got a report");
    assert!(failed.is_empty(), "{message}\n{} excerpts failed: ONLY={}", failed.len(), failed.join(","));
    // A rule that no longer matches the report's wording would pass without checking anything.
    let unused: Vec<&str> = sentences::RULES.iter().map(|rule| rule.0).filter(|rule| !applied.contains(rule)).collect();
    let allowed = if seeds.count() < 100 { sentences::RULES.len() / 5 } else { 0 };
    assert!(only.is_some() || unused.len() <= allowed, "no report has these sentences: {unused:?}");
}

fn keep(name: &str, files: &Logs) {
    let Some(directory) = std::env::var_os("KEEP") else { return };
    let directory = Path::new(&directory).join(name);
    std::fs::create_dir_all(&directory).expect("a writable directory");
    files.iter().for_each(|(name, text)| std::fs::write(directory.join(name), text).expect("a writable file"));
}

#[test]
fn excerpts_never_contradict_the_recorded_truth() {
    check_excerpts(&repo::path("tests/golden/recordings"), 0..12);
}

/// Each line of `regressions.txt` names a recording and the seeds of its excerpts.
#[test]
fn excerpts_that_once_misled_the_analysis_stay_correct() {
    let to_ids = |line: &str| {
        let (recording, seeds) = line.split_once(' ').expect("a recording and its seeds");
        seeds.split(' ').map(|seed| format!("{recording}:{seed}")).collect::<Vec<_>>()
    };
    let cases: Vec<String> = include_str!("regressions.txt").lines().flat_map(to_ids).collect();
    check_selection(&repo::path("tests/golden/recordings"), 0..0, Some(cases.join(",")));
}

/// Saying less is allowed only for excerpts.
#[test]
fn whole_zookeeper_recordings_yield_every_epoch() {
    let recordings = load_recordings(&repo::path("tests/golden/recordings"));
    // A follower that lost its leader can't tell from the notifications whether that leader has been elected again.
    let recordings = recordings.iter().filter(|recording| recording.name != "zk-follower-partitioned");
    for recording in recordings.filter(|recording| recording.truth.system == "zookeeper") {
        let epochs: Vec<_> = find_tenures(&parse_logs(&recording.logs)).iter().map(|tenure| tenure.term).collect();
        let expected: Vec<_> = recording.truth.leaders.iter().map(|leader| leader.term).collect();
        assert_eq!(epochs, expected, "{}", recording.name);
    }
}

mod random {
    use super::{check_excerpts, repo};

    #[test]
    fn many_excerpts_never_contradict_the_recorded_truth() {
        let seeds = std::env::var("SEEDS").unwrap_or_else(|_| "100".into());
        let (from, until) = seeds.split_once("..").unwrap_or(("0", &seeds));
        let directory =
            std::env::var_os("RECORDINGS").map_or_else(|| repo::path("tests/golden/recordings"), Into::into);
        check_excerpts(&directory, from.parse().expect("a number")..until.parse().expect("a number"));
    }
}
