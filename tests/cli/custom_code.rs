//! Scenarios with `algorithm: custom` in every command.
#![allow(clippy::disallowed_methods, reason = "runs the CLI")]

use crate::limits::{output, refusal};
use crate::run_check_link::cli;
use conclave_test_support::sweep;
use serde_json::{Value, json};
use std::path::PathBuf;

const SCENARIO: &str = "docs/examples/custom/failover.yaml";
const SCRIPT: &str = "docs/examples/custom/election.js";
const CODE: &str = include_str!("../../docs/examples/custom/election.js");
const TEXT_EXPORTS: [&str; 6] = ["--svg", "--animated-svg", "--sequence", "--space-time", "--transcript", "--mermaid"];

/// A script whose `onTimer` has `body` on line 5.
fn script_with(body: &str) -> String {
    format!(
        "const messages = {{ Ping: 'ask' }};\nconst timers = ['election'];\n\
         function onStart(node) {{ node.setTimer('election', 100, 200); }}\nfunction onTimer(node) {{\n{body}\n}}\n\
         function onMessage() {{}}\nfunction status() {{ return {{ role: 'follower' }}; }}\n"
    )
}

fn scenario_with(code: &str) -> String {
    json!({ "algorithm": "custom", "nodes": 3, "code": code }).to_string()
}

fn json_lines(arguments: &[&str], input: &str) -> Vec<Value> {
    output(arguments, input).lines().map(|line| serde_json::from_str(line).expect(line)).collect()
}

/// A run's events and summary, without the wall-clock time.
fn history(file: &str, input: &str) -> Vec<Value> {
    let mut lines = json_lines(&["run", file, "--events", "--until", "2s"], input);
    lines.last_mut().expect("a summary")["wall_ms"].take();
    lines
}

struct Directory(PathBuf);

impl Directory {
    fn new(name: &str) -> Directory {
        let path = std::env::temp_dir().join(format!("conclave-{name}-{}", std::process::id()));
        std::fs::create_dir_all(&path).expect("a temporary directory");
        Directory(path)
    }

    fn write(&self, name: &str, contents: impl AsRef<[u8]>) -> String {
        std::fs::write(self.0.join(name), contents).expect("a writable file");
        self.0.join(name).to_str().expect("a path").to_owned()
    }
}

impl Drop for Directory {
    fn drop(&mut self) {
        let _ = std::fs::remove_dir_all(&self.0);
    }
}

#[test]
fn files_printed_documents_and_links_give_the_same_history() {
    let expected = history(SCENARIO, "");
    assert_eq!(expected.last().expect("a summary")["leaders"].as_array().map(Vec::len), Some(2));
    assert!(expected.iter().any(|event| event["lost"] == "dropped" && event["message"]["kind"] == "RequestVote"));
    let document = output(&["run", SCENARIO, "--document"], "");
    assert_eq!(serde_json::from_str::<Value>(&document).expect("JSON")["code"], CODE);
    assert_eq!(history("-", &document), expected);
    let link = output(&["link", SCENARIO], "");
    assert!(link.starts_with("#/play/custom?s=") && link.len() < CODE.len() * 2 / 3, "{link}");
    assert_eq!(history(&link, ""), expected);
    let from_working_directory = std::fs::read_to_string(SCENARIO).expect("text").replace("election.js", SCRIPT);
    assert_eq!(history("-", &from_working_directory), expected);
    let summary: Value = serde_json::from_str(&conclave::Run::read(&link).expect("a run").summary()).expect("JSON");
    assert_eq!(summary["leaders"], expected.last().expect("a summary")["leaders"]);
}

#[test]
fn a_script_is_a_five_node_scenario_in_any_encoding() {
    assert_eq!(json_lines(&["run", SCRIPT], "")[0]["nodes"].as_array().map(Vec::len), Some(5));
    let (directory, expected) = (Directory::new("encodings"), output(&["link", SCRIPT], ""));
    let windows = format!("\u{feff}{}", CODE.replace('\n', "\r\n"));
    let scenario = directory.write("run.yaml", "algorithm: custom\ncode_file: a.js");
    for bytes in [windows.encode_utf16().flat_map(u16::to_le_bytes).collect(), windows.into_bytes()] {
        assert_eq!(output(&["link", &directory.write("a.js", bytes)], ""), expected);
        assert_eq!(output(&["link", &scenario], ""), expected);
    }
}

#[test]
fn check_reports_the_file_and_line_of_a_mistake() {
    let directory = Directory::new("mistakes");
    let code = format!("\n{}", script_with("let x = ;"));
    let script = directory.write("bad.js", &code);
    let with_file = directory.write("file.yaml", "algorithm: custom\ncode_file: bad.js");
    let indented: String = code.lines().map(|line| format!("  {line}\n")).collect();
    let inline = directory.write("inline.yaml", format!("algorithm: custom\nnodes: 3\ncode: |\n{indented}"));
    let quoted = directory.write("quoted.json", scenario_with(&code));
    for (file, start) in [
        (&script, format!("{script}:6: SyntaxError")),
        (&with_file, format!("{script}:6: SyntaxError")),
        (&inline, format!("{inline}:9: code: SyntaxError")),
        (&quoted, format!("{quoted}:1: code: line 6 of the code: SyntaxError")),
    ] {
        for command in ["check", "run"] {
            let message = refusal(&[command, file], "");
            assert!(message.starts_with(&start), "{message}");
        }
    }
    directory.write("bad.js", "const messages = {};");
    let message = refusal(&["check", &with_file], "");
    assert!(message.starts_with(&format!("{script}:1: ")) && message.contains("timers, onStart"), "{message}");
}

#[test]
fn unusable_code_files_are_refused() {
    let directory = Directory::new("unusable");
    directory.write("long.js", format!("{CODE}//{}", "x".repeat(32 << 10)));
    directory.write("huge.js", "x".repeat(1 << 20));
    for (name, expected) in [
        ("long.js", "long.js:1: the code is longer than the limit of 32 KB"),
        ("huge.js", "huge.js:1: the code is longer than the limit of 32 KB"),
        ("absent.js", "run.yaml:2: code_file: cannot read"),
        (".", "not a regular file"),
        #[cfg(unix)]
        ("/dev/zero", "not a regular file"),
    ] {
        let scenario = directory.write("run.yaml", format!("algorithm: custom\ncode_file: {name}"));
        let message = refusal(&["check", &scenario], "");
        assert!(message.contains(expected), "{message}");
    }
}

#[test]
fn unsupported_uses_are_refused() {
    let (scenario, link) = (scenario_with(CODE), output(&["link", SCRIPT], ""));
    let with = |fields: &str| format!("{{ {fields}, {}", &scenario[1..]);
    for (input, expected) in [
        ("algorithm: custom".to_owned(), "either \"code\" or \"code_file\""),
        ("algorithm: raft\ncode_file: a.js".into(), "requires \"algorithm\": \"custom\""),
        (with(r#""code_file": "a.js""#), "not both"),
        (with(r#""settings": { "pre_vote": true }"#), "has no settings"),
        (with(r#""without": ["forget_vote"]"#), "without: "),
        (with(r#""initial": { "1": { "term": 2 } }"#), "initial.1.term: "),
        (with(r#""script": [{ "at": "1s", "add": 3 }]"#), "script[0].add: "),
        (with(r#""script": [{ "at": "1s", "drop": { "kind": "Accept" } }]"#), "RequestVote"),
        (format!(r#"{{ "base": {scenario}, "trials": 2 }}"#), "not supported in"),
        (format!(r#"{{ "base": "{link}", "goal": "two leaders" }}"#), "not supported in"),
        (format!(r#"{{ "scenes": [{{ "run": {scenario} }}] }}"#), "not supported in"),
        ("#/play/custom".into(), "contains no code"),
        ("#/embed/custom?n=3".into(), "contains no code"),
        ("#/compare/custom+raft".into(), "custom"),
    ] {
        let message = refusal(&["check", "-"], &input);
        assert!(message.contains(expected), "{expected}: {message}");
    }
    assert!(refusal(&["html", SCENARIO], "").contains("put the JavaScript in \"code\""));
    assert!(output(&["html", "-"], &scenario).contains("#/play/custom?s="));
}

#[test]
fn grading_neither_runs_code_nor_reads_a_code_file() {
    let link = output(&["link", SCRIPT], "");
    let answers = format!("name,answer\nAda,{link}\nBo,\"{{ algorithm: custom, code_file: {SCRIPT} }}\"\n");
    let grades = output(&["grade", "docs/examples/exercise.yaml", "-"], &answers);
    assert!(grades.contains("not enabled here") && grades.contains("only the CLI commands"), "{grades}");
}

#[test]
fn events_include_logs_and_whole_messages() {
    let body = r"node.log('a\nb'); node.broadcast({ type: 'Ping', seen: new Set([1]), note: '\x7f\\u{1}\n' });";
    let events = history("-", &scenario_with(&script_with(body)));
    assert!(events.iter().any(|event| event["tale"] == "logs" && event["text"] == r"a\nb"));
    let sent = events.iter().find(|event| event["kind"] == "sent").expect("a message");
    assert_eq!(sent["message"]["body"], json!({ "type": "Ping", "seen": { "$set": [1] }, "note": "\x7f\\u{1}\n" }));
}

#[test]
fn errors_and_exceeded_limits_are_violations() {
    for (body, expected, line) in [
        ("node.memory.x.y = 1;", "TypeError", Some(5)),
        ("for (;;) {}", "endless loop", None),
        ("onTimer(node);", "endless recursion", Some(5)),
        ("const all = []; for (;;) all.push('x'.repeat(1e6) + all.length);", "out of memory", None),
        ("const text = 'a'.repeat(4e6); for (;;) text.indexOf('ab');", "slow operations", None),
    ] {
        let scenario = scenario_with(&script_with(body));
        let violation = &json_lines(&["run", "-"], &scenario)[0]["broken"][0];
        assert_eq!(violation["promise"], "code_does_not_fail");
        assert!(violation["text"].as_str().is_some_and(|text| text.contains(expected)), "{violation}");
        assert!(line.is_none_or(|line| violation["line"] == line), "{violation}");
    }
    let text = output(&["run", "-", "--text"], &scenario_with(&script_with("throw new Error('oops');")));
    assert_eq!(text.matches("Line 5: Error: oops").count(), 2, "{text}");
}

#[test]
fn names_from_a_script_stay_text() {
    for name in sweep::sample([r#"<b>"&"#, "a;b", "end", "%%", "{ $at }"], 5) {
        let code = CODE.replace("RequestVote:", "[NAME]:").replace("\"RequestVote\"", "NAME");
        let code = code.replace("\"heartbeat\"", "NAME").replace("`Elected", "`${NAME}\\x1b[2J\\n");
        let scenario = scenario_with(&format!("const NAME = {};\n{code}", json!(name)));
        let export = |format| output(&["export", "-", format, "--from", "0s", "--to", "400ms"], &scenario);
        for format in TEXT_EXPORTS {
            let text = export(format);
            let is_escaped = !text.contains("<b>") && !text.contains("\"&");
            assert!(!text.contains('\x1b') && (is_escaped || format == "--transcript"), "{format}: {text}");
        }
        let mermaid = export("--mermaid");
        let statements: Vec<&str> = mermaid.lines().skip(4).filter(|line| !line.starts_with("    %% #/")).collect();
        let is_safe = |line: &&str| line.trim() != "end" && !line.contains("%%") && !line.contains("a;b");
        assert!(statements.iter().all(is_safe), "{mermaid}");
        for format in ["--shiviz", "--text", "--events"] {
            let text = output(&["run", "-", format, "--until", "400ms"], &scenario);
            assert!(!text.contains('\x1b') && (format != "--shiviz" || text.contains(name)), "{format}: {text}");
        }
    }
}

mod long {
    use super::*;

    #[test]
    fn raster_exports_work() {
        for (format, signature) in [("--gif", &b"GIF8"[..]), ("--png", b"\x89PNG")] {
            let image = cli(&["export", SCENARIO, format, "--at", "300ms", "--width", "200"], "");
            assert!(image.stdout.starts_with(signature), "{}", String::from_utf8_lossy(&image.stderr));
        }
    }

    #[test]
    fn search_finds_a_bug_with_or_without_a_goal() {
        for arguments in [&["search", SCRIPT][..], &["search", SCRIPT, "--for", "violation"]] {
            let found = output(arguments, "");
            assert_eq!(json_lines(&["run", "-"], &found)[0]["broken"][0]["promise"], "one_leader_per_term");
        }
        let correct = cli(&["search", "crates/custom/samples/raft.js", "--budget", "1ms"], "");
        let message = String::from_utf8_lossy(&correct.stderr);
        assert_eq!((correct.status.code(), correct.stdout.len()), (Some(1), 0));
        assert!(message.starts_with("No violation found in ") && message.contains("time limit"), "{message}");
    }
}
