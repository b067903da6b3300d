//! Typed access to the fields of a document, and errors for unknown fields.

use super::aliases;
use super::did_you_mean::{closest_name, format_unknown_name, synonyms};
use super::error::{ErrorList, Located};
use super::from_json::FieldHint;
use super::value_error::ValueError;
use crate::syntax::parser::{Json, Member, Value};
use conclave_engine::scenarios::normalize_name;
use conclave_text::t;
use serde::{Deserialize, Serialize};

/// Reports any field that isn't in `known`. Returns false only if the value isn't an object.
pub fn expect_fields(input: &Located<'_>, known: &[&str], errors: &mut ErrorList) -> bool {
    expect_fields_with_hint(input, known, |_| None, errors)
}

/// Reports any field that isn't in `known`, with the message from `hint` if it has one. Returns false only if the value
/// isn't an object.
pub fn expect_fields_with_hint(
    input: &Located<'_>,
    known: &[&str],
    hint: impl Fn(&str) -> Option<String>,
    errors: &mut ErrorList,
) -> bool {
    let Value::Map(members) = &input.json.value else {
        errors.report::<()>(input, t!("error-expected-object-found", found = input.json.type_name()));
        return false;
    };
    report_unknown_fields(input, members, known, &hint, errors);
    true
}

pub fn report_unknown_fields(
    input: &Located<'_>,
    members: &[Member],
    known: &[&str],
    hint: FieldHint<'_>,
    errors: &mut ErrorList,
) {
    aliases::report_conflicts(input, members, errors);
    for member in members {
        if errors.is_full() {
            break;
        }
        if !aliases::is_among(&member.name, known) {
            let known_names = known.iter().copied().map(aliases::standard);
            let spellings = known_names.clone().chain(known.iter().copied());
            let suggestion =
                closest_name(&member.name, spellings).or_else(|| synonyms::suggest_field(&member.name, known));
            let suggestion = suggestion.map(aliases::standard);
            let default_message = || format_unknown_name(t!("error-kind-field"), &member.name, suggestion, known_names);
            errors.report_key::<()>(input, member, hint(&member.name).unwrap_or_else(default_message));
        }
    }
}

pub fn expect_list<'a>(input: &Located<'a>, errors: &mut ErrorList) -> Option<Vec<Located<'a>>> {
    match &input.json.value {
        Value::List(items) => Some(items.iter().enumerate().map(|(index, json)| input.item(index, json)).collect()),
        _ => errors.report(input, t!("error-expected-list-found", found = input.json.type_name())),
    }
}

impl Json {
    pub(crate) fn as_str(&self) -> Result<&str, ValueError> {
        match &self.value {
            Value::String(text) => Ok(text),
            Value::Number(number) => Err(ValueError::UnquotedNumber { number: number.clone() }),
            _ => Err(ValueError::NotAString { found: self.type_name() }),
        }
    }

    pub(crate) fn as_bool(&self) -> Result<bool, ValueError> {
        let text = match &self.value {
            Value::Bool(flag) => return Ok(*flag),
            Value::String(text) => text.as_str(),
            _ => "",
        };
        let misspelled = |expected| Err(ValueError::MisspelledBoolean { written: text.into(), expected });
        match normalize_name(text).as_str() {
            "true" => Ok(true),
            "false" => Ok(false),
            "on" | "yes" | "y" | "enabled" => misspelled(true),
            "off" | "no" | "n" | "disabled" => misspelled(false),
            _ => Err(ValueError::NotABoolean { found: self.type_name() }),
        }
    }

    /// An integer in `min..=max`. Numeric strings are accepted too, because spreadsheets export them.
    pub(crate) fn as_integer(&self, min: u64, max: u64) -> Result<u64, ValueError> {
        let parsed = match &self.value {
            Value::Number(text) | Value::String(text) => strip_zero_fraction(text.trim()).parse::<u64>().ok(),
            _ => None,
        };
        parsed.filter(|number| (min..=max).contains(number)).ok_or(ValueError::InvalidInteger { min, max })
    }
}

pub fn expect_str<'a>(input: &Located<'a>, errors: &mut ErrorList) -> Option<&'a str> {
    errors.capture(input, input.json.as_str())
}

pub fn expect_bool(input: &Located<'_>, errors: &mut ErrorList) -> Option<bool> {
    errors.capture(input, input.json.as_bool())
}

/// Removes an all-zero fractional part from a number, so that `5.0` becomes `5`.
pub fn strip_zero_fraction(number: &str) -> &str {
    match number.split_once('.') {
        Some((integer, zeros)) if !zeros.is_empty() && zeros.bytes().all(|byte| byte == b'0') => integer,
        _ => number,
    }
}

/// Reads the boolean field `name`, which defaults to false.
pub fn expect_optional_bool(input: &Located<'_>, name: &str, errors: &mut ErrorList) -> Option<bool> {
    input.child(name).map_or(Some(false), |input| expect_bool(&input, errors))
}

pub fn expect_integer(input: &Located<'_>, min: u64, max: u64, errors: &mut ErrorList) -> Option<u64> {
    errors.capture(input, input.json.as_integer(min, max))
}

/// An integer field that must be in `MIN..=MAX`.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Deserialize, Serialize)]
#[serde(try_from = "Json")]
pub struct BoundedInt<const MIN: u64, const MAX: u64>(pub u64);

impl<const MIN: u64, const MAX: u64> TryFrom<Json> for BoundedInt<MIN, MAX> {
    type Error = ValueError;

    fn try_from(json: Json) -> Result<Self, ValueError> {
        json.as_integer(MIN, MAX).map(BoundedInt)
    }
}
