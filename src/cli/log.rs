//! `conclave-cli log`: analyzes a real cluster's logs and reports each leader change and its cause.

use crate::log_input::open_logs;
use crate::output::{Output, print_stderr, report_errors, sanitize};
use conclave_formats::syntax::to_json_line;
use conclave_logs::analyze::{ClusterLog, find_tenures};
use conclave_logs::pipeline::{LogError, parse_input};
use conclave_logs::replay::{ObservedRun, find_violations};
use conclave_logs::report::{LogSummary, build_report, cite_briefly, format_trace, trace_lines};
use conclave_render::Theme;
use conclave_render::export::BUNDLED_STYLESHEETS;
use std::io;
use std::io::Write;
use std::process::ExitCode;
use std::time::{SystemTime, UNIX_EPOCH};

#[derive(clap::Args)]
#[command(after_help = "Examples:
  conclave-cli log N1.log N2.log N3.log --text
  conclave-cli log N1.log N2.log N3.log --svg -o LEADERS.svg")]
pub struct LogArgs {
    /// Log files, folders or archives (.zip, .tar, .tar.gz or .gz). Use - for standard input.
    #[arg(required = true)]
    files: Vec<String>,
    /// The Sentinel master, lease or system to report on if the logs have several. The default is the most active one.
    #[arg(long, value_name = "NAME")]
    group: Option<String>,
    /// Print each event as a line of JSON before the summary.
    #[arg(long)]
    events: bool,
    /// Print a short plain-text report instead of JSON.
    #[arg(long, conflicts_with = "events")]
    text: bool,
    /// With --text, add the members, the timeline, all checks and a matching simulation.
    #[arg(long, requires = "text")]
    details: bool,
    /// Print an SVG image of the leadership timeline and the cluster just after the first leader change.
    #[arg(long, conflicts_with_all = ["events", "text"])]
    svg: bool,
    /// Print an animated SVG image that steps through the leader changes and needs no JavaScript.
    #[arg(long, conflicts_with_all = ["events", "text", "svg"])]
    animated_svg: bool,
    /// Print an SVG sequence diagram of the events around the leader changes.
    #[arg(long, conflicts_with_all = ["events", "text", "svg", "animated_svg"])]
    sequence: bool,
    /// Print the sequence diagram in Mermaid syntax.
    #[arg(long, conflicts_with_all = ["events", "text", "svg", "animated_svg", "sequence"])]
    mermaid: bool,
    #[command(flatten)]
    output: Output,
}

pub fn log(args: &LogArgs) -> ExitCode {
    let now = SystemTime::now().duration_since(UNIX_EPOCH).ok().and_then(|now| i64::try_from(now.as_micros()).ok());
    let input = open_logs(&args.files).map_err(LogError::from);
    let log = match input.and_then(|input| parse_input(input, now.unwrap_or(0), args.group.as_deref(), &mut |_, _| ()))
    {
        Ok(log) => log,
        Err(error) => return report_errors(&[error]),
    };
    // The text report includes these notes.
    if !args.text {
        log.input_notes().iter().for_each(|note| print_stderr(sanitize(note)));
        group_hint(&log, args).into_iter().for_each(print_stderr);
    }
    args.output.write_with(|out| print_analysis(&log, args, out))
}

fn group_hint(log: &ClusterLog, args: &LogArgs) -> Option<String> {
    (log.groups.len() > 1 && args.group.is_none()).then(|| "Use --group NAME to report on another group.".into())
}

fn print_analysis(log: &ClusterLog, args: &LogArgs, out: &mut dyn Write) -> io::Result<()> {
    let tenures = find_tenures(log);
    let report = build_report(log, &tenures);
    if args.text {
        let violations = find_violations(log, &tenures).unwrap_or_default();
        let violations = violations.into_iter().map(|(text, citations)| cite_briefly(&text, citations, log));
        let (body, ending) = match args.details {
            true => (report.cited_lines(log), report.advice_lines()),
            false => (report.brief_lines(log), vec![format!("{} Use --details for more.", report.scope())]),
        };
        for line in violations.chain(body).chain(group_hint(log, args)).chain(ending) {
            writeln!(out, "{}", sanitize(&line))?;
        }
        return out.flush();
    }
    if args.svg || args.animated_svg || args.sequence || args.mermaid {
        if let Some(run) = ObservedRun::parse(&format_trace(log, &tenures, &report)) {
            let (at, window, styles) = (run.initial_time(), run.initial_range(), &BUNDLED_STYLESHEETS);
            let diagram = match args {
                LogArgs { animated_svg: true, .. } => run.export_animation(window, styles, Theme::Auto),
                LogArgs { sequence: true, .. } => run.export_sequence_diagram(window, styles, Theme::Auto),
                LogArgs { mermaid: true, .. } => run.export_mermaid(window),
                _ => run.export_snapshot((at, run.events_until(at)), window, styles, Theme::Auto),
            };
            write!(out, "{diagram}")?;
        }
        return out.flush();
    }
    if args.events {
        for event in trace_lines(log, &tenures) {
            writeln!(out, "{}", to_json_line(&event))?;
        }
    }
    let summary = LogSummary::new(log, &tenures, &report).with_violations(find_violations(log, &tenures));
    writeln!(out, "{}", to_json_line(&summary))?;
    out.flush()
}
