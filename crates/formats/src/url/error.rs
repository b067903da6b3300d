//! Errors in a URL.

use crate::document::RetiredNames;
use crate::link::LinkError;
use conclave_engine::scenarios::algorithm_registry::Algorithm;
use conclave_text::t;

#[derive(Clone, PartialEq, Eq, Debug, thiserror::Error)]
pub enum RouteError {
    /// The URL parameter `key` has an invalid `value`, so `fallback` is used instead.
    #[error("{}", t!("url-invalid-parameter", key, value))]
    InvalidParameter { key: String, value: String, fallback: String },
    /// The share link can't be decoded.
    #[error(transparent)]
    Link(LinkError),
    #[error("{}", t!("url-unknown-page", name = .0))]
    UnknownPage(String),
    /// The link holds two runs, but the embedded player shows only the first.
    #[error("{}", t!("url-first-of-two"))]
    PairInEmbed,
    /// The Compare page got a link with a single run.
    #[error("{}", t!("url-not-a-comparison"))]
    NotAPair,
    /// The URL asks for looped playback (`loop=1`) but has no `stop` time at which to start over.
    #[error("{}", t!("url-loop-needs-stop"))]
    LoopWithoutStop,
    #[error("{}", t!("url-invalid-seed-range", value = .0))]
    InvalidSeedRange(String),
    /// A link to one trial of a lab experiment lacks a valid `case` (configuration index) or `run` (seed) parameter.
    #[error("{}", t!("url-no-trial"))]
    IncompleteTrial,
    /// The URL names the custom algorithm, but has no share link with code.
    #[error("{}", t!("url-missing-code"))]
    MissingCode,
    /// The URL sets or varies settings that are ignored.
    #[error("{}", .0.notice().unwrap_or_default())]
    Retired(RetiredNames),
}

/// Maximum number of characters of an invalid value that an error message quotes, enough to recognize it.
const MAX_ECHOED_CHARS: usize = 24;

pub(super) fn truncate_value(value: &str) -> String {
    value.chars().take(MAX_ECHOED_CHARS).collect()
}

impl RouteError {
    pub fn invalid_parameter(key: &str, value: &str, fallback: &str) -> RouteError {
        Self::InvalidParameter { key: key.into(), value: truncate_value(value), fallback: fallback.into() }
    }

    /// Whether the error changes which run opens, not just how it is displayed.
    pub fn affects_run(&self) -> bool {
        match self {
            Self::InvalidParameter { key, .. } => {
                !matches!(key.as_str(), "theme" | "lang" | "speed" | "controls" | "show")
            }
            Self::Link(_) | Self::MissingCode | Self::IncompleteTrial | Self::NotAPair | Self::InvalidSeedRange(_) => {
                true
            }
            Self::UnknownPage(_) | Self::PairInEmbed | Self::LoopWithoutStop | Self::Retired(_) => false,
        }
    }

    /// The error message, followed by what the web app shows instead.
    pub fn message_with_fallback(&self) -> String {
        match self {
            Self::InvalidParameter { key, value, fallback } => {
                t!("url-invalid-parameter-fallback", key, value, fallback)
            }
            Self::Link(error) => format!("{error} {}", t!("url-showing-default")),
            _ => self.to_string(),
        }
    }

    /// See `AppRoute::pending_code`.
    pub fn pending_code(&self) -> Option<Algorithm> {
        match self {
            Self::Link(LinkError::NeedsCode(algorithm)) => Some(*algorithm),
            Self::MissingCode => Some(Algorithm::with_code("")),
            _ => None,
        }
    }
}
