//! The reasons why a prediction question can't be asked.

use crate::caption::MissingValueError;
use conclave_engine::scenarios::ScenarioError;
use conclave_formats::document::ValueError;
use conclave_text::messages::describe_scenario_error;
use conclave_text::t;

#[derive(Clone, PartialEq, Eq, Debug, thiserror::Error)]
pub enum PredictionError {
    #[error("{}", describe_scenario_error(.0))]
    InvalidScenario(ScenarioError),
    #[error("{}", t!("predict-error-unknown-kind", kind))]
    UnknownKind { kind: String },
    #[error(transparent)]
    InvalidDuration(#[from] ValueError),
    #[error("{}", t!("predict-error-one-choice"))]
    TooFewChoices,
    #[error("{}", t!("predict-error-election-running"))]
    ElectionRunning,
    #[error("{}", t!("predict-error-no-write"))]
    NoWrite,
    #[error("{}", t!("predict-error-no-read"))]
    NoRead,
    #[error("{}", t!("predict-error-no-candidate"))]
    NoCandidate,
    #[error("{}", t!("predict-error-no-votes"))]
    NoVotes,
    #[error("{}", t!("predict-error-few-messages"))]
    TooFewMessages,
    #[error("{}", t!("predict-error-no-delivery"))]
    NoDelivery,
    #[error("{}", t!("predict-error-no-store-write"))]
    NoStoreWrite,
    #[error("{}", t!("predict-error-store-empty"))]
    StoreEmpty,
    #[error("{}", t!("predict-error-no-leader"))]
    NoLeader,
    #[error("the claims of exactly one choice must hold at the next step")]
    NoSingleAnswer,
    #[error(transparent)]
    MissingValue(#[from] MissingValueError),
}
