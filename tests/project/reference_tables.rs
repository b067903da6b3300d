//! Generates the manual's tables of options and scenario fields from the CLI's help and its JSON Schema.
//!
//! A comment such as ``<!-- Generated from `conclave-cli export --help` -->`` names the source of the table below it.
#![allow(clippy::disallowed_methods, reason = "runs the CLI")]

use conclave_formats::document::aliases;
use conclave_test_support::golden::assert_golden;
use conclave_test_support::repo;
use serde_json::Value;
use std::process::Command;

const PAGES: [&str; 2] = ["docs/documents.md", "docs/embedding.md"];
const MARKER: &str = "<!-- Generated from `conclave-cli ";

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

fn row(name: &str, description: &str, links: &[(&str, &str)]) -> String {
    match links.iter().find(|(known, _)| *known == name) {
        Some((_, target)) => format!("| [`{name}`]({target}) | {description} |\n"),
        None => format!("| `{name}` | {description} |\n"),
    }
}

/// The rows for the entries below `heading` in a help text.
fn help_rows(help: &str, heading: &str) -> String {
    let entries = help.lines().skip_while(|line| *line != heading).skip(1).take_while(|line| !line.is_empty());
    let entries = entries.map(|line| line.trim().split_once("  ").expect("an entry on one line"));
    entries
        .filter(|(name, _)| !name.ends_with("help"))
        .map(|(name, description)| {
            let description = match description.trim().strip_suffix(']') {
                Some(with_default) => with_default.replace("[default: ", "Default: ") + ".",
                None => description.trim().to_owned(),
            };
            row(&name.replace(['<', '>'], ""), &description, &[])
        })
        .collect()
}

fn field_rows(schema: &str) -> String {
    let schema: Value = serde_json::from_str(schema).expect("JSON");
    let fields = schema["properties"].as_object().expect("the top-level fields").iter();
    fields
        .filter(|(name, _)| !name.starts_with('$') && aliases::standard(name) == name.as_str())
        .map(|(name, field)| row(name, field["description"].as_str().expect("a description"), FIELD_LINKS))
        .collect()
}

fn table(arguments: &str) -> String {
    let output = Command::new(env!("CARGO_BIN_EXE_conclave-cli")).args(arguments.split(' ')).output().expect("the CLI");
    let output = String::from_utf8(output.stdout).expect("UTF-8");
    let (heading, rows) = match arguments {
        "schema" => ("Field", field_rows(&output)),
        _ => ("Option", help_rows(&output, "Options:")),
    };
    assert!(!rows.is_empty(), "conclave-cli {arguments} printed nothing to list");
    format!("| {heading} | Description |\n|---|---|\n{}", rows.trim_end())
}

#[test]
fn generated_tables_are_up_to_date() {
    for page in PAGES {
        let mut blocks: Vec<String> = repo::read(page).split("\n\n").map(String::from).collect();
        assert!(blocks.iter().any(|block| block.starts_with(MARKER)), "{page} has no generated table");
        for index in 1..blocks.len() {
            if let Some(arguments) = blocks[index - 1].strip_prefix(MARKER).and_then(|rest| rest.strip_suffix("` -->"))
            {
                blocks[index] = table(arguments);
            }
        }
        assert_golden(page, &blocks.join("\n\n"));
    }
}
