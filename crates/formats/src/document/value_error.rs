//! The reasons why a single value, such as a number or a duration, is invalid.

use super::units::duration_to_string;
use conclave_engine::sim::END_OF_TIME;
use conclave_text::t;

/// A value has the wrong type, syntax or range. `found` is the value's `Json::type_name`.
#[derive(Clone, PartialEq, Eq, Debug, thiserror::Error)]
pub enum ValueError {
    #[error("{}", t!("error-expected-string-found", found))]
    NotAString { found: &'static str },
    #[error("{}", t!("error-quote-number", number))]
    UnquotedNumber { number: String },
    #[error("{}", t!("error-expected-boolean-found", found))]
    NotABoolean { found: &'static str },
    #[error("{}", t!("error-boolean-spelling", written, expected))]
    MisspelledBoolean { written: String, expected: bool },
    #[error("{}", t!("error-expected-integer", range = describe_range(*min, *max)))]
    InvalidInteger { min: u64, max: u64 },
    #[error("{}", t!("error-value-spelling", written, expected))]
    Misspelled { written: String, expected: String },
    #[error("{}", t!("error-expected-duration-found", found))]
    NotADuration { found: &'static str },
    #[error("{}", t!("error-duration-unit-choice", number))]
    NumberAsDuration { number: String },
    #[error("{}", t!("error-duration-unit", number))]
    MissingUnit { number: String },
    #[error("{}", t!("error-expected-duration"))]
    InvalidDuration,
    #[error("{}", t!("error-duration-precision"))]
    DurationTooPrecise,
    #[error("{}", t!("error-duration-too-long", limit = duration_to_string(END_OF_TIME)))]
    DurationTooLong,
    #[error("{}", t!("error-expected-probability"))]
    InvalidProbability,
    #[error("{}", t!("error-expected-drift-rate"))]
    InvalidDriftRate,
    #[error("{}", t!("error-expected-axis-value"))]
    InvalidAxisValue,
    #[error("{}", t!("error-expected-overrides"))]
    InvalidOverrides,
}

fn describe_range(min: u64, max: u64) -> String {
    if max == u64::MAX { t!("error-range-minimum", min) } else { t!("error-range-between", min, max) }
}
