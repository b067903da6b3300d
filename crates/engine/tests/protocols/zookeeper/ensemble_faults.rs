//! Scenario files in which the ZooKeeper ensemble is slow, changes its leader or loses data.

use conclave_test_support::run_summary::{SummaryJson, play};

fn run_recipe(nodes: u8, settings: &str, fields: &str, until_ms: u64) -> SummaryJson {
    let json = format!(r#"{{ "algorithm": "zookeeper", "nodes": {nodes}, "settings": {{ {settings} }}, {fields} }}"#);
    play(&json, until_ms)
}

const ZOOKEEPER: &str = r#""preset": "zookeeper""#;

// K-8: the ensemble leader tracks each session's latest connection.

#[test]
fn message_from_old_connection_does_not_take_over_session() {
    let links = r#""links": [ { "from": "S3", "to": "S1", "latency": "450ms", "one_way": true },
        { "from": "S3", "to": "S2", "latency": "450ms", "one_way": true } ]"#;
    let script = r#""script": [ { "at": "4s", "cut": { "from": 1, "to": "S1" } },
        { "at": "4s", "cut": { "from": 1, "to": "S2" } },
        { "at": "4900ms", "mend": { "from": 1, "to": "S1" } }, { "at": "8s", "resign": 1 } ]"#;
    for seed in [2, 5] {
        let fields = format!(r#""seed": {seed}, {links}, {script}"#);
        let run = run_recipe(2, r#""preset": "quick", "requeue": false"#, &fields, 60_000);
        assert_eq!(run.node_field(1, "title"), "resigned", "seed {seed}");
        assert_eq!(run.assert_no_violations().nodes_with_role("leader"), [2], "seed {seed}");
    }
}

#[test]
fn client_that_reconnects_twice_during_pause_makes_progress() {
    let fields = r#""seed": 1086, "wires": { "latency": ["1ms", "40ms"] },
        "script": [ { "at": "652662us", "isolate": 4 }, { "at": "663088us", "pause": 3 },
        { "at": "1698ms", "heal": true }, { "at": "1698ms", "resume": 3 } ]"#;
    let run = run_recipe(5, r#""preset": "herd""#, fields, 60_000);
    assert_eq!(run.assert_no_violations().nodes_with_role("leader").len(), 1);
    assert!((1..=5).all(|node| run.node_field(node, "title") != "entering"));
}

// K-8: the ensemble leader changes.

#[test]
fn sessions_survive_new_ensemble_leader_with_slow_disk() {
    let actions = [("15s", "crash"), ("16s", "restart")].map(|(at, action)| {
        ["S1", "S2", "S3"].map(|server| format!(r#"{{ "at": "{at}", "{action}": "{server}" }}"#)).join(", ")
    });
    let fields = format!(r#""wires": {{ "disk": "300ms" }}, "script": [ {} ]"#, actions.join(", "));
    let run = run_recipe(5, &format!(r#"{ZOOKEEPER}, "session_timeout": "30s""#), &fields, 60_000);
    assert_eq!(run.sent_count("expired"), 0);
    assert_eq!(run.assert_no_violations().nodes_with_role("leader").len(), 1);
}

#[test]
fn ensemble_starts_despite_slow_network_or_disks() {
    for slow in [r#""latency": "200ms""#, r#""disk": "500ms""#] {
        for seed in 1..=10 {
            let run = run_recipe(2, ZOOKEEPER, &format!(r#""seed": {seed}, "wires": {{ {slow} }}"#), 20_000);
            assert_eq!(run.assert_no_violations().nodes_with_role("leader").len(), 1, "{slow}, seed {seed}");
        }
    }
}

#[test]
fn server_restarted_while_ensemble_leader_is_paused_stays_in_sync() {
    // When S3 resumes, it sees the old connection close before S1's messages on the new one.
    for order in ["timers first", "inbox first"] {
        let fields = format!(
            r#""initial": {{ "2": {{ "down": true }} }}, "script": [ {{ "at": "5s", "pause": "S3" }}, {{ "at": "5100ms", "crash": "S1" }},
            {{ "at": "5200ms", "restart": "S1" }}, {{ "at": "6s", "resume": "S3", "order": "{order}" }}, {{ "at": "8s", "restart": 2 }} ]"#
        );
        let run = run_recipe(2, ZOOKEEPER, &fields, 12_000);
        assert_eq!((run.get("servers.0.leading_server"), run.get("servers.0.znodes")), ("S3".into(), "0 1".into()));
    }
}

#[test]
fn follower_dropped_without_notice_rejoins() {
    // The ensemble leader S3 learns that its connection to S1 broke. S1 receives nothing at that point, so it does not.
    let fields = r#""initial": { "2": { "down": true }, "3": { "down": true }, "4": { "down": true } }, "script": [
        { "at": "5s", "cut": { "from": "S3", "to": "S1", "one_way": true } }, { "at": "5s", "drop": { "kind": "submit", "from": "S1" } },
        { "at": "5100ms", "restart": 4 }, { "at": "7s", "heal": true }, { "at": "8s", "restart": 2 } ]"#;
    let run = run_recipe(4, ZOOKEEPER, fields, 40_000);
    assert_eq!((run.get("servers.0.leading_server"), run.get("servers.0.queue")), ("S3".into(), "1 4 2".into()));
    assert_eq!(run.get("servers.0.zxid"), run.get("servers.2.zxid"));
}

#[test]
fn lagging_server_does_not_preempt_up_to_date_server() {
    // S3 ends up isolated. S1 has missed transactions, so only S2 can lead.
    let fields = r#""links": [ { "from": "S1", "to": "S2", "latency": "450ms", "one_way": true } ],
        "script": [ { "at": "2s", "cut": { "from": "S3", "to": "S2", "one_way": true } },
        { "at": "2300ms", "cut": { "from": "S3", "to": "S1", "one_way": true } },
        { "at": "4400ms", "mend": { "from": "S3", "to": "S2" } }, { "at": "4800ms", "isolate": "S3" } ]"#;
    for seed in [6, 10] {
        let run = run_recipe(2, r#""preset": "quick""#, &format!(r#""seed": {seed}, {fields}"#), 30_000);
        assert_eq!(run.assert_no_violations().nodes_with_role("leader").len(), 1, "seed {seed}");
    }
}

// K-10: the ensemble loses transactions that clients have seen.

#[test]
fn clients_reconnect_after_disk_loss_drops_transactions() {
    // S3 misses clients 2 and 3 joining. Then S1 is wiped and S2 crashes, so the new epoch is behind the clients.
    let fields = r#""seed": 3, "initial": { "2": { "down": true }, "3": { "down": true } },
        "script": [ { "at": "2s", "isolate": "S3" }, { "at": "3s", "restart": 2 }, { "at": "4s", "restart": 3 },
        { "at": "6s", "crash": "S2" }, { "at": "6s", "wipe": "S1" }, { "at": "6s", "rejoin": "S3" }, { "at": "7s", "restart": "S1" } ]"#;
    let run = run_recipe(3, ZOOKEEPER, fields, 30_000);
    assert_eq!(run.nodes_with_role("leader").len(), 1);
    let sessions = [1, 2, 3].map(|node| run.node_field(node, "session"));
    assert!(sessions[0] != sessions[1] && sessions[1] != sessions[2] && sessions[0] != sessions[2], "{sessions:?}");
    assert!((1..=3).all(|node| run.node_field(node, "session_state") == "connected"));
}

#[test]
fn rejected_client_does_not_adopt_servers_zxid() {
    // Only S3 has any data. It has no quorum, so it rejects the new client.
    let script = r#""script": [ { "at": "3s", "crash": 1 }, { "at": "3s", "wipe": "S1" }, { "at": "3s", "wipe": "S2" },
        { "at": "3s", "cut": { "from": "S3", "to": "S1" } }, { "at": "3s", "cut": { "from": "S3", "to": "S2" } },
        { "at": "4s", "restart": 1 }, { "at": "8s", "restart": "S1" }, { "at": "8s", "restart": "S2" } ]"#;
    assert_eq!(run_recipe(1, ZOOKEEPER, script, 30_000).nodes_with_role("leader"), [1]);
}

#[test]
fn client_side_expiry_allows_reconnecting_to_wiped_ensemble() {
    let actions = ["wipe", "restart"].map(|action| {
        ["S1", "S2", "S3"].map(|server| format!(r#"{{ "at": "3s", "{action}": "{server}" }}"#)).join(", ")
    });
    let script = format!(r#""script": [ {} ]"#, actions.join(", "));
    let run = run_recipe(1, &format!(r#"{ZOOKEEPER}, "give_up_alone": true"#), &script, 30_000);
    assert_eq!(run.nodes_with_role("leader"), [1]);
    // A client that keeps waiting for its old session is rejected forever.
    assert_eq!(run_recipe(1, ZOOKEEPER, &script, 30_000).node_field(1, "title"), "disconnected");
}

// K-6, K-7: stepping down.

#[test]
fn former_leader_does_not_follow_itself() {
    for action in [r#""resign": 1"#, r#""isolate": 1"#] {
        let script = format!(r#""script": [ {{ "at": "3s", {action} }} ]"#);
        let run = run_recipe(1, &format!(r#"{ZOOKEEPER}, "requeue": false"#), &script, 6_000);
        assert_eq!((run.leader_history(), run.nodes_with_role("leader")), (vec![1], vec![]), "{action}");
        assert_eq!(run.node_fields(1, ["follows", "leader"]), ["null", "null"], "{action}");
    }
}
