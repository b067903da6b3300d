//! `conclave::Error` tells a caller where each problem in the input is.

use conclave::{Error, Run};

fn read_error(text: &str) -> Error {
    Run::read(text).expect_err(text)
}

fn locations(error: &Error) -> Vec<(Option<u32>, Option<&str>)> {
    error.problems().iter().map(|problem| (problem.line(), problem.path())).collect()
}

#[test]
fn each_problem_in_a_scenario_has_a_line_and_a_field_path() {
    let yaml = "algorithm: raft\nseeed: 7\nscript:\n  - { at: 150, crash: leader }\n";
    let json = r#"{ "algorithm": "raft",
        "seeed": 7,
        "script": [
            { "at": 150, "crash": "leader" }] }"#;
    for text in [yaml, json] {
        let error = read_error(text);
        assert_eq!(locations(&error), [(Some(2), Some("seeed")), (Some(4), Some("script[0].at"))], "{text}");
        assert_eq!((error.line(), error.path()), (Some(2), Some("seeed")));
        let [typo, duration] = [0, 1].map(|index| error.problems()[index].message());
        assert!(typo.contains("\"seed\"") && duration.contains("150ms"), "{error}");
        assert_eq!(error.to_string(), format!("seeed: {typo} (line 2)\nscript[0].at: {duration} (line 4)"));
    }
}

#[test]
fn a_syntax_error_has_a_line_but_no_field_path() {
    let error = read_error("{\n\"algorithm\": \"raft\"\n\"nodes\": 3 }");
    assert_eq!(locations(&error), [(Some(2), None)]);
    let message = error.problems()[0].message();
    assert!(message.contains("expected a comma"), "{message}");
    assert_eq!(error.to_string(), format!("{message} (line 2)"));
}

#[test]
fn a_problem_in_a_url_has_no_location() {
    for url in ["https://a.example/#/play/raft?n=many", "https://a.example/#/learn"] {
        let error = read_error(url);
        assert_eq!(locations(&error), [(None, None)], "{url}");
        assert_eq!((error.line(), error.path()), (None, None));
        assert_eq!(error.to_string(), error.problems()[0].message());
    }
}

#[test]
fn an_unknown_name_is_reported_as_an_invalid_scenario_file() {
    assert_eq!(locations(&read_error("no-such-scenario")), [(Some(1), None)]);
}
