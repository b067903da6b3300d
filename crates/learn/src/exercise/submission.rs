//! Extracts the run from a student's submission: a scenario file, or a link that may have been mangled in transit.

use conclave_engine::playback::Recording;
use conclave_formats::link::link_payload;
use conclave_formats::url::{PageKind, Url, is_invisible};
use conclave_formats::{RunSource, RunSourceError};
use conclave_text::t;

/// Ways that a link can start, including percent-encoded forms.
const URL_PREFIXES: [&str; 7] = ["http://", "https://", "#/", "#s=", "%23%2f", "%23/", "s=1."];

#[derive(Clone, PartialEq, Eq, Debug, thiserror::Error)]
pub enum SubmissionError {
    #[error("{}", t!("grade-no-answer"))]
    Empty,
    #[error("{}", t!("grade-not-a-link"))]
    NotALink,
    #[error("{}", .0.messages()[0])]
    InvalidRun(RunSourceError),
    #[error("{}", t!("grade-two-runs"))]
    TwoRuns,
}

/// Whether the text appears to contain a link or a scenario, valid or not.
fn looks_like_run(text: &str) -> bool {
    let lowercase = text.to_ascii_lowercase();
    URL_PREFIXES.iter().any(|prefix| lowercase.contains(prefix))
        || lowercase.contains("algorithm")
        || is_bare_payload(text.trim())
}

/// Whether the text is a share link's encoded run with no URL around it: `1.<payload>.<checksum>`.
fn is_bare_payload(text: &str) -> bool {
    let parts: Vec<&str> = text.split('.').collect();
    matches!(parts[..], [version, payload, _, ..] if version.parse::<u32>().is_ok() && payload.len() > 20)
}

/// Extracts the run from a student's submitted text, a link or a scenario.
///
/// # Errors
/// The text does not contain exactly one valid run.
pub fn parse_submission(text: &str) -> Result<Recording, SubmissionError> {
    parse_first_candidate(text, parse_run)
}

/// Applies `parse` to each substring of `text` that may be a link or a scenario, and returns the first success.
///
/// # Errors
/// No candidate parses. Returns the first error.
pub(crate) fn parse_first_candidate<T, E: From<SubmissionError>>(
    text: &str,
    parse: fn(&str) -> Result<T, E>,
) -> Result<T, E> {
    let text = text.trim_matches(is_invisible);
    if text.is_empty() {
        return Err(SubmissionError::Empty.into());
    }
    let mut first_error = None;
    for candidate in candidates(text) {
        match parse(&candidate) {
            Ok(parsed) => return Ok(parsed),
            Err(error) => drop(first_error.get_or_insert(error)),
        }
    }
    Err(first_error.unwrap_or_else(|| SubmissionError::NotALink.into()))
}

/// The strings to try parsing as a run: the URL without whitespace, the URL up to its first delimiter, and all of
/// `text`.
fn candidates(text: &str) -> Vec<String> {
    if !looks_like_run(text) {
        return if RunSource::is_reference(text) && !text.contains('=') { vec![text.to_owned()] } else { Vec::new() };
    }
    let lowercase = text.to_ascii_lowercase();
    let start = URL_PREFIXES.iter().filter_map(|prefix| lowercase.find(prefix)).min().unwrap_or(0);
    let url = &text[start..];
    let joined: String = url.chars().filter(|&c| !is_invisible(c)).collect();
    let first_token = url.split(|c: char| c.is_whitespace() || "\"'<>".contains(c)).next().unwrap_or("");
    let mut candidates = vec![joined, first_token.to_owned(), text.to_owned()];
    // A scenario's description may contain a link, so text that could be a scenario is tried as a whole first.
    if text.contains("algorithm") && text.contains(':') {
        candidates.rotate_right(1);
    }
    candidates
}

/// Rejects URLs that name no page of the web app, which would otherwise open the default run.
///
/// # Errors
/// The text is such a URL.
pub(crate) fn check_app_url(text: &str) -> Result<(), SubmissionError> {
    let is_app_url = |url: &Url| link_payload(url).is_some() || PageKind::is_explicit(url);
    if Url::looks_like_url(text) && !is_app_url(&Url::parse(text)) { Err(SubmissionError::NotALink) } else { Ok(()) }
}

fn parse_run(text: &str) -> Result<Recording, SubmissionError> {
    check_app_url(text)?;
    let mut source = RunSource::parse(text).map_err(SubmissionError::InvalidRun)?;
    match source.recordings.len() {
        1 => Ok(source.recordings.remove(0)),
        _ => Err(SubmissionError::TwoRuns),
    }
}
