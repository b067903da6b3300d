//! Follower reads with a read index from the leader (R-16d): scripted scenarios, cases from etcd-io/raft (raft_test.go,
//! TestReadOnly...) and random faults.

use super::membership::{HEAL, TIMEOUT_1, TIMEOUT_2, WRITE, isolate, run_raft};
use conclave_engine::protocols::raft::{Raft, Settings};
use conclave_engine::sim::{MILLISECOND, RequestOutcome, WorldConfig, check_linearizability};
use conclave_test_support::chaos::{AllowedFaults, Chaos};
use conclave_test_support::run_summary::{SummaryJson, play};

const FOLLOWER_READS: &str = r#""follower_reads": true"#;

fn read_from(node: u8) -> String {
    format!(r#""read": "x", "of": {node}"#)
}

/// The number of answered, rejected and pending reads.
fn read_outcomes(run: &SummaryJson) -> [u64; 3] {
    ["answered", "refused", "unanswered"].map(|outcome| run.number(&format!("reads.{outcome}")))
}

#[test]
fn every_server_reads_latest_write() {
    // TestReadOnlyOptionSafe, TestReadOnlyOptionLease and TestReadOnlyWithLearner.
    for (settings, min_heartbeats) in
        [("", 6), (r#", "reads": "lease", "check_quorum": true"#, 4), (r#", "learners": 1"#, 6)]
    {
        let settings = format!("{FOLLOWER_READS}{settings}");
        let reads = [1, 2, 3].map(read_from);
        let actions = [TIMEOUT_1, WRITE, &reads[0], &reads[1], &reads[2], WRITE, &reads[0], &reads[1], &reads[2]];
        let run = run_raft(3, &settings, "", &actions);
        assert_eq!((read_outcomes(&run), run.get("linearizable")), ([6, 0, 0], "true".into()), "{settings}");
        assert_eq!((run.sent_count("read_index"), run.sent_count("read_index_reply")), (4, 4), "{settings}");
        assert!(run.sent_count("heartbeat") > min_heartbeats);
    }
}

#[test]
fn follower_rejects_read_when_follower_reads_are_off() {
    let run = run_raft(3, "", "", &[TIMEOUT_1, &read_from(2)]);
    assert_eq!((read_outcomes(&run), run.sent_count("read_index")), ([0, 1, 0], 0));
}

#[test]
fn lagging_follower_serves_read_after_catching_up() {
    let drop_appends_to_3 = r#""drop": { "kind": "append", "to": 3, "every": true }"#;
    let actions = [TIMEOUT_1, drop_appends_to_3, WRITE, &read_from(3), HEAL, WRITE];
    let run = run_raft(3, FOLLOWER_READS, "", &actions[..4]);
    assert_eq!((read_outcomes(&run), run.node_field(3, "reads_pending")), ([0, 0, 1], "1".into()));
    let run = run_raft(3, FOLLOWER_READS, "", &actions);
    assert_eq!((read_outcomes(&run), run.get("linearizable")), ([1, 0, 0], "true".into()));
    assert_eq!(run.node_field(3, "reads_pending"), "");
}

#[test]
fn follower_read_waits_for_new_leaders_first_commit() {
    // TestReadOnlyForNewLeader.
    let drop_appends = r#""drop": { "kind": "append", "every": true }"#;
    let initial =
        r#""1": { "term": 1, "log": [1, 1] }, "2": { "term": 1, "log": [1, 1] }, "3": { "term": 1, "log": [1, 1] }"#;
    let actions = [drop_appends, TIMEOUT_1, &read_from(2), HEAL];
    assert_eq!(read_outcomes(&run_raft(3, FOLLOWER_READS, initial, &actions[..3])), [0, 0, 1]);
    assert_eq!(read_outcomes(&run_raft(3, FOLLOWER_READS, initial, &actions)), [1, 0, 0]);
}

#[test]
fn lost_read_index_request_is_retried_unless_leader_changes() {
    let isolate_2 = isolate(2);
    let read = read_from(2);
    // The retry comes half a second after the first request.
    let actions = [TIMEOUT_1, &isolate_2, &read, HEAL, HEAL];
    assert_eq!(read_outcomes(&run_raft(3, FOLLOWER_READS, "", &actions[..4])), [0, 0, 1]);
    assert_eq!(read_outcomes(&run_raft(3, FOLLOWER_READS, "", &actions)), [1, 0, 0]);
    let run = run_raft(3, FOLLOWER_READS, "", &[TIMEOUT_1, &isolate_2, &read, r#""timeout_now": 3"#, HEAL]);
    assert_eq!((read_outcomes(&run), run.nodes_with_role("leader")), ([0, 1, 0], vec![3]));
    // A follower that becomes leader rejects the reads it had forwarded to the old leader.
    let run = run_raft(3, FOLLOWER_READS, "", &[TIMEOUT_1, r#""isolate": 1"#, &read, TIMEOUT_2]);
    assert_eq!((read_outcomes(&run), run.nodes_with_role("leader")), ([0, 1, 0], vec![1, 2]));
}

#[test]
fn leader_without_quorum_gives_no_read_index() {
    let actions = [TIMEOUT_1, r#""partition": [[1, 2], [3, 4, 5]]"#, r#""timeout_now": 3"#, WRITE, &read_from(2)];
    let run = run_raft(5, FOLLOWER_READS, "", &actions);
    assert_eq!((read_outcomes(&run), run.get("linearizable")), ([0, 0, 1], "true".into()));
}

#[test]
fn etcd_followers_serve_reads_and_tikv_followers_do_not() {
    let answered = |preset: &str| {
        let json = format!(
            r#"{{ "algorithm": "raft", "settings": {{ "preset": "{preset}" }},
            "script": [ {{ "when": "followed", "heal": true }}, {{ "after": "20s", "read": "x", "of": "follower" }} ] }}"#
        );
        read_outcomes(&play(&json, 90_000))[0]
    };
    assert_eq!(["etcd", "raft_rs", "tikv", "cockroachdb"].map(answered), [1, 1, 0, 0]);
}

#[test]
fn follower_reads_can_be_enabled_mid_run() {
    let json = r#"{ "algorithm": "raft", "nodes": 3, "script": [ { "when": "followed", "heal": true },
        { "after": "1s", "read": "x", "of": "follower" }, { "after": "1s", "tune": { "follower_reads": true } },
        { "after": "0ms", "read": "x", "of": "follower" } ] }"#;
    assert_eq!(read_outcomes(&play(json, 10_000)), [1, 1, 0]);
}

#[test]
fn follower_reads_are_never_stale_under_faults() {
    let mut answered_by_followers = 0;
    for seed in 1..=12 {
        let settings = Settings { follower_reads: true, snapshot_every: 5, ..Settings::paper() };
        let mut config = WorldConfig::<Raft>::new(5, seed, settings);
        (config.network.loss, config.network.disk_latency) = (20_000, (0, 8 * MILLISECOND));
        let mut chaos = Chaos::new(config, seed, AllowedFaults::ALL);
        chaos.run(8_000);
        chaos.assert_no_violations();
        let sim = chaos.world.sim();
        assert_eq!(check_linearizability(sim.clients()).stale_reads, [], "{seed}");
        let has_led = |node| sim.facts().tenures().iter().any(|tenure| tenure.process == node);
        let is_read = |outcome| matches!(outcome, RequestOutcome::Read { .. });
        answered_by_followers +=
            sim.clients().all().filter(|(_, request)| is_read(request.outcome) && !has_led(request.process)).count();
    }
    assert!(answered_by_followers > 20, "{answered_by_followers}");
}
