//! A program written against `conclave::Run` as released. It must keep compiling unchanged.

use crate::recorded::{assert_matches, cases, fixture};
use conclave::{Error, Run};
use serde_json::Value;
use std::time::Duration;

/// Compares a summary with the one the CLI printed, which also reports the wall-clock time.
fn assert_summary(run: &Run, recorded: &Value, name: &str) {
    let mut expected = recorded.clone();
    expected.as_object_mut().expect("a summary").remove("wall_ms");
    assert_matches(&serde_json::from_str(&run.summary()).expect("JSON"), &expected, name);
}

#[test]
fn the_public_api_is_unchanged() -> Result<(), Box<dyn std::error::Error>> {
    let run: Run = Run::read("raft-split-vote")?.with_seed(5).until(Duration::from_secs(1));
    let copy = run.clone();
    let (events, picture): (String, String) = (run.events(), run.picture());
    assert_eq!(events, copy.events());
    assert!(picture.starts_with("<svg "));
    assert!(!format!("{run:?}").is_empty());

    let recorded = cases("commands").into_iter().find(|case| case.name == "run with --seed and --until");
    assert_summary(&run, &recorded.expect("a recorded case").records[&0], "raft-split-vote");

    let error: Error = Run::read(r#"{ "algorithm": "raft", "nods": 3 }"#).expect_err("an unknown field");
    assert_eq!(error.clone(), error);
    assert!(error.to_string().contains("nods"));
    Ok(())
}

#[test]
fn built_in_scenarios_keep_their_names() {
    for name in fixture("built-in-scenarios.txt").lines() {
        assert!(Run::read(name).is_ok(), "{name}");
    }
}
