//! Text for people uses the standard names, never the older spellings that input also accepts.
#![allow(clippy::disallowed_methods, reason = "reads the catalogs")]

use crate::run_check_link::cli;
use conclave_engine::scenarios::algorithm_registry::Algorithm;
use conclave_engine::sim::faults::descriptions::ACTIONS;
use conclave_formats::document::{aliases, format_scenario_json, format_scenario_yaml, parse_scenario};
use conclave_learn::exercise::parse_exercise;
use conclave_test_support::repo;
use std::fs;

const OLD_NAMES: [&str; 16] = [
    "wires",
    "chance",
    "tail_chance",
    "stall_chance",
    "disk_stall_chance",
    "mend",
    "resign",
    "patience",
    "silence",
    "window",
    "slack",
    "beat",
    "cling_to_office",
    "appointed",
    "reign",
    "reigns",
];
const OLD_PHRASES: [&str; 3] = ["broken promise", "deposed for nothing", "fail-over"];

fn assert_standard(text: &str) {
    let mut words = text.split(|c: char| !c.is_alphanumeric() && c != '_');
    let old = words.find(|word| OLD_NAMES.contains(word)).or(OLD_PHRASES.into_iter().find(|old| text.contains(old)));
    assert_eq!(old, None, "{text}");
}

fn output(arguments: &[&str], input: &str) -> String {
    let output = cli(arguments, input);
    String::from_utf8([output.stdout, output.stderr].concat()).expect("UTF-8")
}

#[test]
fn no_message_quotes_an_old_name() {
    for language in ["en", "de"] {
        let files = fs::read_dir(repo::path(&format!("locales/{language}"))).expect("the catalogs").flatten();
        for catalog in files.filter_map(|file| fs::read_to_string(file.path()).ok()) {
            // Custom algorithms call the symbol for a heartbeat "beat", and list it before "reply".
            for line in catalog.lines().filter(|line| !line.starts_with('#') && !line.contains("\"beat\", \"reply\"")) {
                line.split(['"', '“', '”', '„']).skip(1).step_by(2).for_each(|quoted| {
                    if !quoted.contains(' ') || quoted.contains(": ") {
                        assert_standard(quoted);
                    }
                });
            }
        }
    }
}

#[test]
fn errors_and_suggestions_use_standard_names() {
    let mut mistakes: Vec<String> = [
        "xyz: 1",
        "wirs: {}",
        "network: { xyz: 1, tail_chanc: 1%, tail: { xyz: 1, chanc: 1% } }",
        "settings: { xyz: 1, patienc: 1, silenc: 1, windo: 1, slak: 1, bea: 1 }",
        "settings: { broker.heartbeat.interval.ms: 1, Patience: 1, Slack: 1, tailChance: 1 }",
        "without: [xyz, cling_to_offic, same_epoch, no_log_check]",
        "faults: [xyz]",
        "initial: { 1: { disk_stall_time: 1s } }",
        "script: [{ at: 1s, xyz: 1 }, { when: xyz, crash: 1 }, { at: 1s, tune: { xyz: 1 } }]",
        "script: [{ at: 1s, slow_disk: 1, xyz: 1, stall_chanc: 1%, stall_time: 1s }]",
    ]
    .map(String::from)
    .into();
    for action in ACTIONS {
        let name = aliases::standard(action.fault.id());
        mistakes.push(format!("script: [{{ at: 1s, {name}: [[]] }}, {{ at: 1s, type: {name} }}]"));
    }
    for algorithm in Algorithm::all() {
        for mistake in &mistakes {
            let errors = parse_scenario(&format!("algorithm: {}\n{mistake}", algorithm.id())).err().unwrap_or_default();
            // One of Kafka's message types is called `beat`.
            errors.iter().for_each(|error| assert_standard(&error.to_string().replace(r#""kind": "beat""#, "")));
        }
    }
    for file in [
        "algorithm: xyz",
        "algorithm: kafka election",
        "algorithm: apache kafka",
        "{ base: { algorithm: kafka }, metrics: [xyz], detection_timeout: [1s, 2s] }",
        "{ base: { algorithm: kafka }, allow: [xyz], goal: xyz }",
    ] {
        let errors = output(&["check", "-"], file);
        assert!(errors.contains("-:1: "), "{errors}");
        assert_standard(&errors);
    }
    assert_standard(&output(&["run", "#/play/kafka?alg=xyz"], ""));
    assert_standard(&output(&["run", "lost-leader"], ""));
}

#[test]
fn warnings_about_timeouts_name_the_setting_as_the_manual_does() {
    for (algorithm, name) in [("paxos", "timeout"), ("bully", "timeout"), ("ring", "timeout"), ("kafka", "heartbeat")] {
        let warning = output(&["check", "-"], &format!("{{ algorithm: {algorithm}, settings: {{ heartbeat: 3s }} }}"));
        assert!(warning.contains(&format!("\"{name}\"")), "{warning}");
        assert_standard(&warning);
    }
}

#[test]
fn help_and_lists_use_standard_names() {
    for command in ["run", "export", "lab", "search", "check", "link", "html", "log", "grade", "list"] {
        assert_standard(&output(&[command, "--help"], ""));
    }
    // The names come before the descriptions, in which a leader may well be appointed.
    for row in output(&["list"], "").lines() {
        row.split_whitespace().take(2).for_each(assert_standard);
    }
    assert_eq!(output(&["link", "kafka-lost-leader"], ""), output(&["link", "appointed-lost-leader"], ""));
}

#[test]
fn written_files_use_standard_names_and_read_back() {
    for file in [
        "{ algorithm: appointed, settings: { beat: 200ms }, wires: { tail: { chance: 1% } } }",
        "{ algorithm: paxos, settings: { window: 600ms, slack: 100ms } }",
        "{ algorithm: bully, script: [{ at: 1s, tune: { silence: 1s, wires.tail_chance: 1% } }] }",
        "{ algorithm: ring, initial: { 2: { patience: 1s, disk_stall_chance: 1% } } }",
        "{ algorithm: raft, without: [cling_to_office], interventions: [{ at: 1s, mend: { from: 1, to: 2 } }] }",
        "{ algorithm: raft, script: [{ when: broken promise, slow_disk: 1, stall_chance: 5% }] }",
        "{ algorithm: raft, script: [{ at: 1s, tune: { without: [cling_to_office] } }] }",
        "{ algorithm: raft, figure: { button: { label: a, resign: leader } } }",
        "{ algorithm: raft, figure: { choices: { options: [{ label: a }, { label: b, wires: { loss: 1% } }] } } }",
    ] {
        let recording = parse_scenario(file).expect(file);
        for written in [format_scenario_json(&recording), format_scenario_yaml(&recording)] {
            assert_standard(&written);
            assert_eq!(parse_scenario(&written).as_ref(), Ok(&recording), "{written}");
        }
    }
    let exercise = "{ base: { algorithm: ring }, allow: [mend, wires.loss, patience], \
        goal: [never broken promise, deposed for nothing, nobody deposed for nothing, fail-over under 5s] }";
    let written = parse_exercise(exercise).expect("an exercise").to_json();
    assert_standard(&written);
    assert_eq!(parse_exercise(&written).expect("an exercise").to_json(), written);
}
