//! What the CLI says about data from release 9b97be6b whose run has changed since.

use crate::cli::invoke;
use crate::recorded::fixture;
use serde_json::Value;

/// Standard output and standard error of a command that succeeds.
fn run(args: &[&str]) -> (String, String) {
    let output = invoke(args, "");
    let [stdout, stderr] = [output.stdout, output.stderr].map(|bytes| String::from_utf8(bytes).expect("UTF-8"));
    assert!(output.status.success(), "{args:?}: {stderr}");
    (stdout, stderr)
}

fn shared_link(name: &str) -> String {
    let links: Value = serde_json::from_str(&fixture("9b97be6b/browser/links.json")).expect("JSON");
    links["runs"][name]["link"].as_str().expect("a link").into()
}

#[test]
fn shared_link_has_one_notice_only_if_its_run_has_changed() {
    assert_eq!(run(&["run", &shared_link("values")]).1, "");
    let (_, changed) = run(&["run", &shared_link("etcd-partition")]);
    assert!(changed.lines().count() == 1 && changed.contains("diverges"), "{changed}");
    let (_, both) = run(&["run", &shared_link("retired-patroni")]);
    assert!(both.lines().count() == 1 && both.contains("diverges") && both.contains("track_delays"), "{both}");
}

#[test]
fn answer_with_added_settings_passes_and_a_changed_run_is_noted() {
    let (grades, notes) = run(&["grade", "9b97be6b/teaching/exercise.yaml", "9b97be6b/teaching/answers.csv"]);
    assert!(grades.contains("\nAnswer link,yes,1,,\n"), "{grades}");
    assert!(notes.lines().any(|line| line.contains("Share link") && line.contains("diverges")), "{notes}");
    assert!(notes.contains("exercise.yaml:3: warning: The setting etcd_edge_cases"), "{notes}");
    assert!(!notes.contains("altered"), "{notes}");
}

#[test]
fn experiment_on_a_retired_setting_still_reads_its_saved_rows() {
    let (summary, notice) =
        run(&["lab", "9b97be6b/experiments/retired.yaml", "--rows", "9b97be6b/experiments/retired.csv"]);
    assert_eq!(summary.lines().count(), 2);
    assert_eq!(notice.matches("durable_log_only").count(), 1, "{notice}");
}
