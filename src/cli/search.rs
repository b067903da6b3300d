//! `conclave-cli search`: finds a counterexample and minimizes it.

use crate::input::{FileError, read_text};
use crate::output::{Output, print_stderr, report_errors};
use crate::progress::progress_bar;
use crate::search_code::{has_only_code, search_code, search_code_for_violation};
use crate::search_report::{print_steps, report_not_found};
use crate::source::{SourceError, load_source, load_source_and_faults};
use conclave_custom::bug_search::BugSearch;
use conclave_engine::playback::Recording;
use conclave_engine::scenarios::Scenario;
use conclave_engine::search::turning_point::{Likelihood, estimate_likelihoods};
use conclave_engine::search::{Goal, MAX_RUN_TIME, Search, time_to_goal};
use conclave_engine::sim::Micros;
use conclave_formats::counterexample::{Counterexample, ExampleError, builtin_example, preferred_goal};
use conclave_formats::document::{
    SearchGoalError, find_rule_mask, parse_duration, parse_search_goal, unknown_rule_message, why_unreachable,
};
use conclave_output::report::CounterexampleReport;
use conclave_text::messages::{describe_scenario_error, search};
use conclave_text::{Words, t};
use rayon::prelude::*;
use std::process::ExitCode;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::Instant;

/// Wall-clock time between progress messages, which replace the progress bar if standard error is not a terminal.
const PROGRESS_INTERVAL: Micros = 2_000_000;

#[derive(clap::Args)]
#[command(after_help = "Examples:
  conclave-cli search raft-clean-failover --for violation --without no_log_check -o found.json
  conclave-cli search raft-clean-failover --without forget_vote --example
  conclave-cli search ELECTION.js -o bug.json")]
pub struct SearchArgs {
    /// A scenario file (JSON or YAML), a link in quotes, or the name of a built-in scenario such as raft-split-vote.
    /// Use - for standard input. The file's "faults" field limits which faults the search injects.
    file: String,
    /// The outcome to search for: "violation", "two writers", "lost write", "stale read", "leaderless for 5s",
    /// "split vote twice", or any "when" condition of a script. Required, except with --example or custom code.
    /// [default for custom code: runtime errors, two leaders in one term and failure to elect]
    #[arg(long = "for", value_name = "GOAL", value_parser = parse_goal_arg)]
    target: Option<GoalArg>,
    /// Disable a rule before searching, by name (no_log_check) or by number. Can be repeated.
    #[arg(long, value_name = "ID", value_delimiter = ',')]
    without: Vec<String>,
    /// Print the built-in counterexample for the one disabled rule instead of searching. Only the scenario's algorithm
    /// and disabled rule are used. This also covers rules that protect availability rather than safety.
    #[arg(long, conflicts_with_all = ["target", "budget", "seed", "found"])]
    example: bool,
    /// Time limit for the search, in wall-clock time.
    #[arg(long, value_parser = parse_duration, default_value = "60s")]
    budget: Micros,
    /// Random seed for the search. The same seed finds the same counterexample.
    #[arg(long, default_value_t = 1)]
    seed: u64,
    /// Read the output of earlier searches instead of searching, and print the shortest counterexample. An empty file
    /// counts as a search that found nothing.
    #[arg(long, value_name = "FOUND.json", num_args = 1.., requires = "target", conflicts_with_all = ["budget", "seed"])]
    found: Vec<String>,
    #[command(flatten)]
    output: Output,
}

/// The outcome to search for, parsed from the `--for` argument, and the argument's original text.
#[derive(Clone)]
struct GoalArg {
    goal: Goal,
    text: String,
}

fn parse_goal_arg(text: &str) -> Result<GoalArg, SearchGoalError> {
    Ok(GoalArg { goal: parse_search_goal(text)?, text: text.into() })
}

pub fn search(args: &SearchArgs) -> ExitCode {
    let (source, faults) = match load_source_and_faults(&args.file) {
        Ok(input) => input,
        Err(error) => return report_errors(&[error]),
    };
    let Recording { mut scenario, actions } = source.recordings[0].clone();
    if !actions.is_empty() {
        return report_errors(&[t!("error-base-has-interventions")]);
    }
    let mut disabled = scenario.disabled_rule_mask();
    for name in &args.without {
        let Some(rule_bits) = find_rule_mask(name, scenario.algorithm) else {
            return report_errors(&[format!("--without {name}: {}", unknown_rule_message(name, scenario.algorithm))]);
        };
        disabled |= rule_bits;
    }
    scenario.set_disabled_rules(disabled);
    let example = builtin_example(scenario.algorithm, disabled);
    let start = Instant::now();
    let elapsed = || u64::try_from(start.elapsed().as_micros()).unwrap_or(u64::MAX);
    let (bug_search, has_time) = (|| BugSearch::new(scenario.algorithm, args.seed), || elapsed() < args.budget);
    if args.target.is_none() && !args.example {
        if scenario.algorithm.code().is_none() {
            return report_errors(&[t!("search-cli-goal-required")]);
        }
        if !has_only_code(&scenario, &faults) {
            print_stderr(t!("search-cli-code-only"));
        }
        return search_code(&bug_search(), has_time, &args.output);
    }
    let Some(target) = &args.target else {
        return match example {
            Ok(example) => print_counterexample(&example, "", &[], &args.output),
            Err(error @ ExampleError::NoHarm) => report_not_found(error.to_string()),
            Err(error) => report_errors(&[error]),
        };
    };
    let preferred = preferred_goal(&scenario, target.goal);
    if !args.found.is_empty() {
        return match shortest_of_files(&args.found, &scenario, target.goal) {
            Ok(Some((minimized, at))) => {
                let named = preferred.and_then(|goal| Some((goal, time_to_goal(&minimized, goal, 2 * MAX_RUN_TIME)?)));
                let (goal, at) = named.unwrap_or((target.goal, at));
                print_found(minimized, goal, at, &target.text, &args.output)
            }
            Ok(None) => report_not_found(search::no_search_succeeded(args.found.len())),
            Err(problems) => report_errors(&problems),
        };
    }
    if let Some(reason) = why_unreachable(target.goal, &Words::for_algorithm(scenario.algorithm.id())) {
        return report_not_found(reason);
    }
    // The search for scripts is much faster than the general one, but can't start from a user's own setup.
    if target.goal == Goal::Violation
        && has_only_code(&scenario, &faults)
        && let Some(code) = search_code_for_violation(&bug_search(), has_time, &args.output)
    {
        return code;
    }
    let base_entries = scenario.script.len();
    let search = Search::new(scenario, target.goal, faults, args.seed).preferring(preferred);
    let (round, found) = match search_in_parallel(&search, args.budget, &elapsed) {
        Ok(found) => found,
        Err(rounds) => {
            let advice = if example.is_ok() { format!(" {}", t!("counterexample-cli-advice")) } else { String::new() };
            return report_not_found(search::cli_not_found(rounds, elapsed()) + &advice);
        }
    };
    let entries = found.script.len() - base_entries;
    let goal = search.goal_reached_by(&found);
    let (minimized, at) = search.minimize(found);
    print_stderr(search::cli_found(round, elapsed(), entries, minimized.script.len() - base_entries, at));
    print_found(minimized, goal, at, &target.text, &args.output)
}

/// Prints a run that reaches `goal` at time `at`. `goal_text` is the goal as the user wrote it.
fn print_found(scenario: Scenario, goal: Goal, at: Micros, goal_text: &str, output: &Output) -> ExitCode {
    let likelihoods = estimate_likelihoods(&scenario, goal, at);
    print_counterexample(&Counterexample::found(scenario, goal, at), goal_text, &likelihoods, output)
}

/// Prints the scenario file to standard output and its explanation to standard error.
fn print_counterexample(
    counterexample: &Counterexample,
    goal_text: &str,
    likelihoods: &[Likelihood],
    output: &Output,
) -> ExitCode {
    match CounterexampleReport::new(counterexample, goal_text) {
        Ok(found) => {
            print_steps(&found, likelihoods);
            output.print(found.to_scenario_file())
        }
        Err(error) => report_errors(&[describe_scenario_error(&error)]),
    }
}

/// Runs search rounds on all cores and returns the number and counterexample of the lowest-numbered successful round,
/// regardless of thread timing. If `budget` runs out, the error is the number of rounds tried.
fn search_in_parallel(
    search: &Search,
    budget: Micros,
    elapsed: &(dyn Fn() -> Micros + Sync),
) -> Result<(u64, Scenario), u64> {
    let cores = rayon::current_num_threads() as u64;
    let (mut next, mut next_report) = (0, PROGRESS_INTERVAL);
    let progress = progress_bar(budget, "{elapsed} of the time limit, {msg} rounds");
    while elapsed() < budget {
        let earliest = AtomicU64::new(u64::MAX);
        let run_round = |round: u64| {
            let should_continue = || elapsed() < budget && round < earliest.load(Ordering::Relaxed);
            let found = search.round(round, &should_continue)?;
            earliest.fetch_min(round, Ordering::Relaxed);
            Some((round, found))
        };
        let results: Vec<Option<(u64, Scenario)>> = (next..next + cores).into_par_iter().map(run_round).collect();
        if let Some(first) = results.into_iter().flatten().next() {
            return Ok(first);
        }
        next += cores;
        progress.set_position(elapsed());
        progress.set_message(next.to_string());
        if progress.is_hidden() && elapsed() > next_report {
            print_stderr(search::cli_progress(next, elapsed()));
            next_report = elapsed() + PROGRESS_INTERVAL;
        }
    }
    Err(next)
}

/// Picks from `files` the counterexample with the fewest script entries. Returns its scenario and the simulated time at
/// which it meets `goal`. Each file must have the same algorithm and disabled rules as `base`.
fn shortest_of_files(
    files: &[String],
    base: &Scenario,
    goal: Goal,
) -> Result<Option<(Scenario, Micros)>, Vec<FileError>> {
    let (mut candidates, mut problems) = (Vec::new(), Vec::new());
    for file in files {
        if read_text(file).is_ok_and(|text| text.trim().is_empty()) {
            continue;
        }
        let found = match load_source(file) {
            Ok(source) => source.recordings[0].scenario.clone(),
            Err(SourceError::Unreadable(error)) => {
                problems.push(FileError::new(file, error));
                continue;
            }
            Err(SourceError::Invalid(error)) => {
                problems.extend(error.messages().iter().map(|message| FileError::new(file, message)));
                continue;
            }
        };
        let is_same = found.algorithm == base.algorithm && found.disabled_rule_mask() == base.disabled_rule_mask();
        match time_to_goal(&found, goal, 2 * MAX_RUN_TIME).filter(|_| is_same) {
            Some(at) => candidates.push((found, at)),
            None => problems.push(FileError::new(file, t!("search-cli-mismatch"))),
        }
    }
    if !problems.is_empty() {
        return Err(problems);
    }
    if !candidates.is_empty() {
        print_stderr(search::shortest_of_searches(candidates.len(), files.len()));
    }
    Ok(candidates.into_iter().min_by_key(|(found, at)| (found.script.len(), *at)))
}
