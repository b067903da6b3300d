//! What JSON and CSV exports have in common: the field names of a record, and the log line that it becomes.

use crate::file_names::file_stem;
use std::borrow::Cow;
use std::fmt::Write;

/// Names of the field that holds an exported record's log message, in order of preference. Dots select nested fields.
/// The lists below do the same for its time and writer.
pub const MESSAGE_FIELDS: &[&str] =
    &["message", "log", "line", "textpayload", "jsonpayload", "_raw", "content", "@message", "body", "_source"];
pub const TIME_FIELDS: &[&str] =
    &["@timestamp", "timestamp", "__realtime_timestamp", "time", "date", "_time", "ts", "tsns", "datetime", "asctime"];
pub const WRITER_FIELDS: &[&str] = &[
    "kubernetes.pod.name",
    "kubernetes.pod_name",
    "pod_name",
    "pod",
    "labels.pod",
    "resource.labels.pod_name",
    "kubernetes.container_name",
    "container.name",
    "container_name",
    "container",
    "labels.container",
    "host.name",
    "hostname",
    "_hostname",
    "host",
    "instance",
    "labels.instance",
    "@logstream",
    "log.file.path",
    "filename",
    "service",
];

/// How many lines are inspected to detect the export format.
pub const SAMPLE_LINES: usize = 20;

/// Appends each line of `text` to `out` as `writer | at line`, the `docker compose logs` format that the log parser
/// reads.
pub fn write_line(writer: &str, at: &str, text: &str, out: &mut String) {
    let writer: String = file_stem(writer.trim().trim_matches('/'))
        .chars()
        .map(|ch| if ch.is_ascii_alphanumeric() || matches!(ch, '-' | '_' | '.') { ch } else { '-' })
        .collect();
    for line in text.lines().filter(|line| !line.trim().is_empty()) {
        if !writer.is_empty() {
            let _ = write!(out, "{writer} | ");
        }
        if !at.is_empty() {
            let _ = write!(out, "{at} ");
        }
        out.push_str(line);
        out.push('\n');
    }
}

/// Converts an integer Unix timestamp (seconds to nanoseconds) to decimal seconds. Returns other text unchanged.
pub fn normalize_timestamp(text: &str) -> Cow<'_, str> {
    let text = text.trim();
    let is_unix_time = (10..=19).contains(&text.len()) && text.bytes().all(|byte| byte.is_ascii_digit());
    if is_unix_time { Cow::Owned(format!("{}.{}0", &text[..10], &text[10..])) } else { Cow::Borrowed(text) }
}
