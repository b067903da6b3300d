//! Explains the result of `conclave-cli search` on standard error.

use crate::output::{print_stderr, sanitize};
use conclave_engine::search::turning_point::{Likelihood, turning_point};
use conclave_output::report::CounterexampleReport;
use conclave_text::messages::search;
use conclave_text::{format_instant, t};
use std::process::ExitCode;

/// The most steps of a counterexample to print. A longer one is cut to its last steps and the step at which the
/// disabled rule would have applied.
const MAX_STEPS_SHOWN: usize = 40;

/// Explains why there is no counterexample, and returns exit code 1.
pub fn report_not_found(reason: String) -> ExitCode {
    print_stderr(reason);
    ExitCode::from(1)
}

/// Prints the counterexample's title, steps and outcome. With `likelihoods`, also prints the last time at which the
/// outcome was still avoidable.
pub fn print_steps(found: &CounterexampleReport, likelihoods: &[Likelihood]) {
    print_stderr(&found.title);
    if let Some(property) = &found.property {
        print_stderr(t!("counterexample-property", property));
    }
    let first_recent = found.steps.len().saturating_sub(MAX_STEPS_SHOWN);
    let mut omitted = 0;
    for (index, line) in found.steps.iter().enumerate() {
        let notes = found.rule_notes(line);
        if index < first_recent && notes.is_empty() {
            omitted += 1;
            continue;
        }
        if omitted > 0 {
            print_stderr(search::lines_omitted(std::mem::take(&mut omitted)));
        }
        print_stderr(format_args!("{:>9} ms  {}", format_instant(line.at), sanitize(&line.text)));
        notes.iter().for_each(|note| print_stderr(format_args!("{:>13} {note}", ">>")));
    }
    print_stderr(format_args!("{:>9} ms  {}", format_instant(found.end), sanitize(&found.conclusion())));
    found.verdict().into_iter().for_each(print_stderr);
    if !likelihoods.is_empty() {
        print_stderr(search::avoidable_until(turning_point(likelihoods)));
    }
}
