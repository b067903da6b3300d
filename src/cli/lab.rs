//! `conclave-cli lab`: runs an experiment on all cores and prints the measurements or their statistics.

use crate::builtin::{EXPERIMENTS, not_found};
use crate::input::{FileError, format_errors, format_warning, read_bytes, read_text};
use crate::lab_text::format_results;
use crate::output::{Output, print_stderr, report_errors};
use crate::progress::progress_bar;
use conclave_engine::lab::{Experiment, MAX_TRIALS, Samples, TrialRunner, run_seeds};
use conclave_formats::document::{parse_experiment, retired_notice_in};
use conclave_formats::syntax::to_json_line;
use conclave_output::report::{LabSummaryLine, csv_header, decode_csv, parse_csv, write_csv_rows};
use indicatif::ProgressBar;
use rayon::prelude::*;
use std::io;
use std::io::Write;
use std::path::Path;
use std::process::ExitCode;

/// Number of seeds per unit of parallel work.
const BATCH_SIZE: u64 = 64;

#[derive(clap::Args)]
#[command(after_help = "Examples:
  conclave-cli lab wide-area --trials 100 --text
  conclave-cli lab wide-area --seeds 1..50 --csv -o first.csv
  conclave-cli lab wide-area --rows first.csv --text")]
pub struct LabArgs {
    /// An experiment file (JSON or YAML), or the name of a built-in experiment such as wide-area. Use - for standard input.
    file: String,
    /// Number of seeds to run, overriding the value in the file.
    #[arg(long, value_parser = clap::value_parser!(u64).range(1..=MAX_TRIALS))]
    trials: Option<u64>,
    /// Inclusive range of seeds to run, such as 1..1000. Use it to split an experiment across machines.
    #[arg(long, value_parser = parse_seeds, conflicts_with = "trials")]
    seeds: Option<(u64, u64)>,
    /// Print the summary as a table instead of JSON.
    #[arg(long, conflicts_with = "csv")]
    text: bool,
    /// Print the raw measurements as CSV, one row per seed and case, instead of the summary.
    #[arg(long)]
    csv: bool,
    /// Read measurements saved with --csv instead of running the experiment. Repeat the option to merge several
    /// files, in seed order.
    #[arg(long, value_name = "ROWS.csv", conflicts_with_all = ["trials", "seeds"])]
    rows: Vec<String>,
    #[command(flatten)]
    output: Output,
}

#[derive(Debug, thiserror::Error)]
#[error("expected a range of whole numbers from low to high, such as 1..1000, with at most {MAX_TRIALS} seeds")]
struct SeedRangeError;

fn parse_seeds(text: &str) -> Result<(u64, u64), SeedRangeError> {
    let bounds = text.split_once("..").map(|(first, last)| (first, last.trim_start_matches('=')));
    let bounds = bounds.and_then(|(first, last)| Some((first.parse::<u64>().ok()?, last.parse::<u64>().ok()?)));
    bounds.filter(|&(first, last)| first <= last && last - first < MAX_TRIALS && last < u64::MAX).ok_or(SeedRangeError)
}

pub fn lab(args: &LabArgs) -> ExitCode {
    let text = match read_experiment(&args.file) {
        Ok(text) => text,
        Err(error) => return report_errors(&[error]),
    };
    let experiment = match parse_experiment(&text) {
        Ok(experiment) => experiment,
        Err(problems) => return report_errors(&format_errors(&args.file, 0, &problems)),
    };
    if let Some(notice) = retired_notice_in(&text) {
        print_stderr(format_warning(&args.file, 0, &notice));
    }
    let (first, trials) = match args.seeds {
        Some((first, last)) => (first, last - first + 1),
        None => (experiment.first_seed, args.trials.unwrap_or(experiment.trials)),
    };
    if let Some((file, more_files)) = args.rows.split_first() {
        return match merge_csv_files(&experiment, file, more_files) {
            Ok(samples) => args.output.write_with(|out| print_results(&experiment, &samples, args, out)),
            Err(error) => report_errors(&[error]),
        };
    }
    let progress = progress_bar(trials * experiment.cases.len() as u64, "{human_pos} of {human_len} runs, {eta} left");
    args.output.write_with(|out| {
        if !args.csv {
            let samples = run_trials(&experiment, first, trials, &progress);
            progress.finish_and_clear();
            return print_results(&experiment, &samples, args, out);
        }
        // Write the rows in blocks, so that an interrupted run keeps what it has measured.
        let block = BATCH_SIZE * rayon::current_num_threads() as u64;
        writeln!(out, "{}", csv_header(&experiment))?;
        (0..trials).step_by(block as usize).try_for_each(|done| {
            let samples = run_trials(&experiment, first + done, block.min(trials - done), &progress);
            progress.suspend(|| print_rows(&experiment, &samples, out))
        })
    })
}

/// The text of an experiment file or, if there is no such file, of the built-in experiment with that name.
fn read_experiment(argument: &str) -> Result<String, FileError> {
    if argument == "-" || Path::new(argument).is_file() || argument.contains('/') {
        return read_text(argument).map_err(|error| FileError::new(argument, error));
    }
    let builtin = EXPERIMENTS.iter().find(|(id, _)| *id == argument).map(|&(_, text)| text.to_owned());
    builtin.ok_or_else(|| {
        FileError::new(argument, not_found("experiments", argument, EXPERIMENTS.iter().map(|(id, _)| *id)))
    })
}

/// Runs `trials` seeds, starting at seed `first`, for each configuration of the experiment. Runs batches in parallel
/// and returns the measurements in seed order.
fn run_trials(experiment: &Experiment, first: u64, trials: u64, progress: &ProgressBar) -> Samples {
    let batches: Vec<(usize, u64)> = (0..experiment.cases.len())
        .flat_map(|case| (0..trials.div_ceil(BATCH_SIZE)).map(move |batch| (case, batch * BATCH_SIZE)))
        .collect();
    let run_batch = |&(case, from): &(usize, u64)| {
        // This cannot fail, because parsing validated every case.
        let mut runner = TrialRunner::for_metrics(&experiment.cases[case], &experiment.metrics).ok()?;
        let count = BATCH_SIZE.min(trials - from);
        let readings = run_seeds(&mut runner, experiment, first + from, count);
        progress.inc(count);
        Some((case, readings))
    };
    let results: Vec<Option<(usize, Vec<u64>)>> = batches.par_iter().map(run_batch).collect();
    let mut samples = Samples::empty(experiment, first);
    for (case, readings) in results.into_iter().flatten() {
        readings.chunks(experiment.metrics.len()).for_each(|trial| samples.push(case, trial));
    }
    samples
}

/// Merges the experiment's measurements from the file `first` and the files in `rest`, all saved with `--csv`.
fn merge_csv_files(experiment: &Experiment, first: &str, rest: &[String]) -> Result<Samples, FileError> {
    let read_samples = |file: &str| {
        let bytes = read_bytes(file).map_err(|error| FileError::new(file, error))?;
        decode_csv(&bytes).and_then(|text| parse_csv(experiment, &text)).map_err(|error| FileError::new(file, error))
    };
    let mut merged = read_samples(first)?;
    for file in rest {
        merged.append(&read_samples(file)?).map_err(|error| FileError::new(file, error))?;
    }
    Ok(merged)
}

fn print_rows(experiment: &Experiment, samples: &Samples, out: &mut dyn Write) -> io::Result<()> {
    let mut rows = String::new();
    for seed in samples.first_seed..samples.first_seed + samples.trials() {
        rows.clear();
        write_csv_rows(experiment, samples, seed, &mut rows);
        out.write_all(rows.as_bytes())?;
    }
    out.flush()
}

fn print_results(experiment: &Experiment, samples: &Samples, args: &LabArgs, out: &mut dyn Write) -> io::Result<()> {
    if args.csv {
        writeln!(out, "{}", csv_header(experiment))?;
        return print_rows(experiment, samples, out);
    }
    if args.text {
        return write!(out, "{}", format_results(experiment, samples));
    }
    for case in 0..experiment.cases.len() {
        for metric in 0..experiment.metrics.len() {
            if let Some(summary) = LabSummaryLine::new(experiment, samples, case, metric) {
                writeln!(out, "{}", to_json_line(&summary))?;
            }
        }
    }
    out.flush()
}
