//! Deserializes typed values from a `Json` tree. An invalid value is reported and skipped, and the rest is still read.

use super::deserializer::{FieldNameProbe, deserialize_value};
use super::error::{DocumentError, ErrorList, Located};
use super::value_error::ValueError;
use crate::syntax::parser::Json;
use conclave_text::t;
use serde::de::{Expected, Unexpected};
use serde::{Deserialize, de};
use std::fmt;
use std::marker::PhantomData;

/// A callback that gives a more helpful error message for an unknown field name, or `None` if it has none.
pub type FieldHint<'a> = &'a dyn Fn(&str) -> Option<String>;

impl<'de> Located<'de> {
    /// Deserializes the valid parts of this value and reports the rest. `None` if the value as a whole is unusable.
    pub fn deserialize<T: Deserialize<'de>>(&self, errors: &mut ErrorList) -> Option<T> {
        self.deserialize_with_hint(&|_| None, errors)
    }

    /// Deserializes the valid parts of this value and reports the rest. `hint` can supply a better message for an
    /// unknown field.
    pub(crate) fn deserialize_with_hint<T: Deserialize<'de>>(
        &self,
        hint: FieldHint<'_>,
        errors: &mut ErrorList,
    ) -> Option<T> {
        deserialize_with_recovery(self, Some(hint), errors)
    }
}

fn deserialize_with_recovery<'de, T: Deserialize<'de>>(
    root: &Located<'de>,
    hint: Option<FieldHint<'_>>,
    errors: &mut ErrorList,
) -> Option<T> {
    let mut state = DeserializeState { root: root.json, hint, errors, skipped: Vec::new() };
    loop {
        // Serde stops at the first error, so retry. Each attempt skips the values that have already failed.
        match deserialize_value(PhantomData, root, root.json.line, &mut state) {
            Ok(value) => return Some(value),
            Err(_) if state.is_skipped(root.json) || state.errors.is_full() => return None,
            Err(_) => {}
        }
    }
}

/// The errors and skipped values so far. Serde stops at the first error, so deserialization is retried without the
/// values that failed.
pub struct DeserializeState<'de, 'n> {
    pub root: &'de Json,
    /// Supplies specific error messages for unknown fields. `None` if unknown fields are allowed.
    pub hint: Option<FieldHint<'n>>,
    pub errors: &'n mut ErrorList,
    skipped: Vec<Located<'de>>,
}

impl<'de> DeserializeState<'de, '_> {
    pub(crate) fn is_skipped(&self, json: &Json) -> bool {
        self.skipped.iter().any(|skipped| std::ptr::eq(skipped.json, json))
    }

    /// Reports an error at `input` and marks that value to be skipped when deserialization is retried.
    pub(crate) fn report_and_skip(&mut self, input: &Located<'de>, error: DeserializeError) -> DeserializeError {
        if let DeserializeError(Some(message)) = error {
            // If a nested value was skipped, this error is probably just a consequence.
            if !self.skipped.iter().any(|skipped| skipped.is_within(input)) {
                self.errors.report::<()>(input, message);
            }
            self.skipped.push(input.clone());
        }
        DeserializeError(None)
    }
}

/// A deserialization error. The message is `None` once the error has been reported.
#[derive(Default, Debug, thiserror::Error)]
#[error("{}", .0.as_deref().unwrap_or_default())]
pub struct DeserializeError(Option<String>);

impl From<String> for DeserializeError {
    fn from(message: String) -> DeserializeError {
        DeserializeError(Some(message))
    }
}

impl From<ValueError> for DeserializeError {
    fn from(error: ValueError) -> DeserializeError {
        error.to_string().into()
    }
}

impl de::Error for DeserializeError {
    fn custom<T: fmt::Display>(message: T) -> DeserializeError {
        message.to_string().into()
    }

    fn invalid_type(_: Unexpected<'_>, expected: &dyn Expected) -> DeserializeError {
        t!("error-must-be", expected).into()
    }

    fn invalid_value(_: Unexpected<'_>, expected: &dyn Expected) -> DeserializeError {
        t!("error-must-be", expected).into()
    }

    fn invalid_length(_: usize, expected: &dyn Expected) -> DeserializeError {
        t!("error-must-be", expected).into()
    }

    fn missing_field(field: &'static str) -> DeserializeError {
        t!("error-missing-field", field).into()
    }

    fn duplicate_field(field: &'static str) -> DeserializeError {
        t!("error-duplicate-field", name = field).into()
    }
}

/// The field names of the struct `T`.
pub fn field_names<'de, T: Deserialize<'de>>() -> &'static [&'static str] {
    let mut names: &'static [&'static str] = &[];
    // The probe fails on purpose once it has the names.
    let stopped = T::deserialize(FieldNameProbe(&mut names)).is_err();
    debug_assert!(stopped, "the field name probe should always fail");
    names
}

/// Deserializes part of one of the app's content files, such as a lesson, ignoring unknown fields.
///
/// # Errors
/// Returns at least one error, in line order.
pub fn deserialize_content<'de, T: Deserialize<'de>>(json: &'de Json) -> Result<T, Vec<DocumentError>> {
    let mut errors = ErrorList::default();
    let value = deserialize_with_recovery(&Located::root(json), None, &mut errors);
    value.filter(|_| errors.is_empty()).ok_or_else(|| errors.into_sorted())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::syntax::parser::parse;

    #[derive(Default, PartialEq, Debug, Deserialize)]
    #[serde(default)]
    struct Cluster {
        name: String,
        nodes: Vec<Node>,
        note: Option<String>,
        free: Json,
    }

    #[derive(PartialEq, Debug, Deserialize)]
    struct Node {
        id: u64,
        #[serde(default)]
        up: bool,
    }

    fn parse_cluster(text: &str) -> (Option<Cluster>, Vec<(u32, String)>) {
        let json = parse(text).expect(text);
        let mut errors = ErrorList::default();
        let parsed = Located::root(&json).deserialize(&mut errors);
        (parsed, errors.into_sorted().into_iter().map(|error| (error.line, error.path)).collect())
    }

    #[test]
    fn reports_each_error_once_and_reads_the_valid_values() {
        let text =
            "name: 5\nnodes:\n- { id: 1, up: true }\n- { id: x, up: maybe }\n- { up: true }\n- 7\nnots: a\nnote:\n";
        let (parsed, errors) = parse_cluster(text);
        let at = |line, path: &str| (line, path.to_owned());
        let expected =
            [at(1, "name"), at(4, "nodes[1].id"), at(4, "nodes[1].up"), at(5, "nodes[2]"), at(6, "nodes[3]")];
        assert_eq!(errors, [expected.as_slice(), &[at(7, "nots")]].concat());
        assert_eq!(parsed, Some(Cluster { nodes: vec![Node { id: 1, up: true }], ..Cluster::default() }));
        assert_eq!(parse_cluster("[1]"), (None, vec![at(1, "")]));
    }

    #[test]
    fn untyped_json_keeps_its_lines_and_digits() {
        let text = "{\"free\":\n{\"a\": [1.50,\n null], \"b\":\n{\"c\": -2e3}}}";
        let (parsed, errors) = parse_cluster(text);
        let json = parse(text).expect(text);
        assert_eq!(parsed.map(|cluster| cluster.free).as_ref(), json.member("free").map(|member| &member.json));
        assert!(errors.is_empty());
        assert_eq!(field_names::<Cluster>(), ["name", "nodes", "note", "free"]);
    }
}
