//! The part of `conclave-cli search` that checks custom code for runtime errors, two leaders in one term and failure to
//! elect.

use crate::output::{Output, print_stderr, report_errors};
use crate::progress::progress_bar;
use crate::search_report::{print_steps, report_not_found};
use conclave_custom::bug_search::{Bug, BugSearch, DEFAULT_ROUNDS, SearchOutcome};
use conclave_engine::scenarios::Scenario;
use conclave_engine::search::Goal;
use conclave_formats::counterexample::Counterexample;
use conclave_output::report::CounterexampleReport;
use conclave_text::messages::describe_scenario_error;
use conclave_text::{format_number, t};
use rayon::prelude::*;
use std::process::ExitCode;

/// Whether `scenario` has custom code and leaves everything else at its default, so that `BugSearch` ignores nothing.
pub fn has_only_code(scenario: &Scenario, allowed_faults: &[&str]) -> bool {
    let (title, description) = (scenario.title.clone(), scenario.description.clone());
    let default = Scenario { title, description, ..Scenario::new(scenario.algorithm) };
    scenario.algorithm.code().is_some() && allowed_faults.is_empty() && *scenario == default
}

/// Searches for every kind of bug and prints the result.
pub fn search_code(search: &BugSearch, has_time: impl Fn() -> bool, output: &Output) -> ExitCode {
    match run_rounds(search, has_time) {
        (SearchOutcome { runs, bug: Some(bug) }, _) => print_bug(bug, runs, output),
        (SearchOutcome { runs, .. }, true) => {
            report_not_found(t!("search-cli-code-not-found", runs = format_number(runs)))
        }
        (SearchOutcome { runs, .. }, false) => {
            report_not_found(t!("search-cli-code-out-of-time", runs = format_number(runs)))
        }
    }
}

/// Searches for a violated invariant and prints the result. Returns `None` if none is found.
pub fn search_code_for_violation(search: &BugSearch, has_time: impl Fn() -> bool, output: &Output) -> Option<ExitCode> {
    let (SearchOutcome { runs, bug }, _) = run_rounds(&search.safety_only(), has_time);
    if bug.is_none() {
        print_stderr(t!("search-cli-code-not-found", runs = format_number(runs)));
    }
    Some(print_bug(bug?, runs, output))
}

/// Runs rounds on all cores, up to the first one that finds a bug. The flag is false if time ran out before the last
/// round. The first round always runs.
fn run_rounds(search: &BugSearch, has_time: impl Fn() -> bool) -> (SearchOutcome, bool) {
    let rounds: Vec<u64> = (0..DEFAULT_ROUNDS).collect();
    let progress = progress_bar(DEFAULT_ROUNDS, "{pos} of {len} rounds");
    let mut runs = 0;
    for batch in rounds.chunks(rayon::current_num_threads()) {
        if runs > 0 && !has_time() {
            return (SearchOutcome { runs, bug: None }, false);
        }
        for outcome in batch.par_iter().map(|&round| search.round(round)).collect::<Vec<_>>() {
            runs += outcome.runs;
            if outcome.bug.is_some() {
                return (SearchOutcome { runs, ..outcome }, true);
            }
        }
        progress.inc(batch.len() as u64);
    }
    (SearchOutcome { runs, bug: None }, true)
}

/// Prints the scenario file to standard output and its explanation to standard error.
fn print_bug(Bug { kind, scenario, at, description, .. }: Bug, runs: u64, output: &Output) -> ExitCode {
    print_stderr(t!("search-cli-code-found", runs = format_number(runs)));
    let scenario = Scenario { title: kind.title().into(), description: description.clone(), ..scenario };
    match CounterexampleReport::new(&Counterexample::found(scenario, Goal::Violation, at), "") {
        Ok(report) => {
            let report = CounterexampleReport { title: kind.title().into(), outcome: description, ..report };
            print_steps(&report, &[]);
            output.print(report.to_scenario_file())
        }
        Err(error) => report_errors(&[describe_scenario_error(&error)]),
    }
}
