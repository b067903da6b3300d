//! Tests of the diagnosis, the Kafka parsers and the recognition of unsupported systems.
#![allow(clippy::disallowed_methods, reason = "reads the log excerpts")]

mod advice;
mod causes;
mod current_releases;
mod decisive_lines;
mod ended_trouble;
mod estimates;
mod former_leaders;
mod identities;
mod incomplete_changes;
mod joined_excerpts;
mod kafka;
mod late_evidence;
mod missing_votes;
mod nearby_warnings;
mod notices;
mod one_sided;
mod openings;
mod outcomes;
mod overlooked_lines;
mod partitions;
mod pasted;
mod patroni;
mod peer_evidence;
mod promotions;
mod quoted_errors;
mod reported;
mod restarts;
mod restraint;
mod roles;
mod samples;
mod short_excerpts;
mod short_reports;
mod stated_conditions;
mod stuck_leaders;
mod triggers;
mod unsupported;
mod wording;

use crate::recorded::{Logs, parse_logs};
use conclave_formats::syntax::to_json_line;
use conclave_logs::analyze::find_tenures;
use conclave_logs::report::{LogSummary, build_report};
use conclave_test_support::repo;
use serde_json::Value;
use std::fs;

/// The text of an excerpt in `tests/golden/reported`.
fn excerpt(name: &str) -> String {
    fs::read_to_string(repo::path(&format!("tests/golden/reported/{name}.log"))).expect("an excerpt")
}

/// The logs of `members` in a directory of `tests/golden/trials`.
fn trial(name: &str, members: &[&str]) -> Logs {
    let read = |file: String| {
        let text = fs::read_to_string(repo::path(&format!("tests/golden/trials/{name}/{file}"))).expect("a log");
        (file, text)
    };
    members.iter().map(|member| read(format!("{member}.log"))).collect()
}

fn without_lines(text: &str, phrase: &str) -> String {
    text.split_inclusive('\n').filter(|line| !line.contains(phrase)).collect()
}

fn summarize_logs(logs: &Logs) -> Value {
    let log = parse_logs(logs);
    let tenures = find_tenures(&log);
    let report = build_report(&log, &tenures);
    serde_json::from_str(&to_json_line(&LogSummary::new(&log, &tenures, &report))).expect("JSON")
}

/// The JSON summary of `text`, read from standard input so that no member is named after its file.
fn summarize(text: &str) -> Value {
    summarize_logs(&vec![("-".into(), text.into())])
}

fn report(text: &str) -> Value {
    let summary = summarize(text);
    summary["story"].as_array().expect("a report").iter().filter_map(Value::as_str).collect::<Vec<_>>().join(" ").into()
}

fn leaders(text: &str) -> Vec<String> {
    let summary = summarize(text);
    summary["leaders"]
        .as_array()
        .expect("leaders")
        .iter()
        .map(|leader| leader["member"].as_str().expect("a name").into())
        .collect()
}

fn diagnose(text: &str) -> Value {
    summarize(text)["diagnosis"].take()
}

/// The ID of the diagnosed cause, or `none` if there is no diagnosis.
fn cause(text: &str) -> String {
    diagnose(text)["cause"].as_str().unwrap_or("none").into()
}

fn cited_lines(cause: &Value) -> Vec<u64> {
    cause["lines"].as_array().expect("lines").iter().filter_map(|line| line["line"].as_u64()).collect()
}

#[track_caller]
fn assert_says(text: &Value, phrases: &[&str]) {
    let text = text.as_str().unwrap_or_default();
    for phrase in phrases {
        assert!(text.contains(phrase), "{phrase:?} is not in {text:?}");
    }
}

#[track_caller]
fn assert_lacks(text: &Value, phrases: &[&str]) {
    let text = text.as_str().expect("a text");
    for phrase in phrases {
        assert!(!text.contains(phrase), "{phrase:?} is in {text:?}");
    }
}

const A1: &str = "a1a1a1a1a1a1a1a1";
const B2: &str = "b2b2b2b2b2b2b2b2";
const C3: &str = "c3c3c3c3c3c3c3c3";

/// Expands lines such as `10:00:01.5 raft: A1 became leader at term 7` to etcd's plain-text format.
fn etcd(lines: &[&str]) -> String {
    let expand = |line: &&str| format!("2024-03-12 {}\n", line.replacen(' ', " W | ", 1));
    lines.iter().map(expand).collect::<String>().replace("A1", A1).replace("B2", B2).replace("C3", C3)
}

/// Expands lines such as `10:00:01,500 LOOKING` to the log of ZooKeeper server 3. Other lines are stack traces.
fn zookeeper(lines: &[&str]) -> String {
    let expand = |line: &&str| match line.split_once(' ').filter(|(time, _)| time.contains(',')) {
        Some((time, text)) => {
            format!("2024-03-12 {time} [myid:3] - INFO  [QuorumPeer[myid=3]/0.0.0.0:2181:QuorumPeer@1193] - {text}\n")
        }
        None => format!("{line}\n"),
    };
    lines.iter().map(expand).collect()
}
