//! Loads the recorded results and compares current output with them.

use serde::Deserialize;
use serde::de::DeserializeOwned;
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

/// The entries of `expected/GROUP.jsonl`.
pub fn read_lines<T: DeserializeOwned>(group: &str) -> Vec<T> {
    let text = fixture(&format!("expected/{group}.jsonl"));
    let entries: Vec<T> = text.lines().map(|line| serde_json::from_str(line).expect("a recorded entry")).collect();
    assert!(!entries.is_empty(), "nothing in {group}");
    entries
}

pub fn cases(group: &str) -> Vec<Case> {
    read_lines(group)
}

#[cfg(feature = "cli")]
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
    }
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
        _ => assert_eq!(actual, expected, "{path}"),
    }
}
