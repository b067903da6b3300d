//! Black-box Zab tests that run scenario files and check the `conclave-cli run` summary.

use conclave_engine::sim::Micros;
use conclave_test_support::run_summary::{SummaryJson, play};

/// Runs a Zab scenario with the given top-level `fields`. Settings use the names from ZooKeeper's configuration.
fn run_zab(fields: &str, until_ms: Micros) -> SummaryJson {
    play(&format!("{{ \"algorithm\": \"zab\", {fields} }}"), until_ms)
}

// Leader election.

#[test]
fn votes_are_ordered_by_epoch_then_zxid_then_server_id() {
    // FLEPredicateTest, with a separate cluster for each comparison.
    for (initial, winner) in [
        (r#""3": { "current_epoch": 2 }"#, 3),
        (r#""1": { "current_epoch": 1 }"#, 1),
        (
            r#""1": { "zxid": [1, 1] }, "2": { "current_epoch": 1 }, "3": { "current_epoch": 1 }, "4": { "current_epoch": 1 }"#,
            1,
        ),
        (
            r#""1": { "zxid": [1, 1] }, "2": { "zxid": [1, 1] }, "3": { "current_epoch": 1 }, "4": { "current_epoch": 1 }"#,
            2,
        ),
    ] {
        let run = run_zab(&format!(r#""nodes": 4, "initial": {{ {initial} }}"#), 3_000);
        assert_eq!(run.assert_no_violations().nodes_with_role("leader"), [winner], "{initial}");
    }
    // The higher zxid wins, but the epoch takes precedence.
    let leader_with_epochs = |[one, two, three]: [u64; 3]| {
        let initial = format!(
            r#""1": {{ "zxid": [1, 5], "current_epoch": {one} }}, "2": {{ "zxid": [1, 4], "current_epoch": {two} }},
            "3": {{ "zxid": [1, 3], "current_epoch": {three} }}"#
        );
        run_zab(&format!(r#""nodes": 3, "initial": {{ {initial} }}"#), 3_000).nodes_with_role("leader")
    };
    assert_eq!(leader_with_epochs([1, 1, 1]), [1]);
    assert_eq!(leader_with_epochs([1, 2, 2]), [2]);
}

#[test]
fn servers_agree_even_with_mixed_vote_formats() {
    // FLEOutOfElectionTest.testLookingNormal: five equal votes for the same server.
    let run = run_zab(r#""nodes": 5, "initial": { "5": { "zxid": [1, 1] } }"#, 3_000);
    assert_eq!((run.nodes_with_role("leader"), run.node_field(5, "vote_zxid")), (vec![5], "(1,1)".into()));
    // FLEOutOfElectionTest.testElectionWIthDifferentVersion, FLEOutOfElectionTest.testOutofElection:
    // half of the servers that have decided use the old format. A late server joins them in their round.
    let fields = r#""nodes": 5, "initial": { "1": { "old_format": true }, "2": { "old_format": true },
            "3": { "zxid": [15, 1] }, "4": { "zxid": [15, 1] }, "5": { "zxid": [15, 2], "old_format": true } },
        "script": [ { "when": "elected", "pause": 3 }, { "after": "1s", "crash": 3 }, { "after": "500ms", "restart": 3 } ]"#;
    let run = run_zab(fields, 5_000);
    assert_eq!((run.nodes_with_role("leader"), run.node_field(3, "follows")), (vec![5], "5".into()));
    run.assert_no_violations();
}

#[test]
fn late_servers_adopt_current_round_without_disruption() {
    // FLENewEpochTest.
    let fields = r#""nodes": 3, "settings": { "preset": "zookeeper" }, "initial": { "1": { "down": true } },
        "script": [ { "when": "elected", "crash": 3 }, { "after": "500ms", "restart": 1 } ]"#;
    let run = run_zab(fields, 10_000);
    assert_eq!((run.nodes_with_role("leader"), run.node_field(1, "round")), (vec![2], "2".into()));
    // FLERestartTest.
    let fields = r#""nodes": 3, "settings": { "preset": "zookeeper" },
        "script": [ { "when": "elected", "crash": 1 }, { "after": "1s", "restart": 1 } ]"#;
    let run = run_zab(fields, 10_000);
    assert_eq!(run.leader_history(), [3]);
    assert_eq!(run.node_fields(1, ["phase", "round"]), ["broadcast", "1"]);
}

#[test]
fn late_server_receives_votes_of_looking_servers() {
    // ZooKeeper's testLeaderOutOfView: server 3 is LOOKING alone for so long that it resends only once a minute.
    let fields = r#""nodes": 3, "settings": { "preset": "zookeeper" }, "initial": { "1": { "down": true }, "2": { "down": true } },
        "script": [ { "at": "20s", "restart": 2 }, { "at": "22s", "restart": 1 } ]"#;
    let run = run_zab(fields, 30_000);
    assert_eq!(run.assert_no_violations().leader_history(), [3]);
    assert!(run.get("leaders.0.from_us").parse::<Micros>().unwrap() < 21_000_000);
}

#[test]
fn weighted_and_repeated_elections_pick_expected_leaders() {
    // FLEZeroWeightTest.
    let run = run_zab(r#""nodes": 9, "settings": { "weighted": 3 }"#, 5_000);
    assert!(run.nodes_with_role("leader")[0] <= 3);
    // FLETest.
    let fields = r#""nodes": 7, "script": [ { "when": "elected", "crash": "leader" }, { "when": "elected", "crash": "leader" },
            { "when": "elected", "crash": "leader" } ]"#;
    let run = run_zab(fields, 6_000);
    assert_eq!(run.leader_history(), [7, 6, 5, 4]);
    assert!((1..=3).all(|node| run.node_field(node, "follows") == "4"));
}

// Discovery.

#[test]
fn new_epoch_is_one_above_highest_accepted_epoch() {
    // Zab1_0Test.testLastAcceptedEpoch and Zab1_0Test.testLeaderBehind:
    // the accepted epochs of the leader and the follower are 5 and 6, then 0 and 20.
    for (follower, leader, epoch) in [(6, 5, "7"), (20, 0, "21")] {
        let fields = format!(
            r#""nodes": 3, "initial": {{ "1": {{ "accepted_epoch": {follower} }}, "2": {{ "accepted_epoch": {leader} }},
            "3": {{ "down": true }} }}"#
        );
        let run = run_zab(&fields, 3_000);
        assert_eq!((run.nodes_with_role("leader"), run.node_field(1, "epoch")), (vec![2], epoch.into()));
        assert_eq!(run.node_field(2, "accepted_epoch"), epoch);
    }
}

#[test]
fn initial_disk_fields_can_be_in_any_order() {
    let mut fields = [r#""accepted_epoch": 1"#, r#""current_epoch": 1"#, r#""log": [1, 2, 2]"#, r#""in_snapshot": 2"#];
    for _ in 0..2 {
        for _ in 0..fields.len() {
            fields.rotate_left(1);
            let run =
                run_zab(&format!(r#""nodes": 3, "initial": {{ "1": {{ "down": true, {} }} }}"#, fields.join(", ")), 1);
            let values = ["accepted_epoch", "epoch", "log", "in_snapshot"].map(|field| run.node_field(1, field));
            assert_eq!(values, ["2", "1", "1 2 2", "2"], "{fields:?}");
        }
        fields.reverse();
    }
}

#[test]
fn follower_with_newer_history_does_not_abort_leader_with_quorum() {
    // Server 4 starts after server 3 is elected and is the first to acknowledge the new epoch.
    let fields = r#""nodes": 5, "settings": { "opens_after": "500ms", "connect_tries": 20 },
        "initial": { "4": { "zxid": [1, 3], "down": true }, "5": { "down": true } },
        "links": [ { "from": 1, "to": 3, "latency": "60ms" }, { "from": 2, "to": 3, "latency": "60ms" } ],
        "script": [ { "at": "500ms", "restart": 4 } ]"#;
    let run = run_zab(fields, 5_000);
    assert_eq!(run.assert_no_violations().leader_history(), [3]);
    assert_eq!((run.node_field(4, "follows"), run.node_field(4, "log")), ("3".into(), "".into()));
}

#[test]
fn leader_must_persist_accepted_epoch_before_leading() {
    // Zab1_0Test.testLeaderInElectingFollowers: there is no leader until the leader has persisted its accepted epoch.
    let slow = r#""nodes": 3, "wires": { "disk": "1s" }"#;
    let early = run_zab(slow, 1_100);
    assert_eq!((early.nodes_with_role("leader"), early.sent_count("ack_epoch")), (vec![], 0));
    assert_eq!(run_zab(slow, 8_000).nodes_with_role("leader"), [3]);
}

#[test]
fn normal_run_sends_each_packet_once() {
    // Zab1_0Test.testNormalRun.
    let run = run_zab(r#""nodes": 2"#, 3_000);
    for kind in ["follower_info", "leader_info", "ack_epoch", "diff", "new_leader", "up_to_date"] {
        assert_eq!(run.sent_count(kind), 1, "{kind}");
    }
    assert_eq!((run.node_field(1, "accepted_epoch"), run.node_field(1, "epoch")), ("1".into(), "1".into()));
    // Between LEADERINFO and NEWLEADER, the follower has updated its accepted epoch but not its current epoch.
    let run =
        run_zab(r#""nodes": 2, "script": [ { "at": "0s", "drop": { "kind": "new_leader", "every": true } } ]"#, 3_000);
    assert_eq!((run.node_field(1, "accepted_epoch"), run.node_field(1, "epoch")), ("1".into(), "0".into()));
}

// Synchronization.

/// Server 3 joins after servers 1 and 2 have elected server 2. `leader` and `joiner` are initial disk fields.
fn run_late_joiner(leader: &str, joiner: &str, settings: &str) -> SummaryJson {
    let fields = format!(
        r#""nodes": 3, "settings": {{ {settings} }},
        "initial": {{ "1": {{ {leader} }}, "2": {{ {leader} }}, "3": {{ {joiner}, "down": true }} }},
        "script": [ {{ "when": "elected", "restart": 3 }} ]"#
    );
    run_zab(&fields, 4_000)
}

#[test]
fn leader_with_empty_log_syncs_by_trunc_diff_or_snap() {
    // LearnerHandlerTest.testEmptyCommittedLog: the leader's last zxid is 1 and its log is empty.
    let leader = r#""zxid": [1, 1], "in_snapshot": 1"#;
    for (joiner, sync_mode) in
        [(r#""zxid": [1, 3]"#, "trunc"), (r#""zxid": [1, 1]"#, "diff"), (r#""accepted_epoch": 0"#, "snap")]
    {
        let run = run_late_joiner(leader, joiner, "");
        assert_eq!(run.node_field(3, "sync"), sync_mode, "{joiner}");
        assert_eq!(run.node_field(3, "zxid"), "(1,1)", "{joiner}");
        assert_eq!(run.assert_no_violations().sent_count("proposal"), 0);
    }
}

#[test]
fn sync_falls_back_to_on_disk_log() {
    // LearnerHandlerTest.testTxnLog: 2, 3 and 5 to 9 are on disk, the last three also in memory. The follower ends at 4
    // or 3.
    let leader = r#""log": [[1, 2], [1, 3], [1, 5], [1, 6], [1, 7], [1, 8], [1, 9]]"#;
    for (joiner, sync_mode) in [(r#""log": [[1, 2], [1, 3], [1, 4]]"#, "trunc"), (r#""log": [[1, 2], [1, 3]]"#, "diff")]
    {
        let run = run_late_joiner(leader, joiner, r#""memory_kept": 3"#);
        assert_eq!(run.node_field(3, "sync"), sync_mode, "{joiner}");
        assert_eq!(run.node_field(3, "zxid"), "(1,9)", "{joiner}");
        assert_eq!(run.assert_no_violations().sent_count("proposal"), 5);
    }
    // If the on-disk log does not reach back far enough either, the leader sends a snapshot.
    let run =
        run_late_joiner(&format!(r#"{leader}, "in_snapshot": 4"#), r#""log": [[1, 2], [1, 3]]"#, r#""memory_kept": 3"#);
    assert_eq!(run.node_field(3, "sync"), "snap");
}

#[test]
fn epoch_without_transactions_counts_as_seen() {
    // Each case gives the follower's log, the expected sync mode and the number of proposals sent.
    let short = r#""log": [[1, 1], [2, 1], [2, 2], [3, 0]]"#;
    for (joiner, sync_mode, sent) in
        [(r#""accepted_epoch": 0"#, "snap", 0), (r#""log": [[1, 1], [2, 0]]"#, "diff", 2), (short, "diff", 0)]
    {
        let run = run_late_joiner(short, joiner, r#""memory_kept": 2"#);
        assert_eq!((run.node_field(3, "sync"), run.sent_count("proposal")), (sync_mode.into(), sent), "{joiner}");
        run.assert_no_violations();
    }
    let long = r#""log": [[1, 1], [2, 1], [2, 2], [4, 1], [6, 0]]"#;
    for (last, sync_mode, sent) in
        [("[3, 0]", "diff", 1), ("[4, 0]", "diff", 1), ("[4, 1], [5, 0]", "diff", 0), ("[3, 1]", "snap", 0)]
    {
        let run = run_late_joiner(long, &format!(r#""log": [[1, 1], [2, 1], [2, 2], {last}]"#), r#""memory_kept": 0"#);
        assert_eq!((run.node_field(3, "sync"), run.sent_count("proposal")), (sync_mode.into(), sent), "{last}");
        run.assert_no_violations();
    }
    // Elections also count an empty epoch, and treat transactions of epoch 0 like any others.
    let run = run_zab(r#""nodes": 3, "initial": { "1": { "zxid": [0, 2] }, "2": { "zxid": [0, 1] } }"#, 3_000);
    assert_eq!(run.nodes_with_role("leader"), [1]);
    let run = run_zab(r#""nodes": 3, "initial": { "1": { "zxid": [15, 0] }, "2": { "log": [14] } }"#, 3_000);
    assert_eq!((run.nodes_with_role("leader"), run.node_field(3, "vote_zxid")), (vec![1], "(15,0)".into()));
}

#[test]
fn follower_that_cannot_truncate_to_leaders_zxid_gets_snapshot() {
    // The joiner's last transaction is newer than the leader's last, which the joiner never had.
    for (leader, joiner) in [(r#""zxid": [2, 1]"#, r#""zxid": [3, 1]"#), (r#""log": [1, 1]"#, r#""log": [1, 2, 2]"#)] {
        let run = run_late_joiner(leader, joiner, "");
        assert_eq!(run.node_field(3, "log"), run.node_field(2, "log"), "{joiner}");
        assert_eq!((run.node_field(3, "sync"), run.node_field(3, "phase")), ("snap".into(), "broadcast".into()));
        run.assert_no_violations();
    }
}

#[test]
fn equal_histories_need_no_snapshot() {
    // Zab1_0Test.testUnnecessarySnap.
    let run = run_late_joiner(r#""zxid": [1, 2]"#, r#""zxid": [1, 2]"#, "");
    assert_eq!(run.node_fields(3, ["sync", "epoch"]), ["diff", "2"]);
    assert_eq!(run.sent_count("snap"), 0);
}

#[test]
fn follower_crashed_after_ack_has_leaders_data() {
    // QuorumPeerMainTest.testInconsistentDueToNewLeaderOrder.
    let fields = r#""nodes": 3, "initial": { "2": { "zxid": [1, 4] }, "3": { "zxid": [1, 4] } }, "wires": { "disk": "20ms" },
        "script": [ { "at": ["300ms", "600ms"], "crash": 1 }, { "after": "1s", "restart": 1 } ]"#;
    let run = run_zab(fields, 5_000);
    assert_eq!(run.node_field(1, "log"), "1 1 1 1");
    run.assert_no_violations();
}

#[test]
fn snapshot_is_persisted_only_with_new_epoch() {
    // SNAP arrives but NEWLEADER does not. A follower that then crashes or loses its leader keeps its old state.
    let leader = r#""zxid": [1, 3], "in_snapshot": 3"#;
    for fault in ["crash", "isolate"] {
        let fields = format!(
            r#""nodes": 3, "initial": {{ "1": {{ {leader} }}, "2": {{ {leader} }}, "3": {{ "zxid": [1, 1], "down": true }} }},
            "script": [ {{ "at": "0s", "drop": {{ "kind": "new_leader", "to": 3, "every": true }} }},
            {{ "when": "elected", "restart": 3 }}, {{ "after": "500ms", "{fault}": 3 }} ]"#
        );
        let run = run_zab(&fields, 6_000);
        assert!(run.sent_count("snap") > 0);
        assert_eq!((run.node_field(3, "log"), run.node_field(3, "epoch")), ("1".into(), "1".into()), "{fault}");
    }
}

#[test]
fn follower_that_never_acks_proposal_is_disconnected() {
    // Zab1_0Test.testTxnTimeout: the follower answers pings, but all its transaction ACKs are lost.
    let fields = r#""nodes": 3, "settings": { "preset": "zookeeper_fast", "sync_limit": 2 },
        "script": [ { "when": "followed", "drop": { "kind": "ack", "from": 1, "every": true } }, { "after": "10ms", "request": "x" } ]"#;
    let run = run_zab(fields, 4_000);
    assert!(run.sent_count("closed") > 0);
    assert_eq!(run.nodes_with_role("leader"), [3]);
}

#[test]
fn syncing_follower_counts_toward_leaders_quorum() {
    // Disks are slow, so server 1 has not acknowledged anything yet when the only other follower crashes.
    let fields = r#""nodes": 3, "initial": { "1": { "down": true } }, "wires": { "disk": "800ms" },
        "script": [ { "when": "elected", "restart": 1 }, { "after": "900ms", "crash": 2 } ]"#;
    let run = run_zab(fields, 10_000);
    assert_eq!((run.leader_history(), run.node_field(1, "phase")), (vec![3], "broadcast".into()));
}

#[test]
fn voter_that_never_connects_only_delays_election() {
    // QuorumPeerMainTest.testLeaderElectionWithDisloyalVoter:
    // one server votes but never connects, first with three of five servers running, then with all five.
    let disloyal = r#"{ "at": "0s", "drop": { "kind": "follower_info", "from": 1 } }"#;
    let fields = format!(
        r#""nodes": 5, "settings": {{ "preset": "zookeeper_fast", "init_limit": 5 }},
        "initial": {{ "4": {{ "down": true }}, "5": {{ "down": true }} }}, "script": [ {disloyal} ]"#
    );
    let run = run_zab(&fields, 10_000);
    assert_eq!(run.nodes_with_role("leader"), [3]);
    let disloyal = disloyal.replace("\"from\": 1", "\"from\": 1, \"every\": true");
    let fields = format!(
        r#""nodes": 5, "settings": {{ "preset": "zookeeper_fast", "init_limit": 15 }}, "script": [ {disloyal} ]"#
    );
    let run = run_zab(&fields, 20_000);
    assert_eq!(run.nodes_with_role("leader"), [5]);
}
