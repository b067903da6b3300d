//! Loads the recorded results and compares current output with them.

use serde::Deserialize;
use serde_json::Value;
use std::collections::BTreeMap;

pub const FIXTURES: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/compat/fixtures");

/// One recorded CLI invocation.
#[derive(Deserialize)]
#[cfg_attr(not(feature = "cli"), allow(dead_code, reason = "the library tests use only some fields"))]
pub struct Case {
    pub name: String,
    pub args: Vec<String>,
    #[serde(default)]
    pub stdin: String,
    pub exit: i32,
    pub format: Format,
    /// A marker that text output must contain.
    #[serde(default)]
    pub contains: String,
    /// The number of records in the output.
    #[serde(default)]
    pub count: usize,
    /// The `history_digest` of an event stream.
    pub history: Option<String>,
    /// The expected records, by index.
    #[serde(default)]
    pub records: BTreeMap<usize, Value>,
}

#[derive(Clone, Copy, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum Format {
    Json,
    Jsonl,
    Csv,
    Text,
    None,
}

pub fn fixture(path: &str) -> String {
    std::fs::read_to_string(format!("{FIXTURES}/{path}")).unwrap_or_else(|error| panic!("{path}: {error}"))
}

pub fn cases(group: &str) -> Vec<Case> {
    let text = fixture(&format!("expected/{group}.jsonl"));
    let cases: Vec<Case> = text.lines().map(|line| serde_json::from_str(line).expect("a recorded case")).collect();
    assert!(!cases.is_empty(), "no cases in {group}");
    cases
}

pub fn json_lines(text: &str) -> Vec<Value> {
    text.lines().map(|line| serde_json::from_str(line).expect("a line of JSON")).collect()
}

#[cfg(feature = "cli")]
impl Case {
    pub fn assert_records(&self, actual: &[Value]) {
        assert_eq!(actual.len(), self.count, "{}: number of records", self.name);
        for (&index, expected) in &self.records {
            assert_matches(&actual[index], expected, &format!("{}: record {index}", self.name));
        }
        if let Some(expected) = &self.history {
            assert_eq!(history_digest(actual), *expected, "{}: the history differs", self.name);
        }
    }
}

/// A 64-bit FNV-1a hash of every event. It covers a fixed set of fields, so that events may gain others.
#[cfg(feature = "cli")]
fn history_digest(records: &[Value]) -> String {
    const FIELDS: [&str; 9] =
        ["/at_us", "/kind", "/node", "/cause", "/role", "/reign", "/message/kind", "/message/from", "/message/to"];
    let mut hash: u64 = 0xcbf2_9ce4_8422_2325;
    for event in records.iter().filter(|record| record["kind"] != "summary") {
        for byte in serde_json::to_vec(&FIELDS.map(|field| event.pointer(field))).expect("JSON") {
            hash = (hash ^ u64::from(byte)).wrapping_mul(0x100_0000_01b3);
        }
    }
    format!("{hash:016x}")
}

/// Asserts equality, except that objects may gain fields and placeholders match any value of their type.
pub fn assert_matches(actual: &Value, expected: &Value, path: &str) {
    match (actual, expected) {
        (Value::Object(actual), Value::Object(expected)) => {
            for (key, expected) in expected {
                let actual = actual.get(key).unwrap_or_else(|| panic!("{path}.{key} is missing"));
                assert_matches(actual, expected, &format!("{path}.{key}"));
            }
        }
        (Value::Array(actual), Value::Array(expected)) => {
            assert_eq!(actual.len(), expected.len(), "{path}: length");
            for (index, (actual, expected)) in actual.iter().zip(expected).enumerate() {
                assert_matches(actual, expected, &format!("{path}[{index}]"));
            }
        }
        (Value::String(text), _) if expected == "<text>" => assert!(!text.is_empty(), "{path} is empty"),
        (Value::Number(_), _) if expected == "<number>" => {}
        (Value::Array(_), _) if expected == "<list>" => {}
        // Earlier releases didn't count the runs that fell into an outage. See docs/upgrading.md.
        (Value::Number(_), _) if path.ends_with(".missed_runs") => {
            assert!(actual.as_u64() >= expected.as_u64(), "{path}")
        }
        _ => assert_eq!(actual, expected, "{path}"),
    }
}
