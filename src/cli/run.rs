//! `conclave-cli run`: runs a scenario and prints its events and summary.

use crate::input::{format_problem, format_warning};
use crate::output::{Output, print_stderr, report_errors};
use crate::source::{SourceError, last_action_time, load_source};
use conclave_engine::playback::Recording;
use conclave_engine::playback::player::Moment;
use conclave_engine::scenarios::ScenarioError;
use conclave_engine::sim::{Micros, Simulation};
use conclave_formats::document::{duration_to_string, format_scenario_json, parse_duration};
use conclave_formats::replay::ReplayError;
use conclave_formats::syntax::append_json_line;
use conclave_formats::{RunSource, RunSourceError};
use conclave_output::report::run_summary::RunSummary;
use conclave_output::report::{
    DisabledRulesLine, EventLine, MAX_SHIVIZ_EVENTS, ShivizWriter, describe_controls, describe_run, long_run_note,
    replay_events, replay_to, story_end,
};
use conclave_text::messages::describe_scenario_error;
use conclave_text::{format_duration, format_number, t, title_and_summary};
use serde::Serialize;
use std::io;
use std::io::Write;
use std::process::ExitCode;
use std::time::Instant;

#[derive(clap::Args)]
#[command(after_help = "Examples:
  conclave-cli run raft-split-vote --text
  conclave-cli run '#/play/zab?n=3&seed=7' --until 2s --events
  conclave-cli run raft-split-vote --document -o scenario.json")]
pub struct RunArgs {
    /// A scenario file (JSON or YAML), a link in quotes, or the name of a built-in scenario such as raft-split-vote.
    /// Use - for standard input.
    file: String,
    /// Simulated time to stop at, such as 500ms, 10s or 2min. [default: the file's until field, the link's stop time
    /// or position, or 10s; --text goes on to the end of a story with captions]
    #[arg(long, value_parser = parse_duration)]
    until: Option<Micros>,
    /// Override the scenario's random seed.
    #[arg(long)]
    seed: Option<u64>,
    /// The option of a figure's choices to run. [default: the figure's default option]
    #[arg(long, value_name = "LABEL")]
    choice: Option<String>,
    /// Print each failover, the outcome and a short timeline instead of JSON.
    #[arg(long, conflicts_with_all = ["events", "shiviz", "document"])]
    text: bool,
    /// Print each event as a line of JSON before the summary.
    #[arg(long)]
    events: bool,
    /// Print the events as a ShiViz log instead of the summary.
    #[arg(long, conflicts_with = "events")]
    shiviz: bool,
    /// Print the scenario as a JSON file instead of running it.
    #[arg(long, conflicts_with_all = ["events", "shiviz", "until"])]
    document: bool,
    #[command(flatten)]
    output: Output,
}

pub fn run(args: &RunArgs) -> ExitCode {
    let source = match load_source(&args.file) {
        Ok(source) => source,
        Err(SourceError::Invalid(RunSourceError::Document(problems))) if args.file != "-" => {
            let lines: Vec<String> = problems.iter().map(|problem| format_problem(&args.file, 0, problem)).collect();
            return report_errors(&lines);
        }
        Err(error) => return report_errors(&[error]),
    };
    source.warnings.iter().for_each(|problem| print_stderr(format_warning(&args.file, 0, problem)));
    let source = match source.choose(args.choice.as_deref()) {
        Ok(source) => source,
        Err(error) => return report_errors(&[error]),
    };
    if args.document {
        let format = |recording| {
            let mut recording = with_seed(recording, args);
            recording.scenario.until = source.until_for_file();
            format_scenario_json(&recording)
        };
        return args.output.print(source.recordings.iter().map(format).collect::<String>());
    }
    let runs = match plan_runs(&source, args) {
        Ok(runs) => runs,
        Err(error) => return report_errors(&[error]),
    };
    if let Some(note) = runs.iter().find_map(|(recording, until)| long_run_note(recording, until.at)) {
        print_stderr(format_args!("note: {note}"));
    }
    let mut invalid = None;
    let code = args.output.write_with(|out| {
        invalid = print_runs(&source, runs, args, &mut Printer { out, buffer: Vec::new() })?.err();
        Ok(())
    });
    invalid.map_or(code, |error| report_errors(&[describe_scenario_error(&error)]))
}

fn with_seed(recording: &Recording, args: &RunArgs) -> Recording {
    let mut recording = recording.clone();
    recording.scenario.seed = args.seed.unwrap_or(recording.scenario.seed);
    recording
}

/// The source's run, or both runs of a comparison, each with the moment at which it ends.
fn plan_runs(source: &RunSource, args: &RunArgs) -> Result<Vec<(Recording, Moment)>, ReplayError> {
    let plan = |recording: &Recording| {
        let recording = with_seed(recording, args);
        let until = match args.until {
            Some(at) => Moment { at, steps: u64::MAX },
            None if args.text => story_end(source, &recording)?,
            None => source.end_moment(&recording)?,
        };
        Ok((recording, until))
    };
    source.recordings.iter().map(plan).collect()
}

fn print_runs(
    source: &RunSource,
    runs: Vec<(Recording, Moment)>,
    args: &RunArgs,
    printer: &mut Printer<impl Write>,
) -> io::Result<Result<(), ScenarioError>> {
    let mut divergence = None;
    for (index, (mut recording, until)) in runs.into_iter().enumerate() {
        if args.text {
            name_builtin(&args.file, &mut recording);
            write!(printer.out, "{}", if index > 0 { "\n" } else { "" })?;
        }
        match print_run(&recording, until, args, printer)? {
            Ok(simulation) => {
                if args.text && args.until.is_none() {
                    write!(printer.out, "{}", describe_controls(source, &recording))?;
                }
                if args.until.is_none() && !source.has_end() {
                    warn_if_actions_remain(&recording, until.at);
                }
                // A replay can only be compared with the shared run if it has the same seed and end.
                let is_as_shared = source.view.stop.is_none() && args.until.is_none() && args.seed.is_none();
                if is_as_shared && let (Some(link), Some(simulation)) = (&source.link, simulation) {
                    divergence = divergence.or_else(|| link.divergence_message(index, &recording, simulation.as_ref()));
                }
            }
            Err(error) => return Ok(Err(error)),
        }
    }
    if let Some(notice) = source.link.as_ref().and_then(|link| link.notice(divergence)) {
        print_stderr(notice);
    }
    Ok(Ok(()))
}

/// Gives a built-in scenario its title, which comes from the catalog.
fn name_builtin(argument: &str, recording: &mut Recording) {
    if let Some((title, _)) = title_and_summary(argument).filter(|_| recording.scenario.title.is_empty()) {
        recording.scenario.title = title.into();
    }
}

/// Warns if the run ends before a script entry or a recorded user action is due.
fn warn_if_actions_remain(recording: &Recording, end: Micros) {
    if let Some(last) = last_action_time(recording).filter(|&last| last > end) {
        print_stderr(t!("notice-run-ends-early", end = duration_to_string(end), last = duration_to_string(last)));
    }
}

/// Simulates a run and prints it in the requested format. Returns the final simulation, or `None` if the output reached
/// its limit before the end of the run.
#[allow(clippy::type_complexity, reason = "I/O errors and scenario errors are handled separately")]
fn print_run(
    recording: &Recording,
    until: Moment,
    args: &RunArgs,
    printer: &mut Printer<impl Write>,
) -> io::Result<Result<Option<Box<dyn Simulation>>, ScenarioError>> {
    if args.text {
        return match describe_run(recording, until) {
            Ok((text, simulation)) => write!(printer.out, "{text}").map(|()| Ok(Some(simulation))),
            Err(error) => Ok(Err(error)),
        };
    }
    let start = Instant::now();
    let algorithm = recording.scenario.algorithm;
    let (mut write_result, mut is_complete) = (Ok(()), true);
    let replay = if args.events || args.shiviz {
        let mut clocks = ShivizWriter::new(recording);
        if args.shiviz {
            write!(printer.out, "{}", ShivizWriter::header())?;
        } else if let Some(head) = DisabledRulesLine::from_recording(recording) {
            printer.print(&head)?;
        }
        replay_events(recording, until, &mut |event, simulation| {
            write_result = if args.shiviz {
                let mut text = String::new();
                is_complete = clocks.write_event(event, simulation, &mut text);
                write!(printer.out, "{text}")
            } else {
                printer.print(&EventLine::new(event, simulation, algorithm))
            };
            write_result.is_ok() && is_complete
        })
    } else {
        // The shortest history is enough for the facts and the digest.
        replay_to(recording, until, 1)
    };
    write_result?;
    let simulation = match replay {
        Ok(replay) => replay,
        Err(error) => return Ok(Err(error)),
    };
    if !args.shiviz {
        let wall_ms = u64::try_from(start.elapsed().as_millis()).unwrap_or(u64::MAX);
        let summary = RunSummary::new(simulation.as_ref(), algorithm, Some(wall_ms));
        printer.print(&summary)?;
    }
    printer.out.flush()?;
    if !is_complete {
        let [at, end] = [simulation.now(), until.at].map(format_duration);
        let limit = format_number(MAX_SHIVIZ_EVENTS);
        print_stderr(format_args!(
            "warning: a ShiViz log is limited to {limit} events, so it ends at {at} instead of {end}; --events has no limit"
        ));
    }
    Ok(Ok(is_complete.then_some(simulation)))
}

struct Printer<W: Write> {
    out: W,
    /// The buffer for one line of output. It is reused, because a run can print millions of lines.
    buffer: Vec<u8>,
}

impl<W: Write> Printer<W> {
    fn print(&mut self, value: &impl Serialize) -> io::Result<()> {
        self.buffer.clear();
        append_json_line(value, &mut self.buffer);
        self.out.write_all(&self.buffer)
    }
}
