//! Black-box Kafka and lease tests that run scenario files and check the `conclave-cli run` summary.

use conclave_test_support::run_summary::{SummaryJson, play};

fn run_kafka(fields: &str, until_ms: u64) -> SummaryJson {
    play(&format!(r#"{{ "algorithm": "appointed", "nodes": 3, {fields} }}"#), until_ms)
}

// A-3, A-6: a new leader has every committed record.

#[test]
fn new_leader_keeps_replica_behind_its_start_offset_out_of_isr() {
    // Broker 1 restarts and does not know the high watermark yet. Broker 3 has an empty log and receives no records.
    let script = r#""script": [
        { "at": "100ms", "isolate": 3 }, { "at": "5s", "request": "x" }, { "at": "6s", "isolate": 2 },
        { "at": "6010ms", "crash": 1 }, { "at": "6020ms", "restart": 1 }, { "at": "6030ms", "rejoin": 3 },
        { "at": "6030ms", "drop": { "kind": "records", "to": 3, "every": true } },
        { "at": "10s", "crash": 1 }, { "at": "10s", "crash": 2 } ]"#;
    let run = run_kafka(script, 15_000);
    assert_eq!(run.assert_no_violations().leader_history(), [1, 1]);
    assert_eq!(run.node_field(3, "title"), "out_of_sync");
}

#[test]
fn first_epoch_exceeds_all_epochs_in_logs() {
    let fields = r#""initial": { "1": { "log": [1] }, "2": { "log": [1, 1] }, "3": { "log": [1, 1] } },
        "script": [ { "when": "leader", "request": "x" }, { "at": "3s", "crash": 1 } ]"#;
    let run = run_kafka(fields, 10_000);
    assert_eq!(run.assert_no_violations().leader_history(), [1, 2]);
    assert_eq!(run.get("leaders.0.reign"), "2");
    assert_eq!(run.node_field(2, "log"), "1 2");
    assert_eq!(run.node_field(3, "log"), "1 2");
}

#[test]
fn wiped_controller_recovers_state_from_brokers() {
    let fields = r#""script": [ { "at": "1s", "crash": 3 }, { "at": "4s", "restart": 3 }, { "at": "8s", "wipe": "S1" },
        { "at": "8100ms", "restart": "S1" }, { "at": "10s", "crash": 1 } ]"#;
    let run = run_kafka(fields, 13_000);
    assert_eq!(run.nodes_with_role("leader"), [2]);
    assert_eq!(run.get("servers.0.leader"), "2");
}

#[test]
fn fenced_leader_can_be_reappointed() {
    // Broker 2's clock runs ten times as fast, so no later leader can match its clock-based tokens.
    let fields = r#""work": { "job": "database", "clock_token": true }, "script": [ { "at": "0ms", "drift": 2, "rate": "+900%" },
        { "at": "3s", "crash": 1 }, { "at": "9s", "crash": 2 } ]"#;
    let run = run_kafka(fields, 20_000);
    let leaders = run.leader_history();
    assert!(leaders.iter().filter(|&&node| node == 3).count() > 1, "{leaders:?}");
}

#[test]
fn transfer_to_current_leader_is_a_no_op() {
    let run = run_kafka(r#""script": [ { "at": "2s", "transfer": 1, "from": "S1" } ]"#, 4_000);
    assert_eq!((run.leader_history(), run.node_field(1, "epoch")), (vec![1], "1".into()));
}

// L-3: a free lease is acquired.

#[test]
fn lease_is_reacquired_after_service_is_wiped() {
    let json = r#"{ "algorithm": "lease", "nodes": 3,
        "script": [ { "at": "5s", "wipe": "S1" }, { "at": "5100ms", "restart": "S1" } ] }"#;
    let run = play(json, 20_000);
    assert_eq!(run.nodes_with_role("leader").len(), 1);
}

// L-5: a holder retries until its renew deadline.

#[test]
fn outage_shorter_than_renew_deadline_keeps_holder() {
    for seed in 1..=10 {
        let run_outage = |length: &str| {
            let json = format!(
                r#"{{ "algorithm": "lease", "nodes": 3, "seed": {seed}, "settings": {{ "preset": "kubernetes" }},
                "script": [ {{ "at": ["20s", "22s"], "isolate": "S1" }}, {{ "after": "{length}", "heal": true }} ] }}"#
            );
            play(&json, 60_000)
        };
        // The renew deadline is 10 s, and the holder retries every 2 s.
        assert_eq!(run_outage("7900ms").leader_history().len(), 1, "seed {seed}");
        assert_eq!(run_outage("12s").leader_history().len(), 2, "seed {seed}");
    }
}

// L-4, L-6: a reply is lost.

#[test]
fn holder_renews_on_next_attempt_after_lost_reply() {
    // The holder retries every 2 s, so a second failed attempt would use 4 s of its 10 s deadline.
    let drop_reply = r#"{ "at": "20s", "drop": { "kind": "done" } }"#;
    let run_for_23s = |script: &str| {
        let json = format!(
            r#"{{ "algorithm": "lease", "nodes": 2, "settings": {{ "preset": "kubernetes" }}, "script": [ {script} ] }}"#
        );
        play(&json, 23_000)
    };
    let (baseline, with_loss) = (run_for_23s(r#"{ "at": "20s", "heal": true }"#), run_for_23s(drop_reply));
    assert_eq!(with_loss.sent_count("conflict"), baseline.sent_count("conflict") + 1);
    assert_eq!(with_loss.sent_count("done"), baseline.sent_count("done"));
    assert_eq!(with_loss.get("servers.0.version"), baseline.get("servers.0.version"));
}

#[test]
fn lease_is_released_despite_lost_reply() {
    let json = r#"{ "algorithm": "lease", "nodes": 2, "settings": { "preset": "kubernetes", "release": true },
        "script": [ { "at": "20s", "drop": { "kind": "done" } }, { "at": "21s", "resign": "leader" } ] }"#;
    let run = play(json, 27_000);
    assert_eq!(run.leader_history().len(), 2, "the successor should not wait for the lease to expire");
}

#[test]
fn resigned_holder_can_soon_reacquire_lease() {
    let json = r#"{ "algorithm": "lease", "nodes": 2, "settings": { "preset": "kubernetes", "release": true },
        "script": [ { "at": "20s", "resign": "leader" }, { "at": "30s", "resign": "leader" } ] }"#;
    let run = play(json, 40_000);
    let leaders = run.leader_history();
    assert_eq!((leaders.len(), leaders[0]), (3, leaders[2]));
}

#[test]
fn unreleased_lease_must_expire() {
    for seed in 1..=10 {
        let json = format!(
            r#"{{ "algorithm": "lease", "nodes": 3, "seed": {seed}, "settings": {{ "preset": "kubernetes", "release": false }},
            "script": [ {{ "at": "20s", "resign": "leader" }} ] }}"#
        );
        let run = play(&json, 50_000);
        let leaders = run.leader_history();
        assert!(leaders.len() == 2 && leaders[0] != leaders[1], "seed {seed}: {leaders:?}");
        assert!(run.get("leaders.1.from_us").parse::<u64>().unwrap() > 33_000_000);
    }
}

/// The store's accepted writes and lost updates when Bully has a leader on each side of a partition.
fn store_counts(fields: &str, script: &str) -> Vec<String> {
    let json = format!(
        r#"{{ "algorithm": "bully", "store": {{ "fencing": "off" }}, {fields}
        "script": [ {script} {{ "at": "2s", "partition": [[1, 2], [3, 4, 5]] }} ] }}"#
    );
    let run = play(&json, 6_000);
    ["accepted", "lost_updates"].map(|count| run.get(&format!("store.{count}"))).to_vec()
}

#[test]
fn job_can_be_started_and_stopped_mid_run() {
    let from_the_start = store_counts(r#""work": { "job": "database" },"#, "");
    let set_job = |at: &str, job: &str| format!(r#"{{ "at": "{at}", "tune": {{ "work.job": "{job}" }} }},"#);
    assert_eq!(store_counts("", &set_job("0ms", "database")), from_the_start);
    let for_a_second = set_job("500ms", "database") + &set_job("1500ms", "none");
    let accepted: u32 = store_counts("", &for_a_second)[0].parse().expect("a count");
    assert!((5..=11).contains(&accepted), "one every 100 ms: {accepted}");
}

#[test]
fn holder_that_fails_to_renew_does_not_follow_itself() {
    let run = play(r#"{ "algorithm": "lease", "nodes": 1, "script": [ { "when": "leader", "isolate": 1 } ] }"#, 60_000);
    assert_eq!((run.leader_history(), run.nodes_with_role("leader")), (vec![1], vec![]));
    assert_eq!((run.node_field(1, "holder"), run.node_field(1, "follows")), ("1".into(), "null".into()));
}
