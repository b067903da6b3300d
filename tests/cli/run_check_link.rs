//! Output and error handling of the `run`, `check` and `link` subcommands, and helpers for invoking the CLI.
#![allow(clippy::disallowed_methods, reason = "runs the CLI")]

use conclave_engine::playback::Recording;
use conclave_engine::playback::player::Player;
use conclave_engine::scenarios::Scenario;
use conclave_engine::scenarios::algorithm_registry::Algorithm;
use conclave_engine::sim::{Fault, MILLISECOND, Target};
use conclave_formats::document::parse_scenario;
use conclave_formats::link::ShareLink;
use conclave_output::report::{export_json_lines, export_shiviz};
use std::io::Write;
use std::process::{Command, Output, Stdio};

const FULL_EXAMPLE: &str = "docs/examples/everything.json";

/// Runs the CLI with `input` on standard input.
pub fn cli(arguments: &[&str], input: &str) -> Output {
    let mut child = Command::new(env!("CARGO_BIN_EXE_conclave-cli"))
        .args(arguments)
        .stdin(Stdio::piped())
        .stdout(Stdio::piped())
        .stderr(Stdio::piped())
        .spawn()
        .expect("the CLI starts");
    // The CLI may exit without reading its input.
    let _ = child.stdin.take().expect("a pipe").write_all(input.as_bytes());
    child.wait_with_output().expect("the CLI exits")
}

/// Asserts that the command succeeded, and returns the lines of standard output.
pub fn stdout_lines(output: &Output) -> Vec<String> {
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    String::from_utf8(output.stdout.clone()).expect("UTF-8").lines().map(String::from).collect()
}

/// The value of the first numeric field called `name` in a line of JSON.
fn json_number(line: &str, name: &str) -> u64 {
    let start = line.find(&format!("\"{name}\":")).unwrap_or_else(|| panic!("no {name} in {line}"));
    let rest = &line[start + name.len() + 3..];
    rest.chars().take_while(char::is_ascii_digit).collect::<String>().parse().expect("a number")
}

/// Strips `wall_ms`, the only field that differs between identical runs.
fn without_wall_time(lines: &[String]) -> Vec<String> {
    lines.iter().map(|line| line.split(",\"wall_ms\"").next().unwrap_or("").to_string()).collect()
}

#[test]
fn scenario_containing_a_url_is_not_mistaken_for_a_link() {
    let document = r#"{ "algorithm": "raft", "about": "after https://example.org/#/play/raft?s=1.abc.def" }"#;
    assert_eq!(stdout_lines(&cli(&["run", "-"], document)).len(), 1);
}

#[test]
fn run_prints_a_summary() {
    let lines = stdout_lines(&cli(&["run", FULL_EXAMPLE], ""));
    let [summary] = lines.as_slice() else { panic!("one line: {lines:?}") };
    assert!(summary.starts_with("{\"kind\":\"summary\""));
    assert_eq!((json_number(summary, "at_us"), json_number(summary, "seed")), (10_000_000, 7));
    for name in [
        "leaders",
        "leaderless_us",
        "majority_leaderless_us",
        "multi_leader_us",
        "messages",
        "broken",
        "nodes",
        "events",
        "wall_ms",
    ] {
        assert!(summary.contains(&format!("\"{name}\":")), "{name}");
    }
    for field in [
        "\"reign\":",
        "\"from_us\":",
        "\"until_us\":",
        "\"vote_request\":{\"sent\":",
        "\"role\":\"leader\"",
        "\"term\":",
        "\"vote\":",
        "\"log\":[",
        "\"commit\":",
    ] {
        assert!(summary.contains(field), "{field}");
    }
    assert!(json_number(summary, "leaderless_us") > 0);
}

#[test]
fn events_are_printed_one_per_line_before_the_summary() {
    let summary_only = stdout_lines(&cli(&["run", FULL_EXAMPLE], ""));
    let with_events = stdout_lines(&cli(&["run", FULL_EXAMPLE, "--events"], ""));
    let (summary, events) = with_events.split_last().expect("lines");
    assert_eq!(without_wall_time(std::slice::from_ref(summary)), without_wall_time(&summary_only));
    assert_eq!(events.len() as u64, json_number(summary, "events"));
    let mut last = 0;
    for (index, event) in events.iter().enumerate() {
        assert!(
            event.starts_with("{\"at_us\":") && event.contains("\"cause\":") && event.contains("\"rule\":"),
            "{event}"
        );
        assert_eq!(json_number(event, "event"), index as u64);
        assert!(json_number(event, "at_us") >= last);
        last = json_number(event, "at_us");
    }
    let assert_contains = |part: &str| assert!(events.iter().any(|event| event.contains(part)), "{part}");
    assert_contains("\"kind\":\"sent\",\"event\":");
    assert_contains("\"message\":{\"kind\":\"vote_request\",\"from\":");
    assert_contains("\"kind\":\"became\"");
    assert_contains("\"rule\":\"R-");
    assert_contains("\"act\":{\"crash\":\"leader\"},\"target\":");
}

#[test]
fn client_values_are_printed_as_strings() {
    let decree = r#"{ "algorithm": "paxos", "nodes": 3, "settings": { "preset": "single_decree" },
        "script": [ { "at": "1ms", "request": "foo", "to": 1 } ] }"#;
    let printed = stdout_lines(&cli(&["run", "-", "--events"], decree));
    for part in [r#""kind":"accept","from":1,"to":2,"#, r#""tale":"chosen","numbers":[1,1,"foo"]"#] {
        let line = printed.iter().find(|line| line.contains(part)).expect(part);
        assert!(line.contains(r#""foo""#), "{line}");
    }
}

#[test]
fn seed_determines_the_run() {
    let run = |seed: &str| {
        without_wall_time(&stdout_lines(&cli(&["run", FULL_EXAMPLE, "--seed", seed, "--events", "--until", "2s"], "")))
    };
    assert_eq!(run("1"), run("1"));
    assert_ne!(run("1"), run("2"));
}

#[test]
fn run_reads_standard_input() {
    let lines = stdout_lines(&cli(&["run", "-", "--until", "1.5s"], "{\"algorithm\": \"raft\", \"nodes\": 3}"));
    assert_eq!(json_number(&lines[0], "at_us"), 1_500_000);
}

#[test]
fn errors_go_to_stderr_one_per_line_with_exit_code_2() {
    let output = cli(&["run", "-"], "{\"algorithm\": \"raft\",\n\"nods\": 3,\n\"seed\": \"x\"}");
    assert_eq!(output.status.code(), Some(2));
    assert!(output.stdout.is_empty());
    let text = String::from_utf8(output.stderr).expect("UTF-8");
    let errors: Vec<&str> = text.lines().collect();
    assert_eq!(
        errors,
        [
            "nods: unknown field \"nods\"; did you mean \"nodes\"? (line 2)",
            "seed: must be an integer greater than or equal to 0 (line 3)",
        ]
    );
    for arguments in [&["run", "no-such-file.json"][..], &["run", "-", "--until", "5"], &["run"], &["walk"]] {
        let output = cli(arguments, "{}");
        assert_eq!(output.status.code(), Some(2), "{arguments:?}");
        assert!(!output.stderr.is_empty());
    }
}

#[test]
fn run_warns_if_it_ends_before_the_script() {
    let late = r#"{ "algorithm": "raft", "script": [{ "at": "20s", "crash": "leader" }] }"#;
    let output = cli(&["run", "-"], late);
    let stderr = String::from_utf8_lossy(&output.stderr);
    assert!(output.status.success() && stderr.contains("ends at 10s") && stderr.contains("at 20s"), "{stderr}");
    for arguments in [&["run", "-", "--until", "10s"][..], &["run", "-", "--until", "30s"], &["run", "-", "--document"]]
    {
        assert!(cli(arguments, late).stderr.is_empty(), "{arguments:?}");
    }
}

#[test]
fn check_warns_about_conflicting_timing_settings() {
    for (algorithm, settings, setting) in [
        ("raft", "{ election_timeout: [50ms, 90ms], heartbeat: 90ms }", "election_timeout"),
        ("paxos", "{ window: 100ms, heartbeat: 100ms }", "timeout"),
        ("bully", "{ silence: 100ms, heartbeat: 100ms }", "timeout"),
        ("lease", "{ lease_duration: 2s, renew_deadline: 2s }", "renew_deadline"),
    ] {
        let output = cli(&["check", "-"], &format!("algorithm: {algorithm}\nsettings: {settings}\n"));
        let stderr = String::from_utf8_lossy(&output.stderr);
        assert!(
            stderr.contains("warning: ") && stderr.contains(&format!("\"{setting}\" is not")),
            "{algorithm}: {stderr}"
        );
    }
}

#[test]
fn check_validates_files_without_running_them() {
    let output = cli(&["check", FULL_EXAMPLE, "assets/lab/figure-16.json", "-"], "algorithm: raft\n");
    assert!(output.status.success() && output.stdout.is_empty() && output.stderr.is_empty(), "{output:?}");
    let fixed_timeout = "algorithm: raft\nsettings:\n  election_timeout: 1s\n";
    let output = cli(&["check", "-"], fixed_timeout);
    assert!(output.status.success());
    assert!(
        String::from_utf8_lossy(&output.stderr)
            .starts_with("-:2: warning: All nodes have the same \"election_timeout\""),
        "{output:?}"
    );
    let output = cli(&["check", FULL_EXAMPLE, "-"], "algorithm: raft\nnodes: 0\nwires:\n  latency: 3");
    assert_eq!(output.status.code(), Some(2));
    assert_eq!(
        String::from_utf8_lossy(&output.stderr),
        "-:2: nodes: must be an integer from 1 to 25\n-:4: wires.latency: the duration needs a unit, as in \"3ms\" or \"3s\"\n"
    );
    assert_eq!(cli(&["check", "no-such-file.yaml"], "").status.code(), Some(2));
}

#[test]
fn link_prints_a_url_that_replays_the_same_run() {
    let printed = stdout_lines(&cli(&["link", FULL_EXAMPLE], ""));
    assert!(printed.len() == 1 && printed[0].starts_with("#/play/raft?s=1."), "{printed:?}");
    let with_base = stdout_lines(&cli(&["link", "-", "--base", "https://a.example/"], "algorithm: zab"));
    assert!(with_base[0].starts_with("https://a.example/#/play/zab?s=1."), "{with_base:?}");
    let with_fragment = stdout_lines(&cli(&["link", "-", "--base", "https://a.example/#/play/raft"], "algorithm: zab"));
    assert_eq!(with_fragment, with_base);
    let from_link = stdout_lines(&cli(&["run", &printed[0], "--until", "10s"], ""));
    assert_eq!(without_wall_time(&from_link), without_wall_time(&stdout_lines(&cli(&["run", FULL_EXAMPLE], ""))));
    assert_eq!(without_wall_time(&from_link), without_wall_time(&stdout_lines(&cli(&["run", &printed[0]], ""))));
    assert_eq!(cli(&["link", "-"], "algorithm: craft").status.code(), Some(2));
}

/// A user session on the full example that stops between two events with the same timestamp.
fn example_session() -> Player {
    let recording =
        parse_scenario(&std::fs::read_to_string(FULL_EXAMPLE).expect("the example")).expect("a valid scenario");
    let mut player = Player::new(recording).expect("a valid scenario");
    player.advance(1_700 * MILLISECOND);
    player.apply_action(Fault::Crash(Target::Follower));
    player.advance(2_345 * MILLISECOND);
    player.step();
    player
}

#[test]
fn link_replays_the_same_events_as_the_web_app() {
    let player = example_session();
    let payload = ShareLink::from_player(&player, None).encode();
    let exported = export_json_lines(player.recording(), player.moment()).expect("a valid scenario");
    assert!(exported.is_complete);
    let history: Vec<&str> = exported.text.lines().collect();
    assert_eq!(history.len() as u64, player.sim().event_count());
    let file = std::env::temp_dir().join(format!("conclave-link-{}.txt", std::process::id()));
    std::fs::write(&file, format!("{payload}\n")).expect("a writable file");
    let name = file.to_string_lossy().into_owned();
    for (argument, input) in [
        (payload.as_str(), ""),
        (&format!("#s={payload}"), ""),
        (&format!("https://example.org/a/b/#/play/raft?theme=dark&s={payload}"), ""),
        ("-", &format!("https://example.org/#s={payload}\n")),
        (&name, ""),
    ] {
        let output = cli(&["run", argument, "--events"], input);
        assert_eq!(String::from_utf8_lossy(&output.stderr), "");
        let printed = stdout_lines(&output);
        let (summary, events) = printed.split_last().expect("lines");
        assert_eq!(events, history);
        assert_eq!(json_number(summary, "at_us"), player.now());
    }
    let _ = std::fs::remove_file(file);
}

#[test]
fn comparison_link_prints_both_histories() {
    let side = |algorithm: &str| {
        let scenario = Scenario::default_view(Algorithm::by_id(algorithm).expect("a known algorithm"));
        let mut player = Player::new(Recording::new(scenario)).expect("a valid scenario");
        player.advance(1_500 * MILLISECOND + 1);
        player.apply_action(Fault::Crash(Target::Leader));
        player.advance(900 * MILLISECOND);
        player
    };
    let sides = ["raft", "bully"].map(side);
    let [left, right] = sides.each_ref().map(|player| ShareLink::from_player(player, None));
    let link = ShareLink::from_pair(left, right, true).expect("two runs").encode();
    let output = cli(&["run", &format!("https://example.org/#/compare/raft+bully/none?s={link}"), "--events"], "");
    assert_eq!(String::from_utf8_lossy(&output.stderr), "", "both replays match the original runs");
    let printed = stdout_lines(&output);
    let history =
        |player: &Player| export_json_lines(player.recording(), player.moment()).expect("a valid scenario").text;
    let [left, right] = sides.each_ref().map(history);
    let expected: Vec<&str> = left.lines().chain(right.lines()).collect();
    let events: Vec<&String> = printed.iter().filter(|line| !line.starts_with("{\"kind\":\"summary\"")).collect();
    assert_eq!(events, expected);
}

#[test]
fn log_reports_invariant_violations_in_a_custom_trace() {
    let trace = |second_entry: &str| {
        let commit_event = |node: u8, entry: &str| {
            format!("{{\"at_us\":9,\"kind\":\"told\",\"node\":{node},\"tale\":\"committed\",\"numbers\":{entry}}}\n")
        };
        let leader_event = "{\"at_us\":0,\"kind\":\"became\",\"node\":1,\"role\":\"leader\",\"reign\":1}\n";
        [leader_event, &commit_event(1, "[4,1,\"x=1\"]"), &commit_event(2, second_entry)].concat()
    };
    let stdout = |arguments: &[&str], trace: String| {
        let output = cli(arguments, &trace);
        assert_eq!(output.status.code(), Some(0));
        String::from_utf8(output.stdout).expect("UTF-8")
    };
    assert!(stdout(&["log", "-"], trace("[4,1,\"x=1\"]")).contains("\"broken\":[]"));
    let violation = "Safety property violated: State Machine Safety (all members commit the same entry at each index). \
        N1 (entry from term 1) and N2 (entry from term 1) committed different entries at index 4.";
    assert!(stdout(&["log", "-"], trace("[4,1,\"x=2\"]")).contains(violation));
    assert!(stdout(&["log", "--text", "-"], trace("[4,1,\"x=2\"]")).starts_with(violation));
}

#[test]
fn link_converts_to_a_scenario_file_or_shiviz_log() {
    let player = example_session();
    let payload = ShareLink::from_player(&player, None).encode();
    let output = cli(&["run", &payload, "--document"], "");
    let document = String::from_utf8(output.stdout).expect("UTF-8");
    assert_eq!(parse_scenario(&document).as_ref(), Ok(player.recording()));
    let output = cli(&["run", &payload, "--shiviz"], "");
    let log = export_shiviz(player.recording(), player.moment()).expect("a valid scenario");
    assert_eq!(String::from_utf8(output.stdout).expect("UTF-8"), log.text);
}

#[test]
fn corrupted_link_is_rejected_with_a_message() {
    let payload = ShareLink::from_player(&example_session(), None).encode();
    for (link, expected) in [
        (format!("#s={}", &payload[..payload.len() - 3]), "This link has an invalid checksum"),
        ("#s=1.A.B".into(), "This link has an invalid checksum"),
    ] {
        let output = cli(&["run", &link], "");
        assert_eq!(output.status.code(), Some(2));
        let text = String::from_utf8_lossy(&output.stderr).into_owned();
        assert!(text.starts_with(expected), "{text}");
    }
}

#[test]
fn a_scene_list_can_be_checked_but_not_run() {
    let document = r#"{ "title": "A lecture",
        "scenes": [{ "run": { "algorithm": "raft" }, "caption": "Five nodes" }] }"#;
    let output = cli(&["check", "-"], document);
    assert_eq!((output.status.code(), output.stderr.as_slice()), (Some(0), b"".as_slice()));
    let invalid = cli(&["check", "-"], &document.replace("caption", "captoin"));
    assert!(String::from_utf8_lossy(&invalid.stderr).starts_with("-:2: scenes[0].captoin: "));
    let run = cli(&["run", "-"], document);
    assert!(String::from_utf8_lossy(&run.stderr).contains("My scenes") && run.status.code() == Some(2));
}
