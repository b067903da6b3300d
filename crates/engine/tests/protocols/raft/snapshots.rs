//! Log compaction and InstallSnapshot (R-30, R-31) as scenario files.

use conclave_test_support::run_summary::{SummaryJson, play};

/// N1 leads and commits five writes while N3 is down from 1 s to 3 s.
fn run_with_outage(settings: &str, until_ms: u64) -> SummaryJson {
    let writes: String =
        (0..5).map(|index| format!(r#"{{ "at": "{}ms", "request": "x" }},"#, 1_200 + 200 * index)).collect();
    let json = format!(
        r#"{{ "algorithm": "raft", "nodes": 3, "settings": {{ {settings} }},
        "initial": {{ "1": {{ "election_timeout": "120ms" }} }},
        "script": [ {{ "at": "1s", "crash": 3 }}, {writes} {{ "at": "3s", "restart": 3 }} ] }}"#
    );
    let run = play(&json, until_ms);
    run.assert_no_violations();
    run
}

#[test]
fn lagging_follower_gets_snapshot_then_remaining_entries() {
    let run = run_with_outage(r#""snapshot_every": 4"#, 4_000);
    assert_eq!(run.node_fields(1, ["snapshot", "log", "commit"]), ["4", "1 1", "6"]);
    assert_eq!((run.sent_count("snapshot"), run.leader_history()), (1, vec![1]));
    for field in ["snapshot", "log", "commit", "last_index"] {
        assert_eq!(run.node_field(3, field), run.node_field(1, field), "{field}");
    }
    // Without compaction, no snapshot is needed.
    let run = run_with_outage("", 4_000);
    assert_eq!((run.sent_count("snapshot"), run.node_field(3, "last_index")), (0, "6".into()));
}

#[test]
fn snapshot_may_take_longer_than_election_timeout() {
    let slow = r#""snapshot_every": 4, "snapshot_time": "1s""#;
    let run = run_with_outage(slow, 3_900);
    assert_eq!((run.node_field(3, "commit"), run.leader_history()), ("0".into(), vec![1]));
    let run = run_with_outage(slow, 5_000);
    assert_eq!(run.node_field(3, "commit"), "6");
    assert_eq!(run.sent_count("snapshot"), 1);
    assert_eq!(run.leader_history(), [1]);
}
