//! An error that has already been formatted for the user.

use conclave_engine::scenarios::ScenarioError;
use conclave_formats::document::{DocumentError, first_message};
use conclave_text::messages::describe_scenario_error;
use serde::{Deserialize, Serialize};
use wasm_bindgen::JsValue;

/// The text of an error that leaves a worker or a code chunk. The receiver may not have the catalogs to format it.
#[derive(Clone, PartialEq, Eq, Debug, thiserror::Error, Serialize, Deserialize)]
#[error("{0}")]
pub struct ErrorMessage(pub String);

impl From<&str> for ErrorMessage {
    fn from(text: &str) -> Self {
        Self(text.to_owned())
    }
}

impl From<ScenarioError> for ErrorMessage {
    fn from(error: ScenarioError) -> Self {
        Self(describe_scenario_error(&error))
    }
}

/// Converts a list of file errors into a message that reports only the first one.
impl From<Vec<DocumentError>> for ErrorMessage {
    fn from(errors: Vec<DocumentError>) -> Self {
        Self(first_message(&errors))
    }
}

impl From<ErrorMessage> for JsValue {
    fn from(message: ErrorMessage) -> Self {
        message.0.into()
    }
}
