//! Imports scenes from a scenes file or a link. A scenario file or a link to a run becomes a single scene.

use crate::exercise::submission::{SubmissionError, check_app_url, parse_first_candidate};
use crate::scenes::{Scene, Scenes, parse_scenes};
use crate::validate::{Document, validate};
use conclave_formats::document::{DocumentError, first_message};
use conclave_formats::link::{LinkError, ShareLink};
use conclave_formats::replay::ReplayError;
use conclave_formats::url::{AppRoute, LearnPage, Page, Url};
use conclave_formats::{RunSource, RunSourceError};
use conclave_text::t;

#[derive(Clone, PartialEq, Eq, Debug, thiserror::Error)]
pub enum ImportError {
    #[error(transparent)]
    Submission(#[from] SubmissionError),
    #[error("{}", first_message(.0))]
    Document(Vec<DocumentError>),
    /// The file to import is an exercise or a lab experiment, not a scenes file or a scenario.
    #[error("{}", t!("scenes-wrong-type"))]
    WrongKind,
    #[error(transparent)]
    Link(#[from] LinkError),
    #[error("{}", .0.messages().join(" "))]
    InvalidRun(#[from] RunSourceError),
    #[error("{}", t!("scenes-two-runs"))]
    TwoRuns,
    #[error(transparent)]
    Replay(#[from] ReplayError),
}

/// Reads a slide show from a scenes file or URL. A single scenario or link to a run becomes one scene.
///
/// # Errors
/// The text contains neither scenes nor a single valid run.
pub fn import_scenes(text: &str) -> Result<Scenes, ImportError> {
    // A file may contain URLs, and so may a message. If parsing as a file fails, look for a URL below.
    let is_document = !Url::looks_like_url(text) && text.contains(':') && !text.trim_start().starts_with("http");
    let file_error = match is_document.then(|| validate(text)) {
        Some(Ok((Document::Scenes(scenes), _))) => return Ok(*scenes),
        Some(Ok((Document::Scenario(recording), _))) => return single_scene(&RunSource::from_recording(*recording)),
        Some(Ok(_)) => return Err(ImportError::WrongKind),
        Some(Err(errors)) => Some(ImportError::Document(errors)),
        None => None,
    };
    parse_first_candidate(text, from_url)
        .map_err(|url_error| file_error.filter(|_| !text.contains("#/")).unwrap_or(url_error))
}

/// Parses the `e=` parameter of a scenes URL.
///
/// # Errors
/// The payload is damaged or its content is invalid.
pub fn parse_url_payload(payload: &str) -> Result<Scenes, ImportError> {
    let text = Scenes::decode_url_payload(payload)?;
    parse_scenes(&text).map_err(ImportError::Document)
}

fn from_url(text: &str) -> Result<Scenes, ImportError> {
    check_app_url(text)?;
    if let Page::Learn { page: LearnPage::Scenes(Some(payload)) | LearnPage::Handout(Some(payload)), .. } =
        AppRoute::parse(text).page
    {
        return parse_url_payload(&payload);
    }
    single_scene(&RunSource::parse(text)?)
}

fn single_scene(source: &RunSource) -> Result<Scenes, ImportError> {
    let [recording] = source.recordings.as_slice() else { return Err(ImportError::TwoRuns) };
    if source.has_code() {
        return Err(ImportError::Document(vec![DocumentError::at_line(1, t!("error-code-unsupported"))]));
    }
    let link = match &source.link {
        Some(link) if source.view.start.is_none() => link.clone(),
        _ => ShareLink::from_player(&source.player_at(recording, None)?, None),
    };
    let caption = recording.scenario.title.clone();
    Ok(Scenes { title: String::new(), scenes: vec![Scene::new(link, caption)] })
}
