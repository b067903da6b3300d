//! Prepares a run for a page of a documentation site: the custom element's attributes, and a still of the key moment.

use super::block_options::{BlockOptions, option_problem};
use super::figure::PageFigure;
use crate::export_span::still_player;
use conclave_engine::playback::player::Player;
use conclave_engine::playback::{CaptionTrack, Recording, SeekTarget};
use conclave_engine::sim::{Micros, Simulation};
use conclave_formats::document::DocumentError;
use conclave_formats::replay::{ReplayError, replay_until};
use conclave_formats::url::playback_parameters::format_url_time;
use conclave_formats::{RunSource, Setup};
use conclave_render::Theme;
use conclave_render::export::{BUNDLED_STYLESHEETS, ExportContext, ImageSize, export_figure_still, export_snapshot};
use conclave_render::story::default_start;
use conclave_text::headline::headline;
use conclave_text::{printable, t};
use serde::Serialize;

/// An SVG document and its size in pixels.
#[derive(Serialize)]
pub struct Still {
    pub svg: String,
    pub width: f64,
    pub height: f64,
}

/// A run that is ready to be put into a page.
pub struct Embed {
    /// The attributes of the `<leader-election>` element.
    pub attributes: Vec<(&'static str, String)>,
    /// The URL that opens the run in the web app.
    pub href: String,
    /// The theme that the author chose for the stills.
    pub(super) theme: Theme,
    context: ExportContext<'static>,
    /// The run at the moment that the stills show.
    player: Player,
    /// The content of a figure's element, once `record_figure` has made it.
    pub(super) figure_html: Option<String>,
}

impl Embed {
    /// Simulates the first run in `source` up to `at`, the option `still` or else its key moment. `site` is the URL of the
    /// web app.
    ///
    /// # Errors
    /// Fails if the options contradict each other, the run doesn't fit in a link, or the moment takes too long to reach.
    pub fn new(
        source: &RunSource,
        site: &str,
        options: &BlockOptions,
        at: Option<Micros>,
    ) -> Result<Embed, DocumentError> {
        let link = source.checked_url().map_err(|error| DocumentError::at_line(1, error))?;
        let recording = &source.recordings[0];
        let context = ExportContext::new(recording, "", BUNDLED_STYLESHEETS, Theme::Auto);
        let options = with_defaults(options.clone(), source, &context.captions);
        check_range(&options, source, site)?;
        let player = match at.or(options.still_time()) {
            Some(at) => replay_until(recording, SeekTarget::At(at)),
            None => key_moment_in_range(source, &options),
        };
        Ok(Embed {
            href: source.absolute_url(site),
            theme: options.get("theme").and_then(Theme::from_name).or(source.view.theme).unwrap_or_default(),
            attributes: options.into_attributes(link),
            context,
            player: player.map_err(|error| DocumentError::at_line(1, error))?,
            figure_html: None,
        })
    }

    /// Adds the recording and the fallback content of a figure, or of any run if `site` is empty. The arguments are those
    /// of `new`. Returns a warning if it can't be recorded.
    pub(super) fn record_figure(
        &mut self,
        source: &RunSource,
        site: &str,
        options: &BlockOptions,
    ) -> Option<DocumentError> {
        if !self.is_figure() && !site.is_empty() {
            return None;
        }
        let PageFigure { recording, prefers_live, html, warning } = PageFigure::new(self, source, site, options);
        // An empty `site` doesn't rule out a web app beside the script, which only the element can find.
        if prefers_live && recording.is_some() && self.attribute("live").is_none() {
            self.attributes.push(("live", "true".into()));
        }
        self.attributes.extend(recording.map(|recording| ("recording", recording)));
        self.figure_html = Some(html);
        warning
    }

    /// The state that the stills show.
    pub(super) fn sim(&self) -> &dyn Simulation {
        self.player.sim()
    }

    pub(super) fn attribute(&self, name: &str) -> Option<&str> {
        self.attributes.iter().find(|(known, _)| *known == name).map(|(_, value)| value.as_str())
    }

    fn recording(&self) -> &Recording {
        self.player.recording()
    }

    /// The simulated time that the stills show.
    pub fn time(&self) -> Micros {
        self.player.now()
    }

    pub fn is_figure(&self) -> bool {
        self.recording().scenario.figure.is_some()
    }

    /// The author's caption at the moment that the stills show, or an empty string.
    pub fn caption(&self) -> &str {
        self.context.caption(self.player.sim()).unwrap_or_default()
    }

    /// Describes the stills to a reader who can't see them. A figure's caption is left out, because it follows as text.
    pub fn alt_text(&self) -> String {
        self.describe(self.sim())
    }

    pub(super) fn describe(&self, sim: &dyn Simulation) -> String {
        let description = self.context.alt_text(&headline(&self.context.words, sim));
        let description = match self.caption() {
            caption if caption.is_empty() || self.is_figure() => description,
            caption => format!("{caption} {description}"),
        };
        with_title(self.recording(), description)
    }

    /// Draws the run. A figure's still is its stage alone, without a caption or a background.
    pub fn still(&self, theme: Theme, image_size: ImageSize) -> Still {
        let (sim, context) = (self.player.sim(), ExportContext { theme, image_size, ..self.context.clone() });
        let svg = match context.figure {
            Some(stage) => export_figure_still(sim, &context, stage),
            None => export_snapshot(sim, &context),
        };
        let [width, height] = [" width=\"", " height=\""].map(|attribute| {
            let value = svg.split(attribute).nth(1).and_then(|rest| rest.split('"').next());
            value.and_then(|value| value.parse().ok()).unwrap_or_default()
        });
        Still { svg, width, height }
    }
}

/// Describes the picture of one option of a figure's choices.
pub(super) fn describe_option(player: &Player) -> String {
    let context = ExportContext::new(player.recording(), "", BUNDLED_STYLESHEETS, Theme::Auto);
    with_title(player.recording(), context.alt_text(&headline(&context.words, player.sim())))
}

fn with_title(recording: &Recording, description: String) -> String {
    printable(&match recording.scenario.title.trim() {
        "" => description,
        title => format!("{title}: {description}"),
    })
}

/// Adds the attributes that the author left out and that the link can't express.
fn with_defaults(mut options: BlockOptions, source: &RunSource, captions: &CaptionTrack) -> BlockOptions {
    if options.get("theme").is_none() && source.view.theme.is_none() {
        options.set("theme", "page".into());
    }
    // A figure chooses its own start and height, and its link carries `until`.
    if source.recordings[0].scenario.figure.is_some() {
        return options;
    }
    if let (None, Some(until)) = (options.get("stop"), source.until.filter(|&until| until > 0)) {
        options.set("stop", format_url_time(until));
    }
    // A link that was made from a scenario file has no start position.
    if options.get("start").is_none() && source.link.is_none() && source.url.contains("?s=") {
        let start = opening_time(&source.recordings[0], captions);
        let is_before_stop = options.range().stop.is_none_or(|stop| start < stop);
        options.set("start", format_url_time(if is_before_stop { start } else { 0 }));
    }
    if options.get("height").is_none() {
        options.set("height", "auto".into());
    }
    options
}

/// Where the player opens: no later than the first caption or fault, so that pressing Play shows it.
fn opening_time(recording: &Recording, captions: &CaptionTrack) -> Micros {
    let scenario = &recording.scenario;
    let story = || default_start(recording, captions).unwrap_or(0);
    let preview = || Setup::from_scenario(scenario.clone()).preview_time();
    match (scenario.is_narrated(), scenario.script.is_empty()) {
        (true, _) => story(),
        (false, true) => preview(),
        (false, false) => preview().min(story()),
    }
}

fn check_range(options: &BlockOptions, source: &RunSource, site: &str) -> Result<(), DocumentError> {
    let range = options.range();
    let has_story = source.recordings[0].scenario.figure.is_some() || site.is_empty();
    let loops = options.get("loop") == Some("true") && !has_story;
    match (range.start, range.stop.or(source.view.stop).or(source.until.filter(|&until| until > 0))) {
        (Some(SeekTarget::At(start)), Some(stop)) if start >= stop => {
            Err(option_problem("start", t!("error-option-start-after-stop")))
        }
        (_, None) if loops => Err(option_problem("loop", t!("error-option-needs-stop"))),
        _ => Ok(()),
    }
}

/// The run at its default moment, or at the nearer end of the range that the player covers if that moment is outside it.
fn key_moment_in_range(source: &RunSource, options: &BlockOptions) -> Result<Player, ReplayError> {
    let (recording, range) = (&source.recordings[0], options.range());
    let player = still_player(source, recording, None)?;
    let limit = match (range.start, range.stop) {
        (_, Some(stop)) if player.now() > stop => SeekTarget::At(stop),
        (Some(SeekTarget::At(start)), _) if start <= player.now() => return Ok(player),
        (Some(SeekTarget::At(start)), _) => SeekTarget::At(start),
        (Some(position), _) => SeekTarget::At(replay_until(recording, position)?.now().max(player.now())),
        (None, _) => return Ok(player),
    };
    replay_until(recording, limit)
}
