//! Prepares a figure for a page: records its runs unless it must be live, and chooses the fallback content.

use super::block_options::BlockOptions;
use super::figure_html::{CaptionList, FigureContent, Line};
use super::recorded::{FigureInfo, FigureRun, record};
use super::still::{Embed, describe_option};
use conclave_engine::playback::{CaptionTrack, SeekTarget};
use conclave_engine::sim::Micros;
use conclave_formats::RunSource;
use conclave_formats::document::DocumentError;
use conclave_formats::replay::{player_at, replay_until};
use conclave_render::figure::FigureStage;
use conclave_render::story::{FigureStory, RecordError, key_moment};
use conclave_text::t;

/// A figure's part of an `Embed`.
pub(super) struct PageFigure {
    /// The value of the `recording` attribute, unless the figure is live.
    pub recording: Option<String>,
    /// Whether the element plays the recording only if the site has no live player.
    pub prefers_live: bool,
    /// The element's content.
    pub html: String,
    pub warning: Option<DocumentError>,
}

impl PageFigure {
    /// `embed` must have been made from `source` and `options`. If `site` is empty, the figure has no link, and is
    /// recorded even if its block asks for the live player.
    pub fn new(embed: &Embed, source: &RunSource, site: &str, options: &BlockOptions) -> PageFigure {
        let mut source = source.clone();
        source.until = source.figure_end();
        source.recordings[0].scenario.figure.get_or_insert_default();
        let source = &source;
        let choices = source.choices();
        let (choices_label, default_run) = choices.as_ref().map_or(("", 0), |it| (it.label.as_str(), it.default));
        let sources: Vec<(&str, &RunSource)> = match &choices {
            Some(choices) => choices.options.iter().map(|(label, source)| (label.as_str(), source)).collect(),
            None => vec![("", source)],
        };
        let plan = |(index, &(label, source)): (usize, &(&str, &RunSource))| {
            let story = plan_story(source, options)?;
            let is_default = index == default_run;
            let poster = match story.pressed_at {
                Some(at) => at.saturating_sub(1),
                None if is_default => embed.time(),
                None => {
                    options.still_time().or(source.figure_end()).map_or_else(|| key_moment(&story.recording), Ok)?
                }
            };
            let link = if is_default { String::new() } else { source.url.clone() };
            let span = story.span();
            let pictured = || player_at(&story.recording, poster.clamp(span.from, span.to));
            let description = if is_default { String::new() } else { describe_option(&pictured()?) };
            Ok(FigureRun { label: label.to_owned(), link, description, story, poster })
        };
        let runs: Result<Vec<FigureRun>, RecordError> = sources.iter().enumerate().map(plan).collect();
        let info =
            FigureInfo { choices_label, default_run, range: ["start", "stop"].map(|name| embed.attribute(name)) };
        let is_live = needs_engine(source, options);
        let recording = match &runs {
            _ if is_live && !site.is_empty() => None,
            Ok(runs) => Some(record(runs, &info)),
            Err(error) => Some(Err(error.clone())),
        };
        let warning = match &recording {
            Some(Err(_)) if is_live => None,
            Some(Err(reason)) if site.is_empty() => Some(t!("figure-becomes-still", reason)),
            Some(Err(reason)) => Some(t!("figure-becomes-live", reason)),
            None if choices.is_some() => Some(t!("figure-live-choices").to_owned()),
            _ => None,
        };

        let runs = runs.unwrap_or_default();
        // The key moment of a figure with a button comes after the press.
        let pressed = runs.first().map(|run| &run.story).filter(|story| story.pressed_at.is_some());
        let pressed = pressed.and_then(|story| {
            let at = options.still_time().or_else(|| key_moment(&story.recording).ok())?;
            player_at(&story.recording, at).ok()
        });
        let sim = pressed.as_ref().map_or(embed.sim(), |player| player.sim());
        let list = |(index, run): (usize, &FigureRun)| {
            let pictured = (index == default_run).then(|| run.story.slides.shown_at(sim.now()));
            CaptionList {
                label: run.label.clone(),
                is_pictured: pictured.is_some(),
                lines: story_lines(&run.story, pictured),
            }
        };
        let mut lists: Vec<CaptionList> = runs.iter().enumerate().map(list).collect();
        if lists.is_empty() {
            lists.extend(sources.iter().enumerate().map(|(index, &(label, source))| {
                let pictured = (index == default_run).then(|| sim.now());
                let end = source.figure_end().unwrap_or(Micros::MAX);
                let lines = caption_lines(&CaptionTrack::resolve(&source.recordings[0]), 0, end, pictured);
                CaptionList { label: label.to_owned(), is_pictured: pictured.is_some(), lines }
            }));
        }
        let stage = FigureStage::new(&source.recordings[0].scenario);
        let heights = runs.iter().map(|run| FigureStage::new(&run.story.recording.scenario).height());
        let cues = runs.iter().flat_map(|run| run.story.captions.cues());
        let player_size =
            (heights.fold(stage.height(), f64::max), cues.map(|cue| cue.text.chars().count()).max().unwrap_or(0));
        let href = Some(embed.href.as_str()).filter(|href| !site.is_empty() || !href.starts_with('#'));
        let content =
            FigureContent { sim, stage, alt: &embed.describe(sim), choices_label, lists: &lists, player_size, href };
        PageFigure {
            recording: recording.and_then(Result::ok),
            prefers_live: is_live || !embed.is_figure(),
            html: content.html(),
            warning: warning.map(|message| DocumentError::at_line(1, message)),
        }
    }
}

/// Whether the author asks for something that only the live figure can do.
fn needs_engine(source: &RunSource, options: &BlockOptions) -> bool {
    let language = options.get("lang").or(source.view.language.as_deref()).and_then(|tag| tag.split('-').next());
    options.get("live") == Some("true")
        || options.get("load").or(options.get("speed")).is_some()
        || source.view.speed.is_some()
        || language.is_some_and(|language| !language.eq_ignore_ascii_case(t!("figure-language")))
}

fn plan_story(source: &RunSource, options: &BlockOptions) -> Result<FigureStory, RecordError> {
    let (recording, range) = (&source.recordings[0], options.range());
    let from = match range.start.or(source.view.start) {
        Some(SeekTarget::At(at)) => Some(at),
        Some(position) => Some(replay_until(recording, position)?.now()),
        None => None,
    };
    let to = range.stop.or(source.figure_end()).filter(|&to| from.unwrap_or(0) < to);
    let is_locked = options.get("lock").map_or(source.view.locked, |value| value == "true");
    FigureStory::plan(recording, from, to, !is_locked)
}

/// `pictured` is the time that the still shows, if it shows this run.
fn caption_lines(captions: &CaptionTrack, from: Micros, to: Micros, pictured: Option<Micros>) -> Vec<Line> {
    let shown =
        pictured.filter(|&at| at >= from && captions.at(at).is_some()).and_then(|at| captions.within(from, at).last());
    let line =
        |cue: (Micros, &str)| Line { label: String::new(), caption: cue.1.to_owned(), is_pictured: Some(cue) == shown };
    captions.within(from, to).map(line).collect()
}

/// The story's captions, with the button's label where it is pressed.
fn story_lines(story: &FigureStory, pictured: Option<Micros>) -> Vec<Line> {
    let (span, captions) = (story.span(), &story.captions);
    let mut lines = caption_lines(captions, span.from, span.to, pictured);
    if let Some((at, button)) = story.pressed_at.zip(story.recording.scenario.button()) {
        let index = captions.within(span.from, span.to).take_while(|&(shown_at, _)| shown_at < at).count();
        if index == lines.len() {
            lines.push(Line::default());
        }
        lines[index].label.clone_from(&button.label);
    }
    lines
}
