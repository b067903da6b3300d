//! Errors in a URL.

use crate::link::LinkError;
use conclave_text::t;
use std::fmt;

#[derive(Clone, PartialEq, Eq, Debug)]
pub enum RouteError {
    /// The value is invalid, so `fallback` is used.
    InvalidParameter {
        key: String,
        value: String,
        fallback: String,
    },
    /// The share link can't be decoded.
    Link(LinkError),
    UnknownPage(String),
    /// The link holds two runs, but the embedded player shows only the first.
    PairInEmbed,
    /// The Compare page got a link with a single run.
    NotAPair,
    /// `loop=1` without a `stop`.
    LoopWithoutStop,
    InvalidSeedRange(String),
    /// A reference to a lab trial lacks its case or seed.
    IncompleteTrial,
}

/// Enough of an invalid value for the user to recognize it in a message.
const MAX_ECHOED_CHARS: usize = 24;

pub(super) fn truncate_value(value: &str) -> String {
    value.chars().take(MAX_ECHOED_CHARS).collect()
}

impl RouteError {
    pub fn invalid_parameter(key: &str, value: &str, fallback: &str) -> RouteError {
        RouteError::InvalidParameter { key: key.into(), value: truncate_value(value), fallback: fallback.into() }
    }

    /// Whether the error changes which run opens, not just how it is displayed.
    pub fn affects_run(&self) -> bool {
        match self {
            RouteError::InvalidParameter { key, .. } => {
                !matches!(key.as_str(), "theme" | "lang" | "speed" | "controls" | "show")
            }
            RouteError::Link(_)
            | RouteError::IncompleteTrial
            | RouteError::NotAPair
            | RouteError::InvalidSeedRange(_) => true,
            RouteError::UnknownPage(_) | RouteError::PairInEmbed | RouteError::LoopWithoutStop => false,
        }
    }

    /// The error message, followed by what the web app shows instead.
    pub fn message_with_fallback(&self) -> String {
        match self {
            RouteError::InvalidParameter { key, value, fallback } => {
                t!("url-invalid-parameter-fallback", key, value, fallback)
            }
            RouteError::Link(error) => format!("{error} {}", t!("url-showing-default")),
            _ => self.to_string(),
        }
    }
}

impl fmt::Display for RouteError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            RouteError::InvalidParameter { key, value, .. } => f.write_str(&t!("url-invalid-parameter", key, value)),
            RouteError::Link(error) => error.fmt(f),
            RouteError::UnknownPage(name) => f.write_str(&t!("url-unknown-page", name)),
            RouteError::PairInEmbed => f.write_str(t!("url-first-of-two")),
            RouteError::NotAPair => f.write_str(t!("url-not-a-comparison")),
            RouteError::LoopWithoutStop => f.write_str(t!("url-loop-needs-stop")),
            RouteError::InvalidSeedRange(seeds) => f.write_str(&t!("url-invalid-seed-range", value = seeds)),
            RouteError::IncompleteTrial => f.write_str(t!("url-no-trial")),
        }
    }
}

impl std::error::Error for RouteError {}
