//! Bully, Kafka and Zab behave as the source code of Elasticsearch, Kafka and ZooKeeper does.

use conclave_engine::sim::{MILLISECOND, SECOND};
use conclave_test_support::run_summary::{SummaryJson, play};

fn bully(nodes: u8, settings: &str, script: &str, until_ms: u64) -> SummaryJson {
    play(&format!("{{ algorithm: bully, nodes: {nodes}, settings: {{ {settings} }}, script: [{script}] }}"), until_ms)
}

/// Elasticsearch, discovery/zen: `FaultDetection` gives the master and the other nodes the same three tries of 30 s,
/// and `ZenDiscovery` makes the master rejoin as soon as a removal leaves too few nodes.
#[test]
fn isolated_master_steps_down_before_its_successor_is_elected() {
    for isolated_at in [5, 47, 89, 91, 200] {
        let script = format!("{{ at: {isolated_at}s, isolate: 3 }}");
        let run = bully(3, "preset: elasticsearch, quorum: 2", &script, 400_000);
        assert_eq!((run.leader_history(), run.number("multi_leader_us")), (vec![3, 2], 0), "{script}");
        let stepped_down_after = run.number("leaders.0.until_us") - isolated_at * SECOND;
        assert!((89 * SECOND..=90 * SECOND).contains(&stepped_down_after), "{script}: {stepped_down_after}");
    }
}

/// Elasticsearch, discovery/zen/NodesFaultDetection.java: the master monitors each node with a separate `NodeFD`.
#[test]
fn master_steps_down_when_the_node_that_completed_its_quorum_times_out() {
    let settings = "preset: elasticsearch, quorum: 3";
    let two_leave = "{ at: 5s, isolate: 1 }, { at: 30s, isolate: 2 }";
    assert_eq!(bully(5, settings, two_leave, 400_000).get("leaders.0.until_us"), "null");
    let run = bully(5, settings, &format!("{two_leave}, {{ at: 70s, isolate: 3 }}"), 400_000);
    assert!((159 * SECOND..=160 * SECOND).contains(&run.number("leaders.0.until_us")));
    let one_returns = format!("{two_leave}, {{ at: 70s, isolate: 3 }}, {{ at: 85s, rejoin: 1 }}");
    assert_eq!(bully(5, settings, &one_returns, 400_000).get("leaders.0.until_us"), "null");
}

#[test]
fn quorum_prevents_two_coordinators_after_a_clean_partition_in_every_preset() {
    for preset in ["lan", "wan", "elasticsearch"] {
        for at_ms in (4_000..5_300).step_by(130) {
            let script = format!("{{ at: {at_ms}ms, partition: [[1, 2, 3], [4, 5]] }}");
            let run = bully(5, &format!("preset: {preset}, quorum: 3"), &script, 100_000);
            assert_eq!(run.nodes_with_role("leader"), [3], "{preset}: {script}");
            assert!(run.number("leaders.1.from_us") > at_ms * MILLISECOND, "{preset}: {script}");
            assert_eq!(run.number("multi_leader_us"), 0, "{preset}: {script}");
        }
    }
}

/// Kafka, `ReplicaManager` completes the delayed fetches of a partition whose leader changes, and
/// `DelayedFetch.tryComplete` (cases A and E) answers them with an error.
#[test]
fn kafka_leader_rejects_waiting_fetches_when_its_epoch_ends() {
    let fenced = |nodes: u8, settings: &str, earlier: &str| {
        let script = format!("[{earlier} {{ at: 10.2s, transfer: 2, from: S1 }}]");
        let document =
            format!("{{ algorithm: appointed, nodes: {nodes}, settings: {{ {settings} }}, script: {script} }}");
        play(&document, 10_230).assert_no_violations().sent_count("fenced")
    };
    assert_eq!(fenced(3, "preset: kraft", ""), 2);
    assert_eq!(fenced(5, "preset: kafka_zookeeper", ""), 4);
    assert_eq!(fenced(3, "preset: kraft", "{ at: 5s, crash: 3 },"), 1, "the last fetch of N3 was answered long ago");
}

#[test]
fn kafka_leader_keeps_waiting_fetches_when_only_the_isr_changes() {
    let run = play("{ algorithm: appointed, nodes: 3, script: [{ at: 1s, crash: 3 }] }", 5_000);
    assert_eq!((run.node_field(1, "in_sync"), run.sent_count("fenced")), ("1 2".into(), 0));
}

/// ZooKeeper, `LearnerHandler.syncFollower` falls back to a snapshot if the log on disk ends before `minCommittedLog`
/// (`LearnerHandlerTest.testTxnLogGap`).
#[test]
fn zab_leader_sends_a_snapshot_if_its_disk_ends_before_its_cache_begins() {
    let snapshots = |settings: &str, disk_time: &str| {
        let document = format!(
            "{{ algorithm: zab, nodes: 5, settings: {{ {settings} }},
            initial: {{ 1: &log {{ log: [1, 1] }}, 2: *log, 3: *log, 4: *log, 5: {{ log: [1], down: true }} }},
            script: [{{ at: 2s, slow_disk: 4, time: {disk_time} }}, {{ at: 2.1s, requests: 4 }}, {{ at: 3s, restart: 5 }}] }}"
        );
        let run = play(&document, 4_000);
        assert_eq!(run.assert_no_violations().leader_history(), [4]);
        assert_eq!(run.node_field(5, "log"), run.node_field(1, "log"), "{settings}");
        run.sent_count("snap")
    };
    assert_eq!(snapshots("memory_kept: 2", "10s"), 1);
    assert_eq!(snapshots("memory_kept: 0", "10s"), 1);
    assert_eq!(snapshots("memory_kept: 4", "10s"), 1, "the log must include the first cached transaction");
    assert_eq!(snapshots("memory_kept: 5", "10s"), 0);
    assert_eq!(snapshots("memory_kept: 2", "10ms"), 0);
    assert_eq!(snapshots("memory_kept: 0", "10ms"), 0);
}
