//! The analysis is the same however the logs were collected, saved or pasted.

use crate::recorded::{Logs, NOW_US, RECORDED_CASES, leaders, load_fixture, parse_files, parse_logs, to_strings};
use conclave_logs::split::strip_prefixes;
use conclave_test_support::sweep;

/// The logs in many encodings and wrappers, each with a label.
fn format_variants(logs: &Logs) -> Vec<(&'static str, Vec<(String, Vec<u8>)>)> {
    let each_file =
        |transform: fn(&str) -> Vec<u8>| logs.iter().map(|(name, text)| (name.clone(), transform(text))).collect();
    let each_line = |transform: fn(&str, &str) -> String| -> Vec<(String, Vec<u8>)> {
        let lines =
            |name: &str, text: &str| text.lines().map(|line| transform(name.trim_end_matches(".log"), line)).collect();
        logs.iter().map(|(name, text)| (name.clone(), String::into_bytes(lines(name, text)))).collect()
    };
    let one_file = |files: Vec<(String, Vec<u8>)>| {
        vec![("all.log".into(), files.into_iter().flat_map(|(_, text)| text).collect())]
    };
    let row = |name: &str, line: &str| format!("{name},\"{}\"\n", line.replace('"', "\"\""));
    let table = one_file(each_line(row)).remove(0).1;
    let journal_entry = |name: &str, line: &str| {
        let line = line.replace('\\', "\\\\").replace('"', "\\\"").replace('\t', "\\t");
        format!(
            "{{\"__REALTIME_TIMESTAMP\":\"1797636945119000\",\"_HOSTNAME\":\"{name}\",\"SYSLOG_IDENTIFIER\":\"it\",\"_PID\":\"7\",\"MESSAGE\":\"{line}\"}}\n"
        )
    };
    let with_headers: String = logs.iter().map(|(name, text)| format!("==> {name} <==\n{text}\n")).collect();
    vec![
        ("Windows", each_file(|text| format!("\u{feff}{}", text.replace('\n', "\r\n")).into())),
        ("UTF-16", each_file(|text| format!("\u{feff}{text}").encode_utf16().flat_map(u16::to_le_bytes).collect())),
        ("a legacy encoding", each_file(|text| [b"Gr\xfc\xdfe\n", text.as_bytes()].concat())),
        ("colours", each_line(|_, line| format!("\u{1b}[32m{line}\u{1b}[0m\n"))),
        ("quoted, with notes", each_line(|_, line| format!("> {line}\n```\n\nthe leader is gone\n"))),
        ("docker compose", each_line(|name, line| format!("{name}  | {line}\n"))),
        ("kubectl", one_file(each_line(|name, line| format!("[pod/{name}/main] {line}\n")))),
        ("grep", one_file(each_line(|name, line| format!("logs/{name}.log:{line}\n")))),
        ("tail", vec![("all.log".into(), with_headers.into())]),
        ("a table", vec![("all.csv".into(), [b"pod,message\n".as_slice(), &table].concat())]),
        ("journalctl -o json", one_file(each_line(journal_entry))),
        ("a web page", each_file(|text| text.replace('&', "&amp;").replace('"', "&quot;").replace('<', "&lt;").into())),
        ("a terminal", each_file(|text| text.replace('\n', "   \n").into())),
        (
            "a table below a title",
            vec![("all.csv".into(), [b"Last night\n\npod,message\n".as_slice(), &table].concat())],
        ),
        ("a block of code", each_line(|_, line| format!("    {line}\n"))),
    ]
}

#[test]
fn encodings_and_wrappers_do_not_change_the_result() {
    for (directory, _, expected) in sweep::sample(RECORDED_CASES, 8) {
        for (variant, files) in format_variants(&load_fixture(directory)) {
            let files: Vec<(&str, &[u8])> =
                files.iter().map(|(name, bytes)| (name.as_str(), bytes.as_slice())).collect();
            let log = parse_files(&files).expect("logs of a known system");
            assert_eq!(leaders(&log), to_strings(expected), "{directory}, {variant}");
        }
    }
}

#[test]
fn rotated_files_are_read_as_one_log() {
    for (directory, _, expected) in RECORDED_CASES {
        let mut parts = Logs::new();
        for (name, text) in load_fixture(directory) {
            let lines: Vec<&str> = text.split_inclusive('\n').collect();
            let (older, newer) = lines.split_at(lines.len() / 2);
            parts.extend([(name.clone(), newer.concat()), (format!("{name}.1"), older.concat())]);
        }
        assert_eq!(leaders(&parse_logs(&parts)), to_strings(expected), "{directory}");
    }
}

/// The logs are merged by time, as with `cat` and `sort`, so no file name or prefix identifies the member.
#[test]
fn members_in_a_merged_log_are_identified_by_line_content() {
    for (directory, expected) in [
        ("zookeeper", &["2 1 - 1797637532.033", "2 2 1797637538.043 -"][..]),
        ("etcd", &["ed683a91a8f49cc4 2 1797636940.576 1797636945.119", "93554fe264581731 3 1797636946.425 -"]),
    ] {
        let mut lines: Vec<(i64, String)> = Vec::new();
        for (_, text) in load_fixture(directory) {
            let mut last = 0;
            for line in text.lines() {
                last = strip_prefixes(line, NOW_US).at.unwrap_or(last);
                lines.push((last, format!("{line}\n")));
            }
        }
        lines.sort_by_key(|(at, _)| *at);
        let merged: String = lines.into_iter().map(|(_, line)| line).collect();
        let log = parse_logs(&vec![("all.log".into(), merged)]);
        assert_eq!(leaders(&log), to_strings(expected), "{directory}");
        assert!(log.members.len() <= 3, "{directory}");
    }
}
