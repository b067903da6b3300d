//! An imported file is recognized as a log by its name or its first lines.

use conclave_logs::detection::{is_log_file_name, looks_like_log};

#[test]
fn rotated_and_packed_logs_are_recognized_by_name() {
    let names = ["etcd.log.1", "BUNDLE.ZIP", "trace.jsonl", "scenario.json", "catalog.yaml"];
    assert_eq!(names.map(is_log_file_name), [true, true, true, false, false]);
}

#[test]
fn most_lines_of_a_log_have_a_timestamp() {
    assert!(looks_like_log(b"12:00:01 started\n\n  details\n12:00:02 elected"));
    assert!(looks_like_log(b"{\"at_us\":1}\n{\"at_us\":2}"));
    assert!(!looks_like_log(b"title: Outage at 12:00:01\nnodes: 3"));
    assert!(!looks_like_log(br#"{"title": "Outage at 12:00:01"}"#));
}
