//! Goals that compare a field of the run's summary with a value: `lost_writes >= 1`, `leaderless_us < 5s`.

use super::goal::GoalError;
use crate::facts::compare;
use conclave_engine::scenarios::algorithm_registry::Algorithm;
use conclave_engine::sim::Simulation;
use conclave_formats::document::{field_path, parse_duration};
use conclave_formats::syntax::parser::{self, Value};
use conclave_formats::syntax::to_json_line;
use conclave_output::report::run_summary::RunSummary;
use conclave_text::messages::exercise_goals;
use conclave_text::t;
use std::fmt;

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct MetricCheck {
    /// Dotted path of the summary field, such as `store.corrupted`.
    path: String,
    operator: &'static str,
    /// The value that the run summary's field is compared with, as text: the `1` in `store.corrupted >= 1`.
    expected: String,
}

/// The comparison operators. Two-character operators come first, so that `>=` is not parsed as `>`.
const OPERATORS: [&str; 6] = [">=", "<=", "!=", ">", "<", "="];

impl MetricCheck {
    /// Parses a comparison, or returns `None` if the text contains no operator.
    ///
    /// # Errors
    /// One side of the comparison is empty, or a duration is invalid.
    pub fn parse(text: &str) -> Result<Option<MetricCheck>, GoalError> {
        let text = text.replace("==", "=").replace('≥', ">=").replace('≤', "<=");
        let split = OPERATORS.iter().find_map(|&operator| text.split_once(operator).map(|parts| (operator, parts)));
        let Some((operator, (path, expected))) = split else { return Ok(None) };
        let (path, expected) = (path.trim().replace([' ', '-'], "_").to_ascii_lowercase(), expected.trim().to_owned());
        if path.is_empty() || expected.is_empty() {
            return Err(GoalError::IncompleteComparison);
        }
        if path.ends_with("_us") && expected.parse::<u64>().is_err() {
            parse_duration(&expected)?;
        }
        Ok(Some(MetricCheck { path, operator, expected }))
    }

    /// A localized description of a common comparison, or else the comparison as it is written in the exercise file.
    pub(crate) fn describe(&self) -> String {
        match (self.path.as_str(), self.operator, parse_duration(&self.expected)) {
            ("store.corrupted", ">=", _) if self.expected == "1" => t!("goal-store-corrupted").into(),
            ("leaderless_us", "<", Ok(limit)) => exercise_goals::leaderless_under(limit),
            _ => self.to_string(),
        }
    }

    /// Whether the run's summary has a comparable field at this check's path.
    pub(crate) fn exists(&self, simulation: &dyn Simulation, algorithm: Algorithm) -> bool {
        self.actual_value(simulation, algorithm).is_some()
    }

    /// Whether the comparison is true for the run so far.
    pub(crate) fn holds(&self, simulation: &dyn Simulation, algorithm: Algorithm) -> bool {
        let Some(actual) = self.actual_value(simulation, algorithm) else { return false };
        let expected = match parse_duration(&self.expected) {
            Ok(duration) if self.path.ends_with("_us") => duration.to_string(),
            _ => self.expected.clone(),
        };
        let order = compare(&actual, &expected);
        match self.operator {
            ">=" => order.is_ge(),
            "<=" => order.is_le(),
            "!=" => order.is_ne(),
            ">" => order.is_gt(),
            "<" => order.is_lt(),
            _ => order.is_eq(),
        }
    }

    /// The current value of the run summary's field at `self.path`, as text. A list yields its length.
    fn actual_value(&self, simulation: &dyn Simulation, algorithm: Algorithm) -> Option<String> {
        let summary = parser::parse(&to_json_line(&RunSummary::new(simulation, algorithm, None))).ok()?;
        Some(match &field_path::find(&summary, &self.path)?.value {
            Value::Number(text) | Value::String(text) => text.clone(),
            Value::List(items) => items.len().to_string(),
            Value::Bool(flag) => flag.to_string(),
            Value::Null => String::new(),
            Value::Map(_) => return None,
        })
    }
}

impl fmt::Display for MetricCheck {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} {} {}", self.path, self.operator, self.expected)
    }
}
