//! Opens the run that the iframe's URL or a `load` command names. A run that can't be opened is never replaced by another.

use super::figure;
use super::state::Embed;
use crate::ui::browser::error_message::ErrorMessage;
use crate::ui::browser::history;
use crate::ui::browser::host_messages::post_event;
use crate::ui::browser::loading::chunk_macro::{ChunkLoadError, chunk};
use crate::ui::browser::loading::protocols;
use crate::ui::browser::media::prefers_reduced_motion;
use crate::ui::features::code_editor::{self, Arrival};
use crate::ui::features::url_loading::MissingEngine;
use crate::ui::session::Session;
use conclave_engine::playback::{CaptionTrack, Recording, SeekTarget};
use conclave_engine::scenarios::Scenario;
use conclave_engine::scenarios::algorithm_registry::Algorithm;
use conclave_engine::sim::Micros;
use conclave_formats::Setup;
use conclave_formats::document::{DocumentError, named_algorithm, parse_scenario_file};
use conclave_formats::embed::{Event, missing_run_message};
use conclave_formats::link::ShareLink;
use conclave_formats::url::{AppRoute, Page, RouteError, RunSpec, ViewOptions};
use conclave_render::story::default_start;
use conclave_state::figure_playback::FigureRange;
use conclave_text::t;
use leptos::prelude::*;
use leptos::task::tick;

enum Source {
    Setup(Setup),
    Link(ShareLink),
    File(Recording),
}

impl Source {
    fn from_route(route: AppRoute) -> Result<Source, ErrorMessage> {
        if let Some(message) = missing_run_message(&route) {
            return Err(ErrorMessage(message));
        }
        match route.page {
            Page::Play(RunSpec::Shared(link)) | Page::Embed(RunSpec::Shared(link)) => Ok(Source::from_link(link)),
            Page::Play(run) | Page::Embed(run) => Ok(Source::Setup(run.setup())),
            _ => Err(t!("embed-link-not-a-run").into()),
        }
    }

    /// The link to a file with captions or a figure has the file's `until` as its position.
    fn from_link(link: ShareLink) -> Source {
        if !link.replay_checks.is_empty() || !link.scenarios()[0].is_narrated() {
            return Source::Link(link);
        }
        let mut recording = link.recordings().swap_remove(0);
        recording.scenario.until = Some(link.moment.at).filter(|&at| at > 0);
        Source::File(recording)
    }

    /// Where the run stops, unless it opens later than that.
    fn end(&self) -> Option<Micros> {
        match self {
            Source::Setup(_) => None,
            Source::Link(link) => link.recordings()[0].story_end(),
            Source::File(recording) => recording.scenario.until,
        }
    }

    fn has_writes(&self) -> bool {
        match self {
            Source::Setup(setup) => setup.scenario.script.iter().any(|entry| entry.action.is_write()),
            Source::Link(link) => link.recordings()[0].has_writes(),
            Source::File(recording) => recording.has_writes(),
        }
    }

    fn scenario(&self) -> &Scenario {
        match self {
            Source::Setup(setup) => &setup.scenario,
            Source::Link(link) => &link.scenarios()[0],
            Source::File(recording) => &recording.scenario,
        }
    }
}

impl From<ChunkLoadError> for ErrorMessage {
    fn from(_: ChunkLoadError) -> ErrorMessage {
        t!("notice-load-failed").into()
    }
}

#[derive(Clone)]
pub enum Load {
    /// The run in the iframe's URL, whose code has already been loaded.
    OwnUrl,
    Url(String),
    Document(String),
}

impl Load {
    /// Returns false if the reader declines to run its custom code.
    pub async fn open(self, embed: Embed) -> Result<bool, ErrorMessage> {
        let prepared = match self {
            Load::OwnUrl => Some((Source::from_route(history::current_route())?, embed.view())),
            Load::Url(fragment) => prepare_url(embed, fragment).await?,
            Load::Document(text) => prepare_document(embed, text).await?,
        };
        let Some((source, view)) = prepared else { return Ok(false) };
        show(embed, source, view).await?;
        Ok(true)
    }
}

/// A run whose code has been loaded, or `None` if the reader declined that.
type Prepared = Result<Option<(Source, ViewOptions)>, ErrorMessage>;

/// Reads the run that a URL fragment names. If the URL has any error, nothing is loaded.
async fn prepare_url(embed: Embed, fragment: String) -> Prepared {
    let code = AppRoute::parse(&fragment).pending_code().filter(|algorithm| algorithm.code() != Some(""));
    if !load_code(code, embed.session()).await? {
        return Ok(None);
    }
    while let Some(missing) = MissingEngine::for_route(&AppRoute::parse(&fragment)) {
        missing.load().await?;
    }
    let route = AppRoute::parse(&fragment);
    let (view, mistake) = (route.view.clone(), route.errors.first().map(RouteError::to_string));
    let source = Source::from_route(route)?;
    match mistake {
        Some(message) => Err(ErrorMessage(message)),
        None => Ok(Some((source, ViewOptions { autoplay: false, ..view }))),
    }
}

/// Reads a scenario file, to be shown with the options in the iframe's URL.
async fn prepare_document(embed: Embed, text: String) -> Prepared {
    if let Some(algorithm) = find_algorithm(text.clone()).await? {
        protocols::load_protocol(algorithm).await?;
    }
    let file = match read_file(text.clone()).await? {
        Ok(file) => file,
        Err(errors) => {
            let code = errors.iter().find_map(DocumentError::pending_code);
            if code.is_none() {
                // An error message may point to another protocol's preset or setting.
                protocols::load_all_protocols().await?;
            }
            if !load_code(code, embed.session()).await? {
                return Ok(None);
            }
            read_file(text).await??
        }
    };
    let mut view = embed.view();
    if embed.is_player() {
        view.autoplay = embed.session().playing().get_untracked();
    }
    Ok(Some((Source::File(file), view)))
}

chunk! { document:
    fn find_algorithm(text: String) -> Option<Algorithm> { named_algorithm(&text) }
}

chunk! { document:
    fn read_file(text: String) -> Result<Recording, Vec<DocumentError>> { parse_scenario_file(&text) }
}

/// Loads a run's custom code, if it has any, once the reader agrees. Returns whether the run can be opened.
async fn load_code(code: Option<Algorithm>, session: Session) -> Result<bool, ErrorMessage> {
    match code {
        Some(algorithm) => code_editor::receive(session, Arrival::Inline(algorithm)).await,
        None => Ok(true),
    }
}

/// Replaces the content with a run. `view` supplies its start, its speed and whether it plays.
async fn show(embed: Embed, source: Source, view: ViewOptions) -> Result<(), ErrorMessage> {
    let session = embed.session();
    let is_first = !untrack(|| embed.has_run());
    let scenario = source.scenario();
    let is_figure = scenario.figure.is_some();
    let until = source.end();
    let has_position = view.start.is_some() || !is_figure && matches!(source, Source::Link(_));
    // Fail before the current content is touched.
    scenario.open()?;
    if is_figure {
        figure::preload().await?;
    }
    if scenario.shows_values() || !is_figure && source.has_writes() {
        figure::load_values().await?;
    }
    if !is_first && (is_figure || embed.is_figure()) {
        embed.clear();
        tick().await;
    }
    session.set_captioned(is_figure || !scenario.captions.is_empty());
    let plays = view.autoplay && !prefers_reduced_motion();
    let mut warnings = open(session, source, &view, is_first && !plays)?;
    if let Some(speed) = view.speed {
        session.set_nearest_speed(speed);
    }
    if is_first {
        let is_relevant = |error: &&RouteError| **error != RouteError::LoopWithoutStop || !is_figure && until.is_none();
        let errors = history::current_route().errors;
        warnings.splice(..0, errors.iter().filter(is_relevant).map(RouteError::message_with_fallback));
    }
    let start = has_position.then(|| session.now().get_untracked());
    let end = embed.view().stop.or(until.filter(|&until| start.unwrap_or(0) < until));
    if is_figure {
        embed.show_figure(figure::load_view(embed, FigureRange { start, end }).await?);
    } else {
        session.set_playing(plays);
        // Show only the first warning. Space is tight, and a reader can't fix it anyway.
        if let Some(warning) = warnings.first() {
            session.show_notice(warning.clone());
        }
        embed.show_player(end);
    }
    warnings.into_iter().for_each(|warning| embed.warn(warning));
    tick().await;
    post_event(&Event::Ready { title: untrack(|| embed.title()), at: session.now().get_untracked(), is_figure });
    Ok(())
}

/// Opens the run in the session, paused, and returns warnings. Without a start position, a file with captions opens
/// where its story begins, and any other file at a representative moment. So does a setup if it `shows_preview`.
fn open(
    session: Session,
    source: Source,
    view: &ViewOptions,
    shows_preview: bool,
) -> Result<Vec<String>, ErrorMessage> {
    let recording = match source {
        Source::Link(link) => return Ok(session.open_link(&link.without_notice(), view.start)?),
        Source::File(recording) => recording,
        Source::Setup(setup) => {
            let start = view.start.unwrap_or(SeekTarget::At(if shows_preview { setup.preview_time() } else { 0 }));
            session.start_run(setup);
            return Ok(seek_warning(session.seek_bounded(start)));
        }
    };
    let find_start = || match &recording.scenario {
        // A figure plans its own story.
        Scenario { figure: Some(_), .. } => 0,
        scenario if scenario.is_narrated() => {
            default_start(&recording, &CaptionTrack::resolve(&recording)).unwrap_or(0)
        }
        scenario => Setup::from_scenario(scenario.clone()).preview_time(),
    };
    let start = view.start.unwrap_or_else(|| SeekTarget::At(find_start()));
    Ok(seek_warning(session.open_recording(recording, start)?))
}

fn seek_warning(has_arrived: bool) -> Vec<String> {
    if has_arrived { Vec::new() } else { vec![t!("url-seek-too-far").into()] }
}
