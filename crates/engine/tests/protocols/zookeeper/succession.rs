//! Leader succession in the recipe, as scenario files: session expiry, creation order and watch notifications.

use conclave_engine::sim::Micros;
use conclave_test_support::run_summary::{SummaryJson, play};

fn run_recipe(fields: &str, until_ms: Micros) -> SummaryJson {
    play(&format!("{{ \"algorithm\": \"zookeeper\", {fields} }}"), until_ms)
}

#[test]
fn session_timeout_is_clamped_to_server_limits() {
    // ZooKeeperServerMainTest.testMinMaxSessionTimeOut: the configured limits, or 2 and 20 ticks by default.
    let granted = |settings: &str| {
        let fields = format!(
            r#""nodes": 2, "settings": {{ "preset": "zookeeper", {settings} }},
            "initial": {{ "1": {{ "session_timeout": "1s" }}, "2": {{ "session_timeout": "5min" }} }}"#
        );
        let run = run_recipe(&fields, 3_000);
        [run.node_field(1, "session_ms"), run.node_field(2, "session_ms")]
    };
    assert_eq!(granted(r#""min_session_timeout": "10s", "max_session_timeout": "15s""#), ["10000", "15000"]);
    assert_eq!(granted(r#""tick_time": "2s""#), ["4000", "40000"]);
}

#[test]
fn one_leader_after_ensemble_outage() {
    // Curator, TestLeaderLatch.testLostConnection.
    let script = r#""script": [ { "at": "5s", "crash": "S1" }, { "at": "5s", "crash": "S2" }, { "at": "5s", "crash": "S3" },
        { "at": "15s", "restart": "S1" }, { "at": "15s", "restart": "S2" }, { "at": "15s", "restart": "S3" } ]"#;
    let fields = format!(r#""nodes": 10, "settings": {{ "preset": "zookeeper" }}, {script}"#);
    assert!(run_recipe(&fields, 14_900).nodes_with_role("leader").is_empty());
    let run = run_recipe(&fields, 40_000);
    assert_eq!(run.assert_no_violations().nodes_with_role("leader").len(), 1);
}

#[test]
fn old_leader_steps_down_before_successor_leads() {
    // Curator, TestLeaderLatch.testResettingOfLeadershipAfterConcurrentLeadershipChange.
    let fields = r#""nodes": 2, "settings": { "preset": "zookeeper" }, "initial": { "2": { "down": true } },
        "script": [ { "at": "2s", "restart": 2 }, { "at": "5s", "cut": { "from": 1, "to": "S1" } }, { "at": "5s", "cut": { "from": 1, "to": "S2" } },
            { "at": "5s", "cut": { "from": 1, "to": "S3" } }, { "at": "14s", "heal": true } ]"#;
    let run = run_recipe(fields, 20_000);
    assert_eq!((run.leader_history(), run.nodes_with_role("leader")), (vec![1, 2], vec![2]));
    assert!(
        run.get("leaders.0.until_us").parse::<u64>().unwrap() < run.get("leaders.1.from_us").parse::<u64>().unwrap()
    );
    assert_eq!(run.node_field(1, "title"), "waiting");
}

#[test]
fn closed_session_passes_leadership_and_client_requeues() {
    for lead_until_lost in ["false", "true"] {
        let settings = format!(r#""preset": "zookeeper", "lead_until_lost": {lead_until_lost}"#);
        let actions = r#"{ "at": "5s", "timeout_now": "leader" }, { "at": "8s", "timeout_now": "leader" }"#;
        let run = run_recipe(&staggered_start(2, &settings, actions), 11_000);
        assert_eq!((run.leader_history(), run.node_field(2, "title")), (vec![1, 2, 1], "waiting".into()));
        run.assert_no_violations();
    }
}

/// Scenario fields in which contenders 1 to `nodes` join 500 ms apart, followed by `actions`.
fn staggered_start(nodes: u8, settings: &str, actions: &str) -> String {
    let down: Vec<String> = (2..=nodes).map(|node| format!(r#""{node}": {{ "down": true }}"#)).collect();
    let start: Vec<String> =
        (2..=nodes).map(|node| format!(r#"{{ "at": "{}ms", "restart": {node} }}"#, 500 * u32::from(node))).collect();
    let (down, start) = (down.join(", "), start.join(", "));
    format!(
        r#""nodes": {nodes}, "settings": {{ {settings} }}, "initial": {{ {down} }}, "script": [ {start}, {actions} ]"#
    )
}

#[test]
fn leadership_follows_creation_order_and_rotates() {
    // Curator, TestLeaderLatch.testBasic: ten leaders leave in turn.
    let resign = |count: usize| {
        vec![r#"{ "when": "leader", "resign": "leader" }, { "after": "500ms", "heal": true }"#; count].join(", ")
    };
    let begin = r#"{ "at": "8s", "heal": true }"#;
    let run = run_recipe(&staggered_start(10, r#""requeue": false"#, &format!("{begin}, {}", resign(10))), 20_000);
    assert_eq!(run.leader_history(), (1..=10).collect::<Vec<u64>>());
    assert!(run.nodes_with_role("leader").is_empty());
    // Curator, TestLeaderSelector.testRotatingLeadership: with requeuing, every contender leads once per round.
    let run = run_recipe(&staggered_start(5, r#""preset": "quick""#, &format!("{begin}, {}", resign(14))), 20_000);
    assert_eq!(run.leader_history(), [1, 2, 3, 4, 5, 1, 2, 3, 4, 5, 1, 2, 3, 4, 5]);
}

#[test]
fn waiter_leads_as_soon_as_predecessor_resigns() {
    // LeaderElectionSupportTest.testReadyOffer.
    let run = run_recipe(&staggered_start(2, r#""requeue": false"#, r#"{ "at": "1200ms", "resign": 1 }"#), 3_000);
    assert_eq!((run.leader_history(), run.node_field(1, "title")), (vec![1, 2], "resigned".into()));
    assert!(["S1", "S2", "S3"].contains(&run.node_field(2, "server").as_str()));
    // Each contender lists the children once to find its position, and N2 once more after its watch fires.
    assert_eq!((run.sent_count("get_children"), run.sent_count("event")), (3, 1));
}

#[test]
fn concurrent_contenders_lead_in_turn() {
    // LeaderElectionSupportTest.testNodes3, scaled down from 100 offers to the simulator's node limit.
    for nodes in [3, 25] {
        let resign =
            vec![r#"{ "when": "leader", "resign": "leader" }, { "after": "300ms", "heal": true }"#; nodes].join(", ");
        let fields = format!(r#""nodes": {nodes}, "settings": {{ "requeue": false }}, "script": [ {resign} ]"#);
        let run = run_recipe(&fields, 30_000);
        let mut all = run.leader_history();
        all.sort_unstable();
        assert_eq!(all, (1..=nodes as u64).collect::<Vec<u64>>());
        assert_eq!(run.get("multi_leader_us"), "0");
    }
}

#[test]
fn observer_sees_leaders_in_order() {
    // etcd, TestElectionFailover.
    let fields = staggered_start(3, r#""preset": "herd", "requeue": false"#, r#"{ "at": "3s", "resign": 1 }"#);
    assert_eq!(run_recipe(&fields, 2_900).node_field(3, "follows"), "1");
    assert_eq!(run_recipe(&fields, 5_000).node_field(3, "follows"), "2");
}

#[test]
fn earlier_keys_do_not_block_election() {
    // etcd, TestElectionOnPrefixOfExistingKey.
    let before = r#"{ "created": 7, "zxid": 40 }"#;
    let run =
        run_recipe(&format!(r#""nodes": 2, "initial": {{ "S1": {before}, "S2": {before}, "S3": {before} }}"#), 5_000);
    assert_eq!(run.nodes_with_role("leader").len(), 1);
    assert_eq!(run.get("servers.0.znodes"), "7 8");
    assert!(run.number("tokens.0.token") > 40);
}

#[test]
fn predecessor_watch_wakes_one_and_herd_wakes_all() {
    // Compare the message counts of runs with and without a leader crash.
    for (herd, woken) in [("false", 1), ("true", 19)] {
        let run = |actions: &str| {
            run_recipe(&staggered_start(20, &format!(r#""preset": "zookeeper", "herd": {herd}"#), actions), 24_000)
        };
        let (baseline, with_crash) = (run(r#"{ "at": "12s", "heal": true }"#), run(r#"{ "at": "12s", "crash": 1 }"#));
        assert_eq!((baseline.leader_history(), with_crash.leader_history()), (vec![1], vec![1, 2]));
        assert_eq!(with_crash.sent_count("event") - baseline.sent_count("event"), woken);
        assert_eq!(with_crash.sent_count("get_children") - baseline.sent_count("get_children"), woken);
    }
}

#[test]
fn only_fencing_stops_stale_leaders_write() {
    // The paused leader resumes and sends a late write.
    let run = |fencing: &str| {
        let fields = format!(
            r#""nodes": 3, "settings": {{ "preset": "zookeeper", "lead_until_lost": true }},
            "work": {{ "job": "database", "pace": "100ms" }}, "store": {{ "fencing": "{fencing}" }},
            "script": [ {{ "at": "6s", "pause": "leader" }}, {{ "after": "6.5s", "resume": "old leader", "order": "timers first" }} ]"#
        );
        run_recipe(&fields, 16_000)
    };
    let (on, off) = (run("on"), run("off"));
    assert!(on.number("store.refused") > 0);
    assert_eq!((on.get("store.corrupted"), off.get("store.refused")), ("0".into(), "0".into()));
    assert!(off.number("store.corrupted") > 0);
    assert!(on.number("leaders.0.zombie_us") > 0);
}
