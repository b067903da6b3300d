//! When a step of a walkthrough pauses playback.

use crate::facts::{Claim, claims};
use conclave_engine::sim::Micros;
use conclave_formats::document::DurationValue;
use serde::Deserialize;

/// The point in the run at which a step of a lesson's walkthrough pauses playback.
#[derive(Clone, PartialEq, Eq, Debug, Deserialize)]
#[serde(try_from = "WhenDocument")]
pub enum When {
    /// The walkthrough step pauses playback at this absolute simulated time.
    At(Micros),
    /// The walkthrough step pauses playback this much simulated time after the previous step.
    After(Micros),
    /// The step pauses playback as soon as all these assertions about the run hold, even if they already do.
    Once(Vec<Claim>),
    /// Show this step once all of these assertions hold, but only after the run moves past the previous step.
    Next(Vec<Claim>),
}

#[derive(Deserialize)]
struct WhenDocument {
    at: Option<DurationValue>,
    after: Option<DurationValue>,
    next: Option<Claims>,
    once: Option<Claims>,
}

#[derive(Deserialize)]
struct Claims(#[serde(deserialize_with = "claims")] Vec<Claim>);

#[derive(Debug, thiserror::Error)]
#[error("needs \"at\", \"after\", \"once\" or \"next\"")]
struct MissingTriggerError;

impl TryFrom<WhenDocument> for When {
    type Error = MissingTriggerError;

    fn try_from(document: WhenDocument) -> Result<When, MissingTriggerError> {
        match document {
            WhenDocument { at: Some(DurationValue(at)), .. } => Ok(When::At(at)),
            WhenDocument { after: Some(DurationValue(after)), .. } => Ok(When::After(after)),
            WhenDocument { next: Some(Claims(next)), .. } => Ok(When::Next(next)),
            WhenDocument { once: Some(Claims(once)), .. } => Ok(When::Once(once)),
            _ => Err(MissingTriggerError),
        }
    }
}
