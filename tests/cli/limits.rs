//! No command truncates silently: it prints everything, warns, or fails and names the limit.

use crate::run_check_link::{cli, stdout_lines};
use conclave_test_support::sweep;
use serde_json::Value;

const RAFT: &str = "algorithm: raft";
const RANGE_EXPORTS: [&str; 5] = ["--animated-svg", "--sequence", "--mermaid", "--transcript", "--space-time"];

pub fn output(arguments: &[&str], input: &str) -> String {
    stdout_lines(&cli(arguments, input)).join("\n")
}

/// The error message of a command that must reject its input.
pub fn refusal(arguments: &[&str], input: &str) -> String {
    let output = cli(arguments, input);
    assert_eq!((output.status.code(), output.stdout.len()), (Some(2), 0), "{arguments:?}");
    String::from_utf8(output.stderr).expect("UTF-8")
}

fn warnings(arguments: &[&str], input: &str) -> String {
    let output = cli(arguments, input);
    assert!(output.status.success(), "{arguments:?}");
    String::from_utf8(output.stderr).expect("UTF-8")
}

fn summary(input: &str) -> Value {
    serde_json::from_str(&output(&["run", "-"], input)).expect("JSON")
}

#[test]
fn range_that_is_too_long_is_refused_with_the_limit_and_a_range_that_fits() {
    let cases = [
        ("--animated-svg", "600 messages"),
        ("--transcript", "32,000 events"),
        ("--mermaid", "240 rows"),
        ("--sequence", "240 rows"),
    ];
    for (kind, limit) in sweep::sample(cases.into_iter().rev(), 4) {
        let scenario = "{ algorithm: raft, network: { loss: 30% } }";
        let message = refusal(&["export", "-", kind, "--from", "0s", "--to", "10h"], scenario);
        assert!(message.contains(&format!("more than {limit}")), "{message}");
        let end = message.trim_end().rsplit(' ').next().expect("a suggested end");
        assert!(!output(&["export", "-", kind, "--from", "0s", "--to", end], scenario).is_empty());
    }
}

#[test]
fn transcript_never_loses_the_start_of_its_range() {
    // Two minutes fit. Up to 160 s, the run has more events than the history holds, but fewer steps.
    assert!(
        output(&["export", "-", "--transcript", "--from", "0s", "--to", "2min"], RAFT).contains("becomes the leader")
    );
    assert!(refusal(&["export", "-", "--transcript", "--from", "0s", "--to", "160s"], RAFT).contains("events"));
}

#[test]
fn default_ranges_produce_output() {
    let link_at_start = output(&["link", "-"], RAFT);
    for kind in sweep::sample(RANGE_EXPORTS.into_iter().rev(), 5) {
        for run in ["raft-split-vote", "#/play/zab?n=9", &link_at_start] {
            assert!(!output(&["export", run, kind], "").is_empty());
        }
        assert!(!output(&["export", "raft-split-vote", kind, "--from", "0s"], "").is_empty());
    }
}

#[test]
fn run_warns_about_every_kind_of_action_that_it_does_not_reach() {
    for field in [
        "script: [{ at: 12s, crash: 1 }]",
        "script: [{ at: 6s, crash: 1 }, { after: 6s, restart: 1 }]",
        "interventions: [{ at: 12s, crash: 1 }]",
    ] {
        let scenario = format!("{RAFT}\n{field}");
        for input in [output(&["link", "-"], &scenario), scenario.clone()] {
            assert!(warnings(&["run", "-"], &input).contains("action at 12s"), "{input}");
        }
        assert_eq!(warnings(&["run", "-"], &format!("{scenario}\nuntil: 11s")), "");
    }
}

#[test]
fn until_is_rejected_where_it_would_have_no_effect() {
    assert!(refusal(&["check", "-"], "base: { algorithm: raft, until: 20s }").contains("base.until"));
    assert!(refusal(&["check", "-"], "{ algorithm: raft, until: 0s }").contains("greater than zero"));
    assert!(
        refusal(&["check", "-"], "{ base: { algorithm: raft }, goal: two leaders, until: 61min }").contains("until")
    );
}

#[test]
fn link_keeps_a_long_title_and_description() {
    let (title, about) = ("Tïtle ".repeat(80), "Watch the leader. ".repeat(200));
    let link = output(&["link", "-"], &format!("{RAFT}\ntitle: \"{title}\"\nabout: \"{about}\""));
    let document: Value = serde_json::from_str(&output(&["run", "-", "--document"], &link)).expect("JSON");
    assert_eq!((&document["title"], &document["about"]), (&title.into(), &about.into()));
}

mod long {
    use super::*;

    #[test]
    fn position_beyond_the_replay_limit_is_refused() {
        let late = refusal(&["export", "-", "--transcript", "--from", "200h", "--to", "201h"], RAFT);
        assert!(late.contains("replay limit of 1,000,000"), "{late}");
        let url = "#/play/raft?t=e900000000";
        assert!(refusal(&["run", url], "").contains("replay limit"));
        assert!(conclave::Run::read(url).expect_err("too far").to_string().contains("replay limit"));
    }

    #[test]
    fn run_lasts_as_long_as_its_url_says() {
        let url = "#/play/raft?n=25&t=30min";
        assert_eq!(summary(url)["at_us"], 1_800_000_000);
        assert!(conclave::Run::read(url).expect("a run").summary().contains("\"at_us\":1800000000,"));
        assert_eq!(summary(&format!("{}&t=20s", output(&["link", "-"], RAFT)))["at_us"], 20_000_000);
        assert_eq!(summary(&output(&["run", "#/play/raft?t=20s", "--document"], ""))["at_us"], 20_000_000);
    }

    #[test]
    fn late_counterexample_replays_to_its_outcome_from_a_file_a_link_and_the_library() {
        let lease = "{ algorithm: lease, settings: { preset: kubernetes } }";
        let found =
            output(&["search", "-", "--for", "violation", "--without", "never_give_up", "--budget", "10min"], lease);
        for input in [output(&["link", "-"], &found), output(&["run", "-", "--document"], &found), found.clone()] {
            assert!(summary(&input)["broken"][0]["at_us"].as_u64().is_some_and(|at| at > 10_000_000), "{input}");
        }
        assert!(!conclave::Run::read(&found).expect("a run").summary().contains("\"broken\":[]"));
        assert!(output(&["export", "-", "--transcript"], &found).contains("becomes the leader"));
        // No rule is disabled here, and the goal is not a violation.
        let tikv = "{ algorithm: raft, settings: { preset: tikv } }";
        let found = output(&["search", "-", "--for", "leaderless for 12s", "--budget", "10min"], tikv);
        assert!(summary(&found)["majority_leaderless_us"].as_u64().is_some_and(|time| time >= 12_000_000));
    }

    #[test]
    fn shiviz_log_warns_at_its_limit() {
        let message = warnings(&["run", "-", "--until", "10min", "--shiviz"], RAFT);
        assert!(message.contains("limited to 100,000 events"), "{message}");
        assert_eq!(warnings(&["run", "-", "--shiviz"], RAFT), "");
    }

    #[test]
    fn event_log_survives_a_step_with_more_events_than_the_history_holds() {
        let script = "[{ at: 3s, requests: 1000 }, { at: 3001ms, requests: 1000 }, { at: 3002ms, drop: {} }]";
        let lines = stdout_lines(&cli(
            &["run", "-", "--events"],
            &format!("{RAFT}\nnodes: 25\nuntil: 3003ms\nscript: {script}"),
        ));
        let (summary, events) = lines.split_last().expect("a summary");
        assert_eq!(serde_json::from_str::<Value>(summary).expect("JSON")["events"], events.len());
        assert!(events.len() > 100_000);
    }

    #[test]
    fn no_command_prints_a_link_that_cannot_be_opened() {
        let entries: Vec<String> = (0..10_000).map(|ms| format!("{{\"at\":\"{ms}ms\",\"heal\":true}}")).collect();
        let long_script = format!("{{\"algorithm\":\"raft\",\"script\":[{}]}}", entries.join(","));
        let long_text = format!("{RAFT}\nabout: {}", "a".repeat(50_000));
        let many_groups = format!("{RAFT}\nscript: [{{ at: 1s, partition: [[1], [2]{}] }}]", ", []".repeat(63));
        for (scenario, limit) in [(&long_script, "65,536"), (&long_text, "65,536"), (&many_groups, "64 groups")] {
            for command in ["link", "html"] {
                assert!(refusal(&[command, "-"], scenario).contains(limit), "{command}");
            }
            assert!(warnings(&["export", "-", "--svg"], scenario).contains(limit));
            assert!(!conclave::Run::read(scenario).expect("a run").picture().contains("?s="));
        }
        let exercise = format!("{{ base: {{ algorithm: raft }}, goal: two leaders, about: {} }}", "a".repeat(50_000));
        assert!(refusal(&["link", "-"], &exercise).contains("65,536"));
    }
}
