//! The CLI handles a closed output pipe, as in `conclave-cli run raft-split-vote --events | head`.
#![allow(clippy::disallowed_methods, reason = "runs the CLI")]

use conclave_test_support::sweep;
use std::fs;
use std::io::pipe;
use std::process::{Command, Stdio};

/// Invocations that produce output. `ANSWERS` and `MISTAKES` stand for temporary files.
const COMMANDS: &[&[&str]] = &[
    &["run", "raft-split-vote"],
    &["run", "raft-split-vote", "--events"],
    &["run", "raft-split-vote", "--shiviz"],
    &["run", "raft-split-vote", "--document"],
    &["export", "--svg", "raft-split-vote"],
    &["export", "--animated-svg", "raft-split-vote"],
    &["lab", "assets/lab/figure-16.json", "--trials", "8", "--csv"],
    &["lab", "assets/lab/figure-16.json", "--trials", "8"],
    &["search", "raft-split-vote", "--for", "leaderless for 1s"],
    &["link", "raft-split-vote"],
    &["html", "docs/examples/everything.json"],
    &["log", "tests/golden/logs/etcd/n1.log", "--events"],
    &["log", "tests/golden/logs/etcd/n1.log", "--text"],
    &["grade", "assets/exercises/two-leaders.en.json", "ANSWERS"],
    &["check", "MISTAKES"],
    &["--help"],
];

#[test]
fn commands_exit_quietly_when_stdout_or_stderr_is_closed() {
    let directory = std::env::temp_dir().join(format!("conclave-unread-{}", std::process::id()));
    fs::create_dir_all(&directory).expect("a temporary directory");
    let file = |name: &str, text: String| {
        let path = directory.join(name);
        fs::write(&path, text).expect("a file");
        path.to_str().expect("a path").to_owned()
    };
    let answers = file("answers.csv", "Ann,no link\n".repeat(2_000));
    let invalid = file("mistakes.json", "{ \"algorithm\": \"raft\", \"nods\": 3 }".into());
    let closed_pipe = || {
        let (reader, writer) = pipe().expect("a pipe");
        drop(reader);
        writer
    };
    for arguments in sweep::sample(COMMANDS, 7) {
        let arguments = arguments.iter().map(|&argument| match argument {
            "ANSWERS" => &answers,
            "MISTAKES" => &invalid,
            argument => argument,
        });
        let command = || {
            let mut command = Command::new(env!("CARGO_BIN_EXE_conclave-cli"));
            command.args(arguments.clone()).stdin(Stdio::null()).stdout(closed_pipe());
            command
        };
        let output = command().output().expect("the CLI starts");
        let stderr = String::from_utf8_lossy(&output.stderr);
        let command_line = arguments.clone().collect::<Vec<_>>().join(" ");
        assert!(!stderr.contains("panicked") && !stderr.contains("cannot write"), "{command_line}: {stderr}");
        let both_closed = command().stderr(closed_pipe()).status().expect("the CLI starts");
        assert_eq!(both_closed.code(), output.status.code(), "{command_line}");
        let expected = if command_line.starts_with("check") { 2 } else { 0 };
        assert_eq!(both_closed.code(), Some(expected), "{command_line}: {stderr}");
    }
    let _ = fs::remove_dir_all(&directory);
}
