//! The error for invalid scenario input.

/// A localizable validation error: the ID of a message in the text catalog, and its arguments in order.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct ValidationError {
    pub id: &'static str,
    pub values: Vec<String>,
}

impl ValidationError {
    pub fn new(id: &'static str, values: &[&dyn ToString]) -> ValidationError {
        ValidationError { id, values: values.iter().map(|value| value.to_string()).collect() }
    }
}

impl From<&'static str> for ValidationError {
    fn from(id: &'static str) -> ValidationError {
        ValidationError { id, values: Vec::new() }
    }
}
