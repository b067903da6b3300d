//! Generates the manual's table of scenario fields from the JSON Schema.

use conclave_formats::document::{aliases, scenario_schema};
use conclave_test_support::golden::assert_golden;
use conclave_test_support::repo;
use serde_json::Value;

const PAGE: &str = "docs/documents.md";
const MARKER: &str = "<!-- Generated from `conclave-cli schema` -->";

/// Where the manual explains a scenario field.
const FIELD_LINKS: &[(&str, &str)] = &[
    ("code", "#custom-code"),
    ("code_file", "#custom-code"),
    ("faults", "searching.md#how-the-search-works"),
    ("figure", "figures.md"),
    ("ids", "clusters.md#ids"),
    ("initial", "#initial-state"),
    ("links", "clusters.md#link-delays-and-per-node-timeouts"),
    ("names", "clusters.md#names"),
    ("regions", "clusters.md#regions"),
    ("script", "#the-script"),
    ("settings", "settings.md"),
    ("store", "#fencing-tokens-and-the-store"),
    ("without", "searching.md#disabling-rules"),
];

fn row(name: &str, description: &str) -> String {
    match FIELD_LINKS.iter().find(|(known, _)| *known == name) {
        Some((_, target)) => format!("| [`{name}`]({target}) | {description} |\n"),
        None => format!("| `{name}` | {description} |\n"),
    }
}

fn field_rows(schema: &str) -> String {
    let schema: Value = serde_json::from_str(schema).expect("JSON");
    let fields = schema["properties"].as_object().expect("the top-level fields").iter();
    fields
        .filter(|(name, _)| !name.starts_with('$') && aliases::standard(name) == name.as_str())
        .map(|(name, field)| row(name, field["description"].as_str().expect("a description")))
        .collect()
}

#[test]
fn the_table_of_fields_is_up_to_date() {
    let mut blocks: Vec<String> = repo::read(PAGE).split("\n\n").map(String::from).collect();
    let marker = blocks.iter().position(|block| block == MARKER).expect("the marker");
    blocks[marker + 1] = format!("| Field | Description |\n|---|---|\n{}", field_rows(&scenario_schema()).trim_end());
    assert_golden(PAGE, &blocks.join("\n\n"));
}
