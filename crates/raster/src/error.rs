//! The reasons why a time span can't be exported as a GIF.

use conclave_engine::sim::{Micros, SECOND};
use conclave_formats::replay::ReplayError;
use conclave_text::{format_number, t};

#[derive(Clone, PartialEq, Eq, Debug, thiserror::Error)]
pub enum ClipError {
    #[error(transparent)]
    Replay(#[from] ReplayError),
    #[error("{}", t!("picture-range-empty"))]
    EmptySpan,
    #[error("{}", t!("share-gif-too-many-events", limit = format_number(*limit)))]
    TooManyEvents { limit: u64 },
    /// The animation would play for more than `limit` of real time.
    #[error("{}", t!("share-gif-too-long", seconds = *limit / SECOND))]
    TooLong { limit: Micros },
}
