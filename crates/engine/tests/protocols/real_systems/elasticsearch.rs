//! The `elasticsearch` preset changes masters only where ZenDiscovery.java does (B-11).

use conclave_engine::protocols::bully::{Bully, BullySettings};
use conclave_engine::sim::{MILLISECOND, SECOND, WorldConfig};
use conclave_test_support::chaos::{AllowedFaults, Chaos};
use conclave_test_support::run_summary::{SummaryJson, play};

fn elasticsearch(nodes: u8, settings: &str, script: &str, until_s: u64) -> SummaryJson {
    let settings = format!("{{ preset: elasticsearch, {settings} }}");
    play(&format!("{{ algorithm: bully, nodes: {nodes}, settings: {settings}, script: [{script}] }}"), until_s * 1_000)
}

fn followed(run: &SummaryJson, nodes: u64) -> Vec<String> {
    (1..=nodes).map(|node| run.node_field(node, "coordinator")).collect()
}

/// `findMaster` returns a master that any peer reports, and elects one only if there is none.
#[test]
fn returning_node_joins_the_master() {
    for quorum in [1, 2] {
        let settings = format!("quorum: {quorum}");
        for script in [
            "{ at: 20s, crash: 3 }, { at: 200s, restart: 3 }",
            "{ at: 20s, pause: 3 }, { at: 200s, resume: 3, order: inbox first }",
            "{ at: 20s, pause: 3 }, { at: 200s, resume: 3, order: timers first }",
            "{ at: 20s, isolate: 3 }, { at: 200s, heal: true }",
        ] {
            let run = elasticsearch(3, &settings, script, 500);
            assert_eq!(run.assert_no_violations().leader_history(), [3, 2], "{settings}: {script}");
            assert_eq!(followed(&run, 3), ["2"; 3], "{settings}: {script}");
            let bully = elasticsearch(3, &format!("{settings}, zen_discovery: false"), script, 500);
            assert_eq!(bully.nodes_with_role("leader"), [3], "{settings}: {script}");
        }
    }
}

#[test]
fn restarting_an_ordinary_node_leaves_the_master_alone() {
    let script = "{ at: 20s, crash: 3 }, { at: 200s, crash: 1 }, { at: 210s, restart: 1 }";
    let run = elasticsearch(3, "", script, 400);
    assert_eq!(
        (run.assert_no_violations().leader_history(), run.get("leaders.1.until_us")),
        (vec![3, 2], "null".into())
    );
    assert_ne!(elasticsearch(3, "zen_discovery: false", script, 400).get("leaders.1.until_us"), "null");
}

/// `innerJoinCluster` keeps trying to join the reported master.
#[test]
fn node_that_cannot_reach_the_master_does_not_become_a_second_one() {
    let script = "{ at: 20s, cut: { from: 2, to: 3 } }, { at: 300s, heal: true }";
    for quorum in [1, 2] {
        let run = elasticsearch(3, &format!("quorum: {quorum}"), script, 310);
        assert_eq!((run.leader_history(), followed(&run, 3)), (vec![3], vec!["3".to_owned(); 3]));
        assert!(run.sent_count("join_request") > 10);
    }
    assert!(elasticsearch(3, "quorum: 2, zen_discovery: false", script, 300).number("multi_leader_us") > 180 * SECOND);
}

/// `innerJoinCluster` waits for `minimum_master_nodes - 1` joins. N2 and N3 can each reach only N1, which joins N3.
#[test]
fn replies_to_pings_do_not_make_a_quorum() {
    let cuts = "{ at: 0s, cut: { from: 2, to: 3 } }";
    let run = elasticsearch(3, "quorum: 2", cuts, 200);
    assert_eq!((run.leader_history(), run.number("multi_leader_us")), (vec![3], 0));
    assert!(elasticsearch(3, "quorum: 2, zen_discovery: false", cuts, 200).number("multi_leader_us") > 0);
}

/// `handleAnotherMaster` makes the master with the older cluster state rejoin.
#[test]
fn default_quorum_allows_split_brain_until_the_partition_heals() {
    let script = "{ at: 20s, isolate: 1 }, { at: 200s, heal: true }";
    assert_eq!(elasticsearch(3, "", script, 199).nodes_with_role("leader"), [1, 3]);
    assert_eq!(followed(&elasticsearch(3, "", script, 205), 3), ["3"; 3]);
}

#[test]
fn followers_notice_at_once_that_their_master_has_restarted() {
    let run = elasticsearch(5, "quorum: 3", "{ at: 20s, power_off: 5 }, { at: 25s, restart: 5 }", 29);
    assert_eq!(followed(run.assert_no_violations(), 5), ["5"; 5]);
}

/// `MasterFaultDetection` and `NodesFaultDetection` treat a closed connection as a failure (`handleTransportDisconnect`).
#[test]
fn killed_master_is_replaced_after_one_round_of_pings() {
    let failover_s = |fault: &str, at_ms: u64| {
        let run = elasticsearch(3, "quorum: 2", &format!("{{ at: {at_ms}ms, {fault}: leader }}"), 150);
        (run.assert_no_violations().number("leaders.1.from_us") - at_ms * MILLISECOND) / SECOND
    };
    // Some of these times find a heartbeat in flight.
    for at_ms in (20_000..20_060).step_by(3) {
        assert_eq!(failover_s("crash", at_ms), 3, "{at_ms}");
    }
    assert!(failover_s("power_off", 20_000) >= 90 && failover_s("pause", 20_000) >= 90);
}

#[test]
fn master_steps_down_as_soon_as_crashes_leave_it_without_a_quorum() {
    let run = elasticsearch(3, "quorum: 2", "{ at: 20s, crash: 1 }, { at: 30s, crash: 2 }", 60);
    assert_eq!(run.number("leaders.0.until_us") / SECOND, 30);
}

#[test]
fn cluster_agrees_on_one_master_after_random_faults() {
    for seed in 1..=30 {
        let settings = BullySettings { zen_discovery: true, quorum: seed % 2 * 3, ..BullySettings::default() };
        let mut config: WorldConfig<Bully> = WorldConfig::new(5, seed, settings);
        config.network.latency = (MILLISECOND, 40 * MILLISECOND);
        let mut chaos = Chaos::new(config, seed, AllowedFaults::ALL);
        chaos.request_ppm = 0;
        chaos.run(10_000);
        chaos.recover(20 * SECOND);
        chaos.assert_no_violations();
        let leaders: Vec<_> = chaos.world.sim().nodes().map(|node| node.known_leader()).collect();
        assert!(leaders.iter().all(|&leader| leader.is_some() && leader == leaders[0]), "seed {seed}");
    }
}
