//! Unwraps JSON exports (journalctl, Docker, Fluent Bit, Filebeat, logcli, Google Cloud) into plain log lines.

use super::export_records::{
    MESSAGE_FIELDS, RecordWriter, TIME_FIELDS, WRITER_FIELDS, normalize_timestamp, write_line,
};
use super::text_file::TextFile;
use crate::input_problems::InputError;
use conclave_formats::syntax::{RawNumber, to_json_line};
use jsonc_parser::ast::{Object, ObjectPropName, Value};
use jsonc_parser::common::Ranged;
use jsonc_parser::{CollectOptions, ParseOptions, parse_to_ast};
use serde::{Serialize, Serializer};
use std::borrow::Cow;

/// JSON fields that mark a line as a supported system's own log line, not a log collector's record. It is left as it
/// is.
const NATIVE_FIELDS: &[&str] = &["at_us", "@module", "@level"];

/// Fields of log4j, logback and Valkey. A line that has one is native too, unless a collector has added its writer.
const LOGGER_FIELDS: &[&str] = &["logger_name", "loggerName", "thread_name", "role"];

const MAX_DEPTH: u8 = 4;

const JSON_OPTIONS: ParseOptions = ParseOptions {
    allow_comments: false,
    allow_loose_object_property_names: false,
    allow_trailing_commas: true,
    allow_missing_commas: false,
    allow_single_quoted_strings: false,
    allow_hexadecimal_numbers: false,
    allow_unary_plus_numbers: false,
    allow_bare_decimal_point_numbers: false,
    allow_non_finite_numbers: false,
    allow_extended_string_escapes: false,
};

fn parse_json(text: &str) -> Option<Value<'_>> {
    parse_to_ast(text, &CollectOptions::default(), &JSON_OPTIONS).ok()?.value
}

/// The log line inside a one-line JSON record, if any. Ignores the trailing comma of an array element.
pub fn unwrap_json_line(line: &str) -> Option<String> {
    let line = Some(line.trim().trim_end_matches(',')).filter(|line| line.starts_with('{'))?;
    let Value::Object(record) = parse_json(line)? else { return None };
    let mut out = String::new();
    unwrap_record(&record, MAX_DEPTH, &mut out).then_some(out)
}

/// Whether the line is a system's own JSON log line, which needs no unwrapping.
pub fn is_native_json_line(line: &str) -> bool {
    parse_json(line).is_some_and(|record| is_native_line(&record))
}

/// Extracts the log lines from a file with one JSON record per line. Keeps any other lines as they are.
pub fn unwrap_json_lines(file: &TextFile, out: &mut RecordWriter) -> Result<(), InputError> {
    let (mut reader, mut number) = (file.reader()?, 0);
    while let Some(line) = reader.next_line().map_err(|error| InputError::read(&file.name, &error))? {
        number += 1;
        let line = String::from_utf8_lossy(line);
        out.add(number, &unwrap_json_line(&line).unwrap_or_else(|| format!("{line}\n")))?;
    }
    Ok(())
}

/// Extracts the log lines from a single JSON document, or from a sequence of pretty-printed records.
pub fn unwrap_json_document(file: &TextFile, out: &mut RecordWriter) -> Result<(), InputError> {
    let bytes = file.blob.head(u64::MAX).map_err(|error| InputError::read(&file.name, &error))?;
    let text = String::from_utf8_lossy(&bytes);
    let (Some(start), Some(end)) = (text.find(['{', '[']), text.rfind(['}', ']'])) else { return Ok(()) };
    let json = text.get(start..=end).unwrap_or_default();
    let mut records = Vec::new();
    match parse_json(json) {
        Some(document) => collect_records(&document, start, MAX_DEPTH, &mut records),
        None => {
            let mut offset = start;
            for part in json.split_inclusive("\n}") {
                if let Some(record) = parse_json(part) {
                    collect_records(&record, offset, MAX_DEPTH, &mut records);
                }
                offset += part.len();
            }
        }
    }
    let mut line_ends = memchr::memchr_iter(file.shape.terminator, text.as_bytes()).peekable();
    let mut line = 1;
    records.into_iter().try_for_each(|(offset, lines)| {
        while line_ends.next_if(|&end| end < offset).is_some() {
            line += 1;
        }
        out.add(line, &lines)
    })
}

/// Appends to `out` the offset and the log lines of all records nested up to `depth` objects deep, as in
/// `{"events": [..]}`. `base` is the offset of the text from which `value` was parsed.
fn collect_records(value: &Value, base: usize, depth: u8, out: &mut Vec<(usize, String)>) {
    let mut lines = String::new();
    match value {
        _ if depth == 0 => {}
        Value::Object(record) if unwrap_record(record, MAX_DEPTH, &mut lines) => {}
        Value::Object(_) if is_native_line(value) => lines = to_compact_json(value) + "\n",
        Value::Object(record) => {
            record.properties.iter().for_each(|inner| collect_records(&inner.value, base, depth - 1, out))
        }
        Value::Array(items) => match items.elements.as_slice() {
            [Value::StringLit(at), Value::StringLit(text)] => {
                write_line("", &normalize_timestamp(&at.value), &text.value, &mut lines)
            }
            items => items.iter().for_each(|item| collect_records(item, base, depth, out)),
        },
        _ => {}
    }
    if !lines.is_empty() {
        out.push((base + value.start(), lines));
    }
}

fn has_native_field(record: &Object<'_>) -> bool {
    let has_any = |names: &[&str]| names.iter().any(|name| record.get(name).is_some());
    has_any(NATIVE_FIELDS)
        || has_any(LOGGER_FIELDS) && !WRITER_FIELDS.iter().any(|name| find_field(record, name).is_some())
}

/// Whether the value is a system's own JSON log line rather than a collector's record.
fn is_native_line(value: &Value<'_>) -> bool {
    value.as_object().is_some_and(|record| record.get("msg").is_some() || has_native_field(record))
}

/// Serializes a value on one line without spaces, the way systems log JSON.
fn to_compact_json(value: &Value<'_>) -> String {
    struct JsonValue<'v, 't>(&'v Value<'t>);
    impl Serialize for JsonValue<'_, '_> {
        fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
            match self.0 {
                Value::StringLit(text) => text.value.serialize(serializer),
                Value::NumberLit(number) => RawNumber(number.value.into()).serialize(serializer),
                Value::BooleanLit(flag) => flag.value.serialize(serializer),
                Value::NullKeyword(_) => serializer.serialize_unit(),
                Value::Array(items) => serializer.collect_seq(items.elements.iter().map(JsonValue)),
                Value::Object(record) => {
                    let fields = record.properties.iter();
                    serializer.collect_map(fields.map(|field| (property_name(&field.name), JsonValue(&field.value))))
                }
            }
        }
    }
    to_json_line(&JsonValue(value))
}

fn property_name<'n>(name: &'n ObjectPropName<'_>) -> &'n str {
    match name {
        ObjectPropName::String(name) => &name.value,
        ObjectPropName::Word(name) => name.value,
    }
}

/// Extracts the original log line from a log collector's JSON record and appends it to `out`, searching at most `depth`
/// nested records. Returns false if there is none.
fn unwrap_record(record: &Object<'_>, depth: u8, out: &mut String) -> bool {
    if depth == 0 || has_native_field(record) {
        return false;
    }
    let Some(message) = MESSAGE_FIELDS.iter().find_map(|name| find_field(record, name)) else { return false };
    let line = match message {
        Value::StringLit(text) => Cow::Borrowed(&*text.value),
        // journalctl encodes messages with color codes as byte arrays.
        Value::Array(bytes) => {
            let byte = |byte: &Value<'_>| byte.as_number_lit()?.value.parse().ok();
            let bytes: Option<Vec<u8>> = bytes.elements.iter().map(byte).collect();
            let Some(bytes) = bytes else { return false };
            Cow::Owned(String::from_utf8_lossy(&bytes).into_owned())
        }
        Value::Object(inner) if unwrap_record(inner, depth - 1, out) => return true,
        Value::Object(_) => Cow::Owned(to_compact_json(message)),
        _ => return false,
    };
    if line.starts_with('{')
        && let Some(Value::Object(inner)) = parse_json(&line)
        && unwrap_record(&inner, depth - 1, out)
    {
        return true;
    }
    let field_text = |name: &str| match find_field(record, name) {
        Some(Value::StringLit(text)) => text.value.to_string(),
        Some(Value::NumberLit(number)) => number.value.to_owned(),
        _ => String::new(),
    };
    let first_field =
        |names: &[&str]| names.iter().map(|name| field_text(name)).find(|text| !text.is_empty()).unwrap_or_default();
    let raw_time = first_field(TIME_FIELDS);
    let at = normalize_timestamp(&raw_time);
    let (host, program, pid) = (field_text("_hostname"), field_text("syslog_identifier"), field_text("_pid"));
    match [&host, &program, &pid, &*at].iter().any(|part| part.is_empty()) {
        true => write_line(&first_field(WRITER_FIELDS), &at, &line, out),
        false => write_line("", &format!("{at} {host} {program}[{pid}]:"), &line, out),
    }
    true
}

/// Looks up a field by name or dotted path, ignoring case.
fn find_field<'r, 't>(record: &'r Object<'t>, path: &str) -> Option<&'r Value<'t>> {
    let fields = &record.properties;
    let field_named = |name: &str| fields.iter().find(|field| property_name(&field.name).eq_ignore_ascii_case(name));
    field_named(path).map(|field| &field.value).or_else(|| {
        let (first, rest) = path.split_once('.')?;
        find_field(field_named(first)?.value.as_object()?, rest)
    })
}
