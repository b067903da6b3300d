//! Untyped data from a scenario file, which each protocol parses into a node's initial state.

use super::validation_error::ValidationError;

/// A JSON or YAML value.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum DataValue {
    Null,
    Bool(bool),
    Number(u64),
    Text(String),
    List(Vec<DataValue>),
    /// An object, as key-value pairs in file order.
    Map(Vec<(String, DataValue)>),
}

/// The largest number accepted in a scenario file, so that terms, ballots and epochs can't overflow during a run.
const MAX_NUMBER: u64 = 2_000_000_000;

impl DataValue {
    pub fn as_number(&self) -> Result<u64, ValidationError> {
        match self {
            DataValue::Number(number) if *number > MAX_NUMBER => Err(ValidationError::AboveMaximum { max: MAX_NUMBER }),
            DataValue::Number(number) => Ok(*number),
            // Spreadsheets export numbers as strings.
            DataValue::Text(digits) => match digits.parse() {
                Ok(number) => DataValue::Number(number).as_number(),
                Err(_) => Err(ValidationError::ExpectedNonNegative),
            },
            _ => Err(ValidationError::ExpectedNonNegative),
        }
    }

    pub(crate) fn as_list(&self) -> Result<&[DataValue], ValidationError> {
        match self {
            DataValue::List(items) => Ok(items),
            _ => Err(ValidationError::ExpectedList),
        }
    }

    /// # Errors
    /// Fails unless the value is a list of numbers.
    pub fn as_numbers(&self) -> Result<Vec<u64>, ValidationError> {
        self.as_list()?.iter().map(DataValue::as_number).collect()
    }
}
