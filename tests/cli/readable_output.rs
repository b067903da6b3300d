//! The parts of the CLI that are meant for people: `--text`, `list`, built-in names, `-o`, help and completions.
#![allow(clippy::disallowed_methods, reason = "reads asset and output files")]

use crate::run_check_link::{cli, stdout_lines};
use conclave_test_support::{repo, sweep};
use std::fs;

fn output(arguments: &[&str]) -> String {
    stdout_lines(&cli(arguments, "")).join("\n")
}

fn listed(kind: &str) -> Vec<String> {
    output(&["list", kind]).lines().map(|line| line.split(' ').next().unwrap().to_owned()).collect()
}

#[test]
fn run_text_shows_the_outcome_then_the_timeline_and_then_message_counts() {
    let text = output(&["run", "raft-minority-writes", "--text"]);
    let expected = [
        "Unavailable:",
        "What broke:",
        "Who noticed:",
        "Who won:",
        "What it cost:",
        "Where the time went:",
        "What was done:",
        "At the end:",
        "5 corrupting",
        "ms  The scenario partitioned",
        "N5 becomes the leader in term 2",
        "was sold twice",
        "RequestVote",
    ];
    let positions = expected.map(|part| text.find(part).unwrap_or_else(|| panic!("no {part:?} in\n{text}")));
    assert!(positions.is_sorted(), "{text}");
    assert!(output(&["run", "raft-empty-disks", "--text"]).contains("Leader Completeness violated"));
}

#[test]
fn run_text_stays_short_and_says_what_it_left_out() {
    for name in sweep::sample(listed("scenarios"), 15) {
        let text = output(&["run", &name, "--text"]);
        let (actions, others): (Vec<&str>, Vec<&str>) =
            text.split("\n\n").partition(|it| it.contains("\nWhat was done:"));
        let (failovers, rest): (Vec<&str>, Vec<&str>) = others.into_iter().partition(|it| it.contains("\nWhat broke:"));
        assert!(failovers.len() <= 7 && actions.len() <= 10, "{name}:\n{text}");
        assert!(failovers.iter().chain(&actions).all(|rows| rows.lines().count() <= 8), "{name}:\n{text}");
        assert!(rest.join("\n\n").lines().count() < 70 && text.contains("Protocol safety:"), "{name}:\n{text}");
    }
    let entries: Vec<String> = (1..=60).map(|second| format!("{{at: {second}s, request: x}}")).collect();
    let scenario = format!("{{algorithm: raft, title: \"a\\e[2Jb\", script: [{}]}}", entries.join(", "));
    let text = stdout_lines(&cli(&["run", "-", "--until", "61s", "--text"], &scenario)).join("\n");
    assert!(text.contains("lines left out") && text.contains("60,000 ms"), "{text}");
    assert!(!text.contains('\u{1b}'), "user text must not control the terminal");
}

#[test]
fn run_text_reports_each_action_once() {
    let text = output(&["run", "raft-stale-leader", "--text"]);
    assert_eq!(text.matches("to write \"lost\"").count(), 1, "{text}");
    let scenario = "{algorithm: raft, script: [{at: 1ms, crash: leader}, {at: 1s, heal: true}]}";
    let text = stdout_lines(&cli(&["run", "-", "--text"], scenario)).join("\n");
    assert!(text.contains("The \"crash\" action had no effect: ") && !text.contains("crashed"), "{text}");
}

#[test]
fn run_text_says_which_properties_a_lost_disk_voids() {
    let summary = |action: &str| {
        let scenario = format!("{{algorithm: raft, script: [{{at: 1s, {action}: 2}}]}}");
        stdout_lines(&cli(&["run", "-", "--text"], &scenario)).join("\n")
    };
    assert!(
        summary("wipe").contains("“Leader Completeness” may not hold, because N2 lost its disk"),
        "{}",
        summary("wipe")
    );
    assert!(!summary("crash").contains("Not guaranteed"));
}

#[test]
fn run_and_check_locate_partition_mistakes_and_suggest_isolate() {
    let file = format!("{}/partition.yaml", env!("CARGO_TARGET_TMPDIR"));
    let messages = |groups: &str| {
        fs::write(&file, format!("algorithm: raft\nnodes: 3\nscript: [{{at: 1s, partition: {groups}}}]")).unwrap();
        let [run, check] =
            ["run", "check"].map(|command| String::from_utf8(cli(&[command, &file], "").stderr).unwrap());
        assert_eq!(run, check);
        run
    };
    for groups in ["leader", "[[leader], [followers]]", "[[leader], []]", "[[leader], [follower]]"] {
        let text = messages(groups);
        assert!(text.starts_with(&format!("{file}:3: script[0].partition")), "{text}");
        assert!(text.contains(r#""isolate": "leader""#), "{text}");
    }
    for groups in ["[[], [leader]]", "[[leader], [2, 3]]", "[[1], [2]]"] {
        assert_eq!(messages(groups), "");
    }
}

#[test]
fn lab_text_agrees_with_the_json() {
    let json = stdout_lines(&cli(&["lab", "wide-area", "--trials", "20"], ""));
    let first: serde_json::Value = serde_json::from_str(&json[0]).unwrap();
    let text = output(&["lab", "wide-area", "--trials", "20", "--text"]);
    let row =
        text.lines().find(|line| line.contains(first["point"].as_str().unwrap()) && line.contains(" ms")).unwrap();
    let median = conclave_text::format_duration(first["median_us"].as_u64().unwrap());
    assert_eq!(row.split("  ").map(str::trim).filter(|cell| !cell.is_empty()).nth(2), Some(median.as_str()), "{text}");
}

#[test]
fn list_covers_every_built_in_file() {
    for (kind, directory, suffix) in
        [("experiments", "assets/lab", ".json"), ("exercises", "assets/exercises", ".en.json")]
    {
        let names = repo::entries(directory).map(|entry| entry.file_name().into_string().unwrap());
        let mut files: Vec<String> =
            names.map(|name| name.replace(suffix, "")).filter(|name| name != "index").collect();
        let mut listed = listed(kind);
        files.sort();
        listed.sort();
        assert_eq!(listed, files);
    }
    assert!(listed("presets").contains(&"etcd".into()) && listed("rules").contains(&"no_log_check".into()));
}

#[test]
fn mistyped_names_get_a_suggestion() {
    for (command, name, expected) in [
        ("run", "split-vote", "Did you mean raft-split-vote?"),
        ("run", "raft-splitvote", "Did you mean raft-split-vote?"),
        ("link", "raft-split-voet.yaml", "Did you mean raft-split-vote?"),
        ("lab", "figure16", "Did you mean figure-16?"),
        ("run", "kafka-paused-laeder", "Did you mean kafka-paused-leader?"),
        ("check", "raft-splitvote", "Did you mean raft-split-vote?"),
        ("lab", "xyz", "conclave-cli list experiments"),
    ] {
        let output = cli(&[command, name], "");
        let message = String::from_utf8_lossy(&output.stderr);
        assert!(output.status.code() == Some(2) && message.contains(expected), "{name}: {message}");
    }
}

#[test]
fn output_option_writes_the_file_and_keeps_it_if_the_input_is_invalid() {
    let file = format!("{}/output-option.csv", env!("CARGO_TARGET_TMPDIR"));
    let arguments = ["lab", "wide-area", "--trials", "300", "--csv"];
    assert_eq!(output(&[&arguments[..], &["-o", &file]].concat()), "");
    assert_eq!(output(&["lab", "wide-area", "--rows", &file]), output(&arguments[..4]));
    let saved = fs::read(&file).unwrap();
    assert_eq!(cli(&["run", "-", "-o", &file], "algorithm: none").status.code(), Some(2));
    assert_eq!(fs::read(&file).unwrap(), saved);
}

#[test]
fn every_command_has_examples_and_completions() {
    let (help, completions) = (output(&["--help"]), output(&["completions", "fish"]));
    let section = help.split("Commands:\n").nth(1).unwrap().split("\n\n").next().unwrap();
    let commands = section.lines().filter_map(|line| line.split_whitespace().next()).filter(|&name| name != "help");
    for command in commands {
        assert!(output(&[command, "--help"]).contains("Examples:"), "{command}");
        assert!(completions.contains(&format!("-a \"{command}\"")), "{command}");
    }
}

fn run_text(scenario: &str) -> String {
    stdout_lines(&cli(&["run", "-", "--text"], scenario)).join("\n")
}

#[test]
fn built_in_names_are_listed_completed_and_accepted() {
    assert!(output(&["list", "scenarios"]).contains("  kafka  "));
    let completions = output(&["completions", "bash"]);
    assert!(["raft-split-vote", "wide-area", "two-leaders"].iter().all(|name| completions.contains(name)));
    assert_eq!(output(&["check", "raft-split-vote"]), "");
    assert!(output(&["html", "raft-split-vote"]).contains(" link=\"#/play/raft?scene=raft-split-vote\""));
}

#[test]
fn check_says_when_it_stops_reporting_errors() {
    let errors = |count| {
        let scenario = format!("algorithm: raft\nscript:\n{}", "  - { at: 1s, crash: 9 }\n".repeat(count));
        String::from_utf8_lossy(&cli(&["check", "-"], &scenario).stderr).into_owned()
    };
    assert!(errors(60).ends_with("\n-: stopped after 50 errors; fix these to see any others\n"), "{}", errors(60));
    assert_eq!(errors(49).lines().count(), 49);
}

#[test]
fn the_example_answers_belong_to_the_example_exercise() {
    let grades = output(&["grade", "docs/examples/exercise.yaml", "docs/examples/exercise-answers.csv"]);
    let solved: Vec<&str> = grades.lines().skip(1).filter_map(|row| row.split(',').nth(1)).collect();
    assert_eq!(solved, ["yes", "no", "yes"], "{grades}");
}

#[test]
fn run_text_says_why_a_leader_steps_down_and_what_fencing_prevented() {
    let lease = "algorithm: lease\nnodes: 2\nwork: { job: scheduler }\n";
    let text = run_text(&format!("{lease}script: [{{ at: 2s, cut: {{ from: leader, to: S1 }} }}]"));
    assert!(text.contains("N2 steps down: the lease was not renewed in time.") && !text.contains("Fencing:"), "{text}");
    let script = "script: [{ when: at work after 2 writes, pause: leader }, { after: 5s, resume: leader }]";
    let text = run_text(&format!("{lease}store: {{ fencing: on }}\n{script}"));
    assert!(text.contains("so no data was corrupted") && !text.contains("issues the tokens"), "{text}");
    let text = run_text(&format!("algorithm: ring\nwork: {{ job: database }}\nstore: {{ fencing: on }}\n{script}"));
    assert!(text.contains("Fencing tokens:") && text.contains("Rival leaders block each other"), "{text}");
}

#[test]
fn run_text_says_that_an_action_was_ignored() {
    for (algorithm, action, refuser) in
        [("lease", "transfer: 1", "N3"), ("zab", "transfer: 1", "N5"), ("kafka", "step_down: S1", "S1")]
    {
        let text = run_text(&format!("{{algorithm: {algorithm}, until: 10s, script: [{{at: 9s, {action}}}]}}"));
        assert!(text.contains(&format!("The action had no effect on {refuser}: ")), "{text}");
    }
    let text =
        run_text("{algorithm: raft, until: 3s, script: [{at: 1s, transfer: follower}, {at: 2s, step_down: leader}]}");
    assert!(!text.contains("no effect"), "{text}");
}

/// The other servers ignore the candidate because they hear from the leader (Raft thesis, section 4.2.3).
#[test]
fn run_text_ends_with_the_working_leader_while_a_candidate_is_ignored() {
    let text = run_text(
        "{algorithm: raft, nodes: 3, settings: {heartbeat: 500ms, election_timeout: [2s, 3s], check_quorum: true},
          until: 120s, script: [{at: 10s, cut: {from: leader, to: follower}}]}",
    );
    let ending = text.lines().find(|line| line.contains("At the end:")).expect("an outcome");
    assert!(ending.contains("is the leader in term 1"), "{text}");
}

#[test]
fn run_text_names_the_server_that_refuses_a_promotion() {
    let cluster = "algorithm: raft, nodes: 3, settings: {preset: etcd, members: 2, learners: 1}, first_leader: 1";
    let script = "{at: 10s, crash: 2}, {at: 15s, promote: 3, by: 1}";
    let text = run_text(&format!("{{{cluster}, until: 16s, script: [{script}]}}"));
    assert!(text.contains("no effect on N1: it is not the leader"), "{text}");
}

#[test]
fn run_text_lists_every_follower_of_a_new_coordinator() {
    let script = "{at: 2s, crash: 6}, {after: 30ms, timeout_now: 3}";
    let text = run_text(&format!("{{algorithm: bully, nodes: 6, until: 3s, script: [{script}]}}"));
    assert!(text.contains("N1, N2, N3 and N4 start following N5"), "{text}");
}
