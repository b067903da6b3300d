//! `conclave-cli export`: exports a run in formats that need no JavaScript.

use crate::export_format::{Format, FormatFlags};
use crate::export_raster::{render_gif, render_png};
use crate::output::{Output, print_stderr, report_errors};
use crate::source::{last_action_time, link_or_warn, load_source};
use conclave_engine::playback::Recording;
use conclave_engine::playback::player::Player;
use conclave_engine::sim::Micros;
use conclave_formats::RunSource;
use conclave_formats::document::parse_duration;
use conclave_formats::replay::ReplayError;
use conclave_output::{SpanRequest, press_button, unpressed_button_note};
use conclave_raster::DEFAULT_GIF_WIDTH;
use conclave_render::Theme;
use conclave_render::export::{
    BUNDLED_STYLESHEETS, ExportContext, ImageSize, SpanKind, export_animation, export_mermaid, export_sequence,
    export_snapshot, export_spacetime, export_steps, export_transcript,
};
use conclave_text::{format_instant, title_and_summary};
use std::error::Error;
use std::io::{self, IsTerminal};
use std::process::ExitCode;

#[derive(clap::Args)]
#[command(after_help = "Examples:
  conclave-cli export raft-split-vote --svg -o cluster.svg
  conclave-cli export raft-clean-failover --gif -o failover.gif
  conclave-cli export raft-stale-leader --at 2s --theme dark -o two-leaders.png
  conclave-cli export raft-split-vote --mermaid --from 100ms --to 200ms

Without a format option, an output file that ends in .svg, .png or .gif selects the format.
By default, a GIF starts at the first caption or just before the first fault, and ends when the
cluster has settled.")]
pub struct ExportArgs {
    /// A scenario file (JSON or YAML), a link in quotes, or the name of a built-in scenario such as raft-split-vote.
    /// Use - for standard input.
    #[arg(value_name = "LINK|FILE")]
    run: String,
    #[command(flatten)]
    format: FormatFlags,
    /// The time to show, such as 500ms or 2s. [default: the link's time, the file's until field, or the run's key
    /// moment, such as a rejected write or a failover]
    #[arg(long, value_parser = parse_duration)]
    at: Option<Micros>,
    /// Start of the time range. [default: the start of the story, or of the latest election or write. With --at or
    /// --to, one second before the end, or later if that is too much to export]
    #[arg(long, value_parser = parse_duration)]
    from: Option<Micros>,
    /// End of the time range. [default: the --at time, or the end of that story, election or write]
    #[arg(long, value_parser = parse_duration)]
    to: Option<Micros>,
    /// The option of a figure's choices to show. [default: the figure's default option]
    #[arg(long, value_name = "LABEL")]
    choice: Option<String>,
    /// Press the figure's button at the end of its script, and show what follows.
    #[arg(long)]
    press: bool,
    /// Color theme: light, dark, or auto to follow the viewer's system. A GIF or PNG is light unless you
    /// choose dark. [default: the link's theme, or auto]
    #[arg(long, value_parser = parse_theme)]
    theme: Option<Theme>,
    /// Use a phone layout that is 375 pixels wide and has full-size text.
    #[arg(long, conflicts_with_all = ["sequence", "space_time", "transcript", "mermaid"])]
    phone: bool,
    /// Width of a GIF or PNG in pixels, from 200 to 2000. [default: 800 for a GIF, twice the SVG's width for a PNG]
    #[arg(long, value_name = "PIXELS", value_parser = clap::value_parser!(u16).range(200..=2000))]
    width: Option<u16>,
    /// The URL to print on the image instead of the run's own link.
    #[arg(long)]
    link: Option<String>,
    /// Base URL of the web app, prepended to links that start with #.
    #[arg(long, value_name = "URL")]
    base: Option<String>,
    #[command(flatten)]
    output: Output,
}

#[derive(Debug, thiserror::Error)]
#[error("expected auto, light or dark")]
struct ThemeError;

/// An option that doesn't fit the selected format.
#[derive(Debug, thiserror::Error)]
enum OptionError {
    #[error("cannot write binary data to a terminal; add -o FILE.{0} or redirect the output")]
    Terminal(&'static str),
    #[error("--width applies only to --gif and --png")]
    Width,
    #[error("a PNG shows one point in time; use --at instead of --from and --to")]
    Range,
}

fn parse_theme(name: &str) -> Result<Theme, ThemeError> {
    Theme::from_name(name).ok_or(ThemeError)
}

pub fn export(args: &ExportArgs) -> ExitCode {
    match render(args) {
        Ok(bytes) => args.output.print(bytes),
        Err(error) => report_errors(&[error]),
    }
}

fn check_options(args: &ExportArgs, format: Format) -> Result<(), OptionError> {
    if format.is_raster() && args.output.file().is_none() && io::stdout().is_terminal() {
        Err(OptionError::Terminal(format.extension()))
    } else if !format.is_raster() && args.width.is_some() {
        Err(OptionError::Width)
    } else if format == Format::Png && args.from.or(args.to).is_some() {
        Err(OptionError::Range)
    } else {
        Ok(())
    }
}

fn render(args: &ExportArgs) -> Result<Vec<u8>, Box<dyn Error>> {
    let format = args.format.resolve(args.output.file())?;
    check_options(args, format)?;
    let mut source = load_source(&args.run)?.choose(args.choice.as_deref())?;
    if let Some((title, _)) = title_and_summary(&args.run) {
        source.recordings[0].scenario.title = title.into();
    }
    if args.press {
        press_button(&mut source)?;
    } else if let Some(note) = unpressed_button_note(&source) {
        print_stderr(format_args!("note: {note}"));
    }
    // For a comparison link, export the first run.
    let recording = &source.recordings[0];
    let base = args.base.as_deref().unwrap_or_default();
    let link = RunSource::resolve_url(args.link.as_deref().unwrap_or_else(|| link_or_warn(&source)), base);
    let theme = args.theme.or(source.view.theme).unwrap_or_default();
    let image_size = if args.phone { ImageSize::Phone } else { ImageSize::Desktop };
    let context = ExportContext { image_size, ..ExportContext::new(recording, &link, BUNDLED_STYLESHEETS, theme) };
    match format {
        Format::Svg => Ok(export_snapshot(still_player(args, &source)?.sim(), &context).into()),
        Format::Png => Ok(render_png(still_player(args, &source)?.sim(), &context, args.width)?),
        Format::Gif => {
            let bounds = gif_bounds(args, &source, recording)?;
            render_gif(recording, bounds, &context, args.width.unwrap_or(DEFAULT_GIF_WIDTH))
        }
        _ => Ok(render_span(args, format, &source, &context)?.into()),
    }
}

/// A player at the moment that a still image shows. Prints a note if that is the key moment and the script isn't over.
fn still_player(args: &ExportArgs, source: &RunSource) -> Result<Player, ReplayError> {
    let recording = &source.recordings[0];
    let player = conclave_output::still_player(source, recording, args.at)?;
    let is_default = args.at.is_none() && !source.has_position();
    // An entry that waits for a condition has no fixed time, so also count the actions that have run.
    let has_later_actions = last_action_time(recording).is_some_and(|last| last > player.now())
        || player.sim().history().actions.len() < recording.scenario.script.len();
    if is_default && has_later_actions {
        let now = format_instant(player.now());
        print_stderr(format_args!(
            "note: the image shows the run's key moment, at {now} ms, before the script has finished; use --at to choose another time"
        ));
    }
    Ok(player)
}

/// The start and end of a GIF, as far as the options, the link or the file's `until` field specify them.
fn gif_bounds(
    args: &ExportArgs,
    source: &RunSource,
    recording: &Recording,
) -> Result<(Option<Micros>, Option<Micros>), ReplayError> {
    match (args.from, args.to.or(args.at), source.view.stop) {
        // The range that an embed with this URL plays.
        (None, None, Some(stop)) if source.view.start.is_some() => {
            Ok((Some(source.player_at(recording, None)?.now()).filter(|&start| start < stop), Some(stop)))
        }
        (None, None, stop) => Ok((None, stop.or(source.figure_end()))),
        (from, to, _) => Ok((from, to)),
    }
}

/// Renders a time range of the first run in `source` in one of the text-based formats.
fn render_span(
    args: &ExportArgs,
    format: Format,
    source: &RunSource,
    context: &ExportContext,
) -> Result<String, Box<dyn Error>> {
    if format == Format::Sequence
        && args.at.or(args.from).or(args.to).is_none()
        && let Some(svg) = source.steps_player().and_then(|player| export_steps(&player, context))
    {
        return Ok(svg);
    }
    let renderer = match format {
        Format::AnimatedSvg => export_animation,
        Format::Sequence => export_sequence,
        Format::SpaceTime => export_spacetime,
        Format::Transcript => export_transcript,
        _ => export_mermaid,
    };
    let kind = match format {
        Format::AnimatedSvg => SpanKind::Animation,
        Format::SpaceTime => SpanKind::ToScale,
        _ => SpanKind::List,
    };
    SpanRequest { kind, at: args.at, from: args.from, to: args.to }.export(source, renderer, context)
}
