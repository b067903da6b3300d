//! Text from a file stays text in every output: it can't control a terminal, break markup or become a formula.

use crate::limits::{output, refusal};
use crate::run_check_link::cli;
use conclave_formats::document::parse_experiment;
use conclave_output::report::{decode_csv, parse_csv};

const SCENARIO: &str = r#"
algorithm: raft
nodes: 3
title: "One\n\nTwo\e[2J\r\r"
about: "\x9b\u202e"
script:
  - { at: 1s, request: "a\e[31m" }
  - { at: 1010ms, request: "b\n\nc\x9b" }
  - { at: 1020ms, request: "\uFFFF\u202e" }
  - { at: 1100ms, read: "" }
"#;

const EXPERIMENT: &str = r#"
base: { algorithm: raft }
series: [{ name: "=1+1" }, { name: "+PreVote" }, { name: "a;@b" }, { name: "Größe\n\"x\", y\e" }, { name: "'s " }]
vary: { network.loss: [0.5%] }
trials: 2
"#;

fn assert_harmless(text: &str, context: &str) {
    let is_harmful = |c: char| c.is_control() && c != '\n' || matches!(c, '\u{ffff}' | '\u{202e}');
    assert_eq!(text.chars().find(|&c| is_harmful(c)), None, "{context}");
}

#[test]
fn no_output_contains_control_characters() {
    for kind in ["--svg", "--animated-svg", "--sequence", "--space-time", "--transcript", "--mermaid"] {
        assert_harmless(&output(&["export", "-", kind, "--at", "1.2s"], SCENARIO), kind);
    }
    for format in ["--shiviz", "--text"] {
        let text = output(&["run", "-", format, "--until", "1.2s"], SCENARIO);
        assert!(text.contains("a\u{fffd}[31m") && text.contains("b  c"), "{text}");
        assert!(text.contains("for the latest write"), "{text}");
        assert_harmless(&text, format);
    }
    for format in ["--events", "--document"] {
        let json = output(&["run", "-", format], SCENARIO);
        assert!(json.contains(r"b\n\nc\u009b") && !json.contains(['\u{1b}', '\u{9b}']), "{format}");
    }
    assert_harmless(&conclave::Run::read(SCENARIO).expect("a run").picture(), "Run::picture");
    assert_harmless(&refusal(&["check", "-"], "algorithm: raft\n\"\\e[2J\": 1\n\"\\e[2J\": 2"), "an error message");
}

#[test]
fn html_has_no_line_break_that_would_end_a_markdown_block() {
    for scenario in [SCENARIO.to_owned(), SCENARIO.replace('\n', "\r\n"), SCENARIO.replace('\n', "\r\r")] {
        let html = output(&["html", "-"], &scenario);
        assert_eq!(html.lines().count(), 4, "{html}");
        assert!(html.contains("alt=\"One  Two\u{fffd}[2J: "));
        assert_harmless(&html, "html");
    }
}

#[test]
fn lab_rows_hold_no_formulas_and_can_be_read_again() {
    let csv = output(&["lab", "-", "--csv"], EXPERIMENT);
    assert_harmless(&csv, "csv");
    assert_eq!(csv.lines().count(), 11);
    assert!(csv.split([',', ';']).all(|cell| !cell.trim_start_matches('"').starts_with(['=', '+', '@'])), "{csv}");
    let path = std::path::Path::new(env!("CARGO_TARGET_TMPDIR")).join("user-text-rows.csv");
    let path = path.to_str().expect("a UTF-8 path");
    assert!(cli(&["lab", "-", "--csv", "-o", path], EXPERIMENT).status.success());
    assert_eq!(output(&["lab", "-", "--rows", path], EXPERIMENT), output(&["lab", "-"], EXPERIMENT));
}

#[test]
fn lab_rows_can_be_read_after_a_spreadsheet_saved_them() {
    let (experiment, csv) =
        (parse_experiment(EXPERIMENT).expect("an experiment"), output(&["lab", "-", "--csv"], EXPERIMENT));
    let read = |bytes: &[u8]| {
        let samples = parse_csv(&experiment, &decode_csv(bytes)?)?;
        Ok::<_, conclave_formats::document::DocumentError>(
            (0..5).map(|case| samples.values(case, 0).to_vec()).collect::<Vec<_>>(),
        )
    };
    let save = |delimiter: u8, quotes: csv::QuoteStyle| {
        let mut writer = csv::WriterBuilder::new().delimiter(delimiter).quote_style(quotes).from_writer(Vec::new());
        for row in csv::ReaderBuilder::new().has_headers(false).from_reader(csv.as_bytes()).records() {
            writer.write_record(&row.expect("a row")).expect("a write to memory");
        }
        String::from_utf8(writer.into_inner().expect("a buffer")).expect("UTF-8")
    };
    let semicolons = save(b';', csv::QuoteStyle::Necessary);
    let utf16 = format!("\u{feff}{}", save(b'\t', csv::QuoteStyle::Necessary));
    let variants: [Vec<u8>; 7] = [
        semicolons.clone().into(),
        format!("\u{feff}{}", save(b',', csv::QuoteStyle::Always)).into(),
        format!("sep=;\n{semicolons};;;\n").replace('\n', "\r\n").into(),
        semicolons.replace("0.5%", "0,50%").replace("'=", "=").into(),
        utf16.encode_utf16().flat_map(u16::to_le_bytes).collect(),
        csv.replace('\n', ",\n").into(),
        csv.lines().flat_map(|line| ["notes,", line, "\n"]).collect::<String>().into(),
    ];
    let expected = read(csv.as_bytes()).expect("the original rows");
    for (index, variant) in variants.iter().enumerate() {
        assert_eq!(read(variant).as_ref(), Ok(&expected), "variant {index}");
    }
    let latin_1: Vec<u8> = semicolons.chars().map(|c| u8::try_from(c).unwrap_or(0xbf)).collect();
    assert!(read(&latin_1).expect_err("a legacy encoding").message.contains("UTF-8"));
    let ambiguous = read(b"seed;series;point;new_leader_us\n\n1;=1+1;0.5%;250.000").expect_err("250 or 250,000");
    assert!(ambiguous.line == 3 && ambiguous.message.contains("thousands separators"), "{ambiguous}");
    assert!(read(csv.replace("PreVote", "Other").as_bytes()).is_err());
}
