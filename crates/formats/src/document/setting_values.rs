//! Parses and writes setting values according to their `FieldKind`.

use super::aliases;
use super::did_you_mean::unknown_name_message;
use super::error::{ErrorList, Located};
use super::fields::{expect_bool, expect_fields, expect_integer, expect_list, expect_str};
use super::units::{duration_to_string, parse_duration, parse_probability, probability_to_string};
use crate::syntax::parser::{Json, Value as JsonValue};
use conclave_engine::scenarios::normalize_name;
use conclave_engine::sim::{Field, FieldKind, Micros, Settings, Value, field_by_id};
use conclave_text::t;

pub fn expect_duration(input: &Located<'_>, errors: &mut ErrorList) -> Option<Micros> {
    errors.capture(input, input.json.as_duration())
}

/// Parses a `[min, max]` pair of durations, or a single duration that serves as both bounds.
pub fn expect_range(input: &Located<'_>, errors: &mut ErrorList) -> Option<(Micros, Micros)> {
    if let JsonValue::String(text) = &input.json.value
        && let Some((low, high)) = parse_range_leniently(text)
    {
        return errors.report(input, t!("error-range-syntax", min = low, max = high));
    }
    // Suggest the list syntax for `{ min: 150ms, max: 300ms }`.
    if let JsonValue::Map(ends) = &input.json.value
        && let [low, high] = ends.as_slice()
        && let (JsonValue::String(low), JsonValue::String(high)) = (&low.json.value, &high.json.value)
        && let Some((low, high)) = parse_range_leniently(&format!("{low}..{high}"))
    {
        return errors.report(input, t!("error-range-syntax", min = low, max = high));
    }
    let JsonValue::List(_) = input.json.value else {
        return expect_duration(input, errors).map(|duration| (duration, duration));
    };
    let bounds = expect_list(input, errors)?;
    let [low, high] = bounds.as_slice() else {
        return errors.report(input, t!("error-expected-duration-range"));
    };
    let (low, high) = (expect_duration(low, errors), expect_duration(high, errors));
    let (low, high) = (low?, high?);
    if low > high {
        return errors.report(input, t!("error-range-reversed"));
    }
    Some((low, high))
}

/// Parses unsupported range spellings so that an error can suggest a fix: `10ms-20ms`, `10 to 20 ms`, `10..20`.
pub fn parse_range_leniently(text: &str) -> Option<(String, String)> {
    let halves =
        ["..", "-", "–", "—", "~", " to ", ", ", ";", "/"].iter().find_map(|separator| text.split_once(separator))?;
    let (low, high) = (halves.0.trim(), halves.1.trim_matches([' ', '.', '=']));
    let number_len = |duration: &str| duration.trim_end_matches(|c: char| !c.is_ascii_digit()).len();
    let unit = Some(high[number_len(high)..].trim()).filter(|unit| !unit.is_empty()).unwrap_or("ms");
    let normalize = |bound: &str| {
        let unit = if number_len(bound) == bound.len() { unit } else { "" };
        parse_duration(&format!("{bound}{unit}")).ok().map(duration_to_string)
    };
    Some((normalize(low)?, normalize(high)?))
}

pub fn expect_probability(input: &Located<'_>, errors: &mut ErrorList) -> Option<u32> {
    match &input.json.value {
        JsonValue::String(text) | JsonValue::Number(text) => errors.capture(input, parse_probability(text)),
        _ => errors.report(input, t!("error-expected-probability-found", found = input.json.type_name())),
    }
}

/// Parses a setting's value and checks its bounds.
pub fn expect_setting_value(field: &Field, input: &Located<'_>, errors: &mut ErrorList) -> Option<Value> {
    let value = expect_value_of_kind(field.kind, input, errors)?;
    if !field.accepts_input(value) {
        return errors.report(input, t!("error-nonzero-too-short", min = duration_to_string(field.min_nonzero)));
    }
    Some(value)
}

/// Parses a value of this type and checks its bounds.
pub fn expect_value_of_kind(kind: FieldKind, input: &Located<'_>, errors: &mut ErrorList) -> Option<Value> {
    let value = match kind {
        FieldKind::Bool => Value::Bool(expect_bool(input, errors)?),
        FieldKind::Duration { .. } => Value::Duration(expect_duration(input, errors)?),
        FieldKind::Range { .. } => expect_range(input, errors).map(|(low, high)| Value::Range(low, high))?,
        FieldKind::Count { low, high } => Value::Count(expect_integer(input, low, high, errors)?),
        FieldKind::Probability => Value::Probability(expect_probability(input, errors)?),
        FieldKind::Choice(choices) => {
            let name = match input.json.value {
                // YAML 1.1 tools convert `on` and `off` to booleans.
                JsonValue::Bool(true) if choices.contains(&"on") => "on".to_owned(),
                JsonValue::Bool(false) if choices.contains(&"off") => "off".to_owned(),
                _ => normalize_name(expect_str(input, errors)?),
            };
            let is_named = |choice: &&str| normalize_name(choice) == name || aliases::is_former_choice(&name, choice);
            let Some(index) = choices.iter().position(is_named) else {
                let message = unknown_name_message(t!("error-kind-value"), &name, choices.iter().copied());
                return errors.report(input, message);
            };
            Value::Choice(index as u8)
        }
    };
    if kind.accepts(value) {
        return Some(value);
    }
    match kind {
        FieldKind::Duration { low, high } | FieldKind::Range { low, high } => errors
            .report(input, t!("error-out-of-bounds", min = duration_to_string(low), max = duration_to_string(high))),
        _ => errors.report(input, t!("error-out-of-range")),
    }
}

/// The field with this id or alias, ignoring case and word separators.
pub fn find_field(fields: &'static [Field], id: &str) -> Option<&'static Field> {
    field_by_id(fields, id).or_else(|| fields.iter().find(|field| aliases::means_loosely(id, field.id)))
}

/// Applies the fields of an object to `settings`. `extra_fields` are allowed too, but the caller parses them.
pub fn parse_setting_group<S: Settings>(
    settings: &mut S,
    input: &Located<'_>,
    extra_fields: &[&str],
    errors: &mut ErrorList,
) {
    let known: Vec<&str> = S::FIELDS.iter().map(|field| field.id).chain(extra_fields.iter().copied()).collect();
    if !expect_fields(input, &known, errors) {
        return;
    }
    for field in S::FIELDS {
        if let Some(value) = input.child(field.id).and_then(|input| expect_setting_value(field, &input, errors)) {
            settings.set(field.key, value);
        }
    }
}

pub fn setting_to_json(value: Value, kind: FieldKind) -> Json {
    match (value, kind) {
        (Value::Bool(on), _) => on.into(),
        (Value::Duration(duration), _) => duration_to_string(duration).into(),
        (Value::Range(low, high), _) => range_to_json((low, high)),
        (Value::Count(count), _) => count.into(),
        (Value::Probability(probability), _) => probability_to_string(probability).into(),
        (Value::Choice(index), FieldKind::Choice(ids)) => ids.get(usize::from(index)).copied().unwrap_or("").into(),
        (Value::Choice(_), _) => Json::default(),
    }
}

pub fn range_to_json((low, high): (Micros, Micros)) -> Json {
    Json::list([duration_to_string(low), duration_to_string(high)])
}
