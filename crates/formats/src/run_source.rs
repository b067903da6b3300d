//! Loads a run from any supported input: a scenario file, a share link, a URL or the id of a built-in scenario.

use crate::counterexample::preferred_goal;
use crate::document::{
    DocumentError, ScenarioFile, aliases, parse_document_with, scenario_file_from_json, unknown_name_message,
};
use crate::link::{LinkLimitError, ShareLink};
use crate::name_rules::is_same_text;
use crate::replay::{ReplayError, default_time, replay_until};
use crate::syntax::parser::Json;
use crate::url::{AppRoute, LearnPage, Page, RouteError, RunSpec, Url, ViewOptions, safe_link};
use conclave_engine::playback::player::{Moment, Player};
use conclave_engine::playback::{Recording, SeekTarget};
use conclave_engine::scenarios::Question;
use conclave_engine::scenarios::Trigger;
use conclave_engine::scenarios::algorithm_registry::Algorithm;
use conclave_engine::search::{Goal, MAX_RUN_TIME, time_to_goal};
use conclave_engine::sim::{Micros, SECOND};
use conclave_text::t;

/// How long to simulate if neither the caller nor the input says when to stop.
pub const DEFAULT_RUN_DURATION: Micros = 10 * SECOND;
/// How long after its last scripted fault a counterexample may take to violate a property.
const VIOLATION_WAIT: Micros = 20 * SECOND;

#[derive(Clone, Debug)]
pub struct RunSource {
    /// The run's recording (its scenario and user actions), or two recordings for a side-by-side comparison.
    pub recordings: Vec<Recording>,
    /// The view options in the URL.
    pub view: ViewOptions,
    /// The decoded share link, if the run was loaded from one.
    pub link: Option<ShareLink>,
    /// The `until` field, if the run was loaded from a scenario file that has one.
    pub until: Option<Micros>,
    /// A URL or fragment that opens the run in the web app. Use `checked_url` before showing it to the user.
    pub url: String,
    /// Warnings about a scenario file that is valid but probably a mistake.
    pub warnings: Vec<DocumentError>,
}

/// The options of a figure, each as a figure without choices.
#[derive(Clone, Debug)]
pub struct Choices {
    /// What the reader chooses. It may be empty.
    pub label: String,
    /// The index of the option that stills and exports show.
    pub default: usize,
    /// Each option's label and run, in the author's order.
    pub options: Vec<(String, RunSource)>,
}

/// A label doesn't name an option of a figure.
#[derive(Clone, PartialEq, Eq, Debug, thiserror::Error)]
pub enum ChoiceError {
    #[error("{}", t!("error-no-choices"))]
    NoChoices,
    #[error("{}", unknown_name_message(t!("error-kind-choice"), label, known.iter().map(String::as_str)))]
    Unknown { label: String, known: Vec<String> },
}

/// The input doesn't describe a valid run. Displays one line per problem.
#[derive(Clone, PartialEq, Eq, Debug, thiserror::Error)]
#[error("{}", self.messages().join("\n"))]
pub enum RunSourceError {
    Document(Vec<DocumentError>),
    Url(Vec<RouteError>),
    /// The URL opens something other than a run, such as a lesson.
    WebAppOnly,
}

impl RunSourceError {
    /// The error as a list of messages, one per problem. The list is never empty.
    pub fn messages(&self) -> Vec<String> {
        match self {
            RunSourceError::Document(errors) => errors.iter().map(ToString::to_string).collect(),
            RunSourceError::Url(errors) => errors.iter().map(ToString::to_string).collect(),
            RunSourceError::WebAppOnly => vec![t!("url-web-app-only").into()],
        }
    }

    /// The custom code that must be loaded before the input is parsed again. See `AppRoute::pending_code`.
    pub fn pending_code(&self) -> Option<Algorithm> {
        match self {
            RunSourceError::Document(errors) => errors.iter().find_map(DocumentError::pending_code),
            RunSourceError::Url(errors) => errors.iter().find_map(RouteError::pending_code),
            RunSourceError::WebAppOnly => None,
        }
    }
}

impl RunSource {
    /// Whether `text` is a URL, a link or a built-in scenario id, as opposed to a file name.
    pub fn is_reference(text: &str) -> bool {
        Url::looks_like_url(text) || aliases::find_scenario(text).is_some()
    }

    /// Parses a built-in scenario id, a URL or link, or the text of a scenario file.
    ///
    /// # Errors
    /// The text doesn't describe a valid run.
    pub fn parse(text: &str) -> Result<RunSource, RunSourceError> {
        if let Some(builtin) = aliases::find_scenario(text.trim()) {
            let scenario = builtin.scenario();
            let url = format!("#/play/{}?scene={}", scenario.algorithm.id(), builtin.id);
            return Ok(RunSource { url, ..RunSource::new(vec![Recording::new(scenario)]) });
        }
        if Url::looks_like_url(text) {
            return parse_url(text);
        }
        parse_document_with(text, RunSource::from_json).map_err(RunSourceError::Document)
    }

    /// Builds the run from a parsed scenario file.
    ///
    /// # Errors
    /// The document is invalid or isn't a scenario.
    pub fn from_json(json: &Json) -> Result<RunSource, Vec<DocumentError>> {
        let ScenarioFile { recording, warnings } = scenario_file_from_json(json)?;
        let until = recording.scenario.until;
        let url = share_url(&recording, until.unwrap_or(0));
        Ok(RunSource { url, until, warnings, ..RunSource::new(vec![recording]) })
    }

    /// The figure's choices, if it has any. This run is their default option.
    pub fn choices(&self) -> Option<Choices> {
        let choices = self.recordings[0].scenario.choices()?;
        let site = self.url.split('#').next().unwrap_or_default();
        let option = |label: &String, recording: Recording| {
            let until = recording.scenario.until;
            let url = format!("{site}{}", share_url(&recording, until.unwrap_or(0)));
            (label.clone(), RunSource { url, until, view: self.view.clone(), ..RunSource::new(vec![recording]) })
        };
        let others = choices.others.iter();
        let mut options: Vec<_> =
            others.map(|other| option(&other.label, Recording::new(other.scenario.clone()))).collect();
        let mut default = self.recordings[0].clone();
        default.scenario.figure.get_or_insert_default().choices = None;
        default.scenario.until = self.figure_end();
        options.insert(choices.default_index, option(&choices.default_label, default));
        Some(Choices { label: choices.label.clone(), default: choices.default_index, options })
    }

    /// The option of the figure's choices that has this label, in any case, or without a label this run. It keeps
    /// this run's warnings.
    ///
    /// # Errors
    /// There is no such option.
    pub fn choose(self, label: Option<&str>) -> Result<RunSource, ChoiceError> {
        let Some(label) = label else { return Ok(self) };
        let Choices { mut options, .. } = self.choices().ok_or(ChoiceError::NoChoices)?;
        let labels = || options.iter().map(|(label, _)| label.as_str());
        let exact =
            labels().position(|known| known == label).or_else(|| labels().position(|known| is_same_text(known, label)));
        let index =
            exact.or_else(|| labels().position(|known| is_same_text(&known.to_lowercase(), &label.to_lowercase())));
        let index = index
            .ok_or_else(|| ChoiceError::Unknown { label: label.into(), known: labels().map(String::from).collect() })?;
        Ok(RunSource { warnings: self.warnings, ..options.swap_remove(index).1 })
    }

    /// Whether the run uses a custom algorithm.
    pub fn has_code(&self) -> bool {
        self.recordings.iter().any(|recording| recording.scenario.algorithm.code().is_some())
    }

    pub fn from_recording(recording: Recording) -> RunSource {
        RunSource { url: share_url(&recording, 0), ..RunSource::new(vec![recording]) }
    }

    /// The URL or fragment that opens the run in the web app.
    ///
    /// # Errors
    /// The run doesn't fit in a link.
    pub fn checked_url(&self) -> Result<&str, LinkLimitError> {
        if self.link.is_none() {
            ShareLink::from_recording(self.recordings[0].clone(), self.until.unwrap_or(0)).check_limits()?;
        }
        Ok(&self.url)
    }

    /// The run's URL in a web app that is hosted at `base`.
    pub fn absolute_url(&self, base: &str) -> String {
        RunSource::resolve_url(&self.url, base)
    }

    /// Appends a bare fragment to `base`, replacing any fragment that `base` has. A full URL is returned unchanged.
    pub fn resolve_url(url: &str, base: &str) -> String {
        let page = base.trim().split('#').next().unwrap_or_default();
        if url.starts_with('#') { format!("{page}{url}") } else { url.to_owned() }
    }

    fn new(recordings: Vec<Recording>) -> RunSource {
        RunSource {
            recordings,
            view: ViewOptions::default(),
            link: None,
            until: None,
            url: String::new(),
            warnings: Vec::new(),
        }
    }

    /// Where the input says to stop the run: at the URL's `stop` parameter, else at the position where the URL opens it,
    /// else at the scenario file's `until` time.
    fn requested_end(&self) -> Option<SeekTarget> {
        match (self.view.stop, &self.link, self.view.start) {
            (Some(stop), ..) => Some(SeekTarget::At(stop)),
            // A link that was generated from a scenario file without `until` has no meaningful position.
            (None, Some(link), _) if link.moment.at > 0 || !link.replay_checks.is_empty() => {
                Some(SeekTarget::Moment(link.moment))
            }
            // Stopping at the very start would produce no output.
            (None, _, Some(position)) if position != SeekTarget::START => Some(position),
            _ => self.until.map(SeekTarget::At),
        }
    }

    /// Whether the input says where the run ends. Otherwise `end_moment` chooses a default.
    pub fn has_end(&self) -> bool {
        self.requested_end().is_some()
    }

    /// Where to stop a run: where the input says, or else after 10 seconds. In the latter case, a scenario with disabled
    /// rules runs on to its violation if that comes later.
    ///
    /// # Errors
    /// The URL's position is an event or `end`, and finding its time exceeds the replay limit.
    pub fn end_moment(&self, recording: &Recording) -> Result<Moment, ReplayError> {
        let at = match self.requested_end() {
            Some(SeekTarget::At(at)) => at,
            Some(SeekTarget::Moment(moment)) => return Ok(moment),
            Some(position) => return replay_until(recording, position).map(|player| player.moment()),
            None => late_violation(recording).unwrap_or(DEFAULT_RUN_DURATION),
        };
        Ok(Moment { at, steps: u64::MAX })
    }

    /// The `until` field for a scenario file of this run: the original file's, or else the time at which the URL ends the
    /// run if the default duration would stop short of it.
    pub fn until_for_file(&self) -> Option<Micros> {
        let is_late = |at: &Micros| *at > DEFAULT_RUN_DURATION;
        self.recordings[0].scenario.until.or(self.until).or(match self.requested_end() {
            Some(SeekTarget::At(at) | SeekTarget::Moment(Moment { at, .. })) => Some(at).filter(is_late),
            _ => None,
        })
    }

    /// A player positioned at `requested`, or else at the URL's start, the link's moment, the file's `until` time or a
    /// default preview time.
    ///
    /// # Errors
    /// Fails if the position takes too long to reach.
    pub fn player_at(&self, recording: &Recording, requested: Option<Micros>) -> Result<Player, ReplayError> {
        let saved = self.link.as_ref().map(|link| SeekTarget::Moment(link.moment)).or(self.until.map(SeekTarget::At));
        let position = match requested.map(SeekTarget::At).or(self.view.start).or(saved) {
            Some(position) => position,
            None => SeekTarget::At(default_time(recording)?),
        };
        replay_until(recording, position)
    }

    /// A player at the input's position, or else after its last action, if the user went step by step there.
    pub fn steps_player(&self) -> Option<Player> {
        let recording = &self.recordings[0];
        let last_at = recording.actions.last()?.at;
        let mut player = self.player_at(recording, (!self.has_position()).then_some(last_at)).ok()?;
        if !self.has_position() {
            player.finish_step();
        }
        player.is_among_steps().then_some(player)
    }

    /// Whether the input names a moment: by the URL's start, the link's position or the file's `until` field.
    pub fn has_position(&self) -> bool {
        // A link that was generated from a scenario file without `until` has no meaningful position.
        let is_positioned = |link: &ShareLink| link.moment.at > 0 || !link.replay_checks.is_empty();
        self.view.start.is_some() || self.until.is_some() || self.link.as_ref().is_some_and(is_positioned)
    }

    /// Where the input ends its story: at the URL's `stop` parameter or the file's `until` time. A link that was
    /// generated from a file with captions or a figure has that time as its position.
    pub fn figure_end(&self) -> Option<Micros> {
        let is_from_file =
            |link: &&ShareLink| link.replay_checks.is_empty() && self.recordings[0].scenario.is_narrated();
        let in_link = self.link.as_ref().filter(is_from_file).map(|link| link.moment.at).filter(|&at| at > 0);
        self.view.stop.or(self.until).or(self.recordings[0].story_end()).or(in_link)
    }
}

/// The time of the first violation in a scenario with disabled rules, if that is after the default duration. This lets
/// a counterexample without an `until` field replay as far as its violation.
fn late_violation(recording: &Recording) -> Option<Micros> {
    let scenario = &recording.scenario;
    if scenario.disabled_rule_mask() == 0 || !recording.actions.is_empty() {
        return None;
    }
    let times = scenario.script.iter().map(|entry| if let Trigger::At(_, at) = entry.trigger { at } else { 0 });
    let until = times.max().unwrap_or(0).min(MAX_RUN_TIME) + VIOLATION_WAIT;
    let named = preferred_goal(scenario, Goal::Violation).and_then(|goal| time_to_goal(scenario, goal, until));
    named.or_else(|| time_to_goal(scenario, Goal::Violation, until)).filter(|&at| at > DEFAULT_RUN_DURATION)
}

fn parse_url(text: &str) -> Result<RunSource, RunSourceError> {
    let AppRoute { page, view, mut errors } = AppRoute::parse(text);
    errors.retain(RouteError::affects_run);
    if !errors.is_empty() {
        return Err(RunSourceError::Url(errors));
    }
    let until =
        if let Page::Compare(comparison, None) = &page { comparison.question().map(Question::end) } else { None };
    let (recordings, link) = match page {
        Page::Learn { page: LearnPage::Answer { run, .. }, .. } => {
            // Read the run as a plain share link, so that exports and embeds link to the Play page.
            let link = ShareLink::parse(&run).map_err(|error| RunSourceError::Url(vec![RouteError::Link(error)]))?;
            let site = text.trim().split_once('#').map_or("", |(site, _)| site);
            return parse_url(&format!("{site}#/play/{}?s={}", link.scenarios()[0].algorithm.id(), link.encode()));
        }
        Page::Play(RunSpec::New(setup)) | Page::Embed(RunSpec::New(setup)) => (vec![setup.recording()], None),
        Page::Play(RunSpec::Shared(link)) | Page::Embed(RunSpec::Shared(link)) | Page::Compare(_, Some(link)) => {
            (link.recordings(), Some(link))
        }
        Page::Compare(comparison, None) => (comparison.setups().map(|setup| setup.recording()).into(), None),
        Page::Play(RunSpec::Trial(..))
        | Page::Embed(RunSpec::Trial(..))
        | Page::Learn { .. }
        | Page::Lab(_)
        | Page::Search(_)
        | Page::Logs => {
            return Err(RunSourceError::WebAppOnly);
        }
    };
    let is_usable_url = text.contains('#') && safe_link(text).is_some();
    let url = if is_usable_url { text.trim().to_owned() } else { share_url(&recordings[0], 0) };
    Ok(RunSource { recordings, view, link, until, url, warnings: Vec::new() })
}

/// A URL fragment that encodes the whole recording and opens it at time `at`: `#/play/raft?s=1...`.
fn share_url(recording: &Recording, at: Micros) -> String {
    let payload = ShareLink::from_recording(recording.clone(), at).encode();
    format!("#/play/{}?s={payload}", recording.scenario.algorithm.id())
}
