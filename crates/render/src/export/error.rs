//! The reasons why a run can't be replayed or exported.

use conclave_engine::scenarios::ScenarioError;
use conclave_text::messages::describe_scenario_error;
use conclave_text::t;

/// A run can't be replayed up to the requested position.
#[derive(Clone, PartialEq, Eq, Debug, thiserror::Error)]
pub enum ReplayError {
    #[error("{}", describe_scenario_error(.0))]
    InvalidScenario(ScenarioError),
    #[error("{}", t!("url-seek-too-far"))]
    TooFar,
}

/// Why a time span of a run can't be exported as an animation or a diagram.
#[derive(Clone, PartialEq, Eq, Debug, thiserror::Error)]
pub enum ExportError {
    #[error(transparent)]
    Replay(#[from] ReplayError),
    #[error("{}", t!("picture-range-empty"))]
    EmptySpan,
    /// The span has `count` items, which reaches or exceeds `limit`. `items` names what was counted, such as
    /// "messages".
    #[error("{}", t!("picture-range-too-long", items, count, limit))]
    SpanTooLong { items: &'static str, count: usize, limit: usize },
}
