//! The Kafka presets handle restarts, shutdowns and fenced brokers as Kafka 3.9 and 4.1 do.

use conclave_engine::sim::SECOND;
use conclave_test_support::run_summary::{SummaryJson, play};

const REAL_PRESETS: [&str; 3] = ["kraft", "kafka_zookeeper", "kafka_4"];
const PRESETS: [&str; 3] = ["quick", "kraft", "kafka_zookeeper"];

fn kafka(preset: &str, settings: &str, script: &str, until_s: u64) -> SummaryJson {
    let settings = format!("{{ preset: {preset}, min_insync: 2, {settings} }}");
    play(&format!("{{ algorithm: kafka, nodes: 3, settings: {settings}, script: [{script}] }}"), until_s * 1_000)
}

/// `ClusterControlManager.activate` restores the registrations, and `registerBroker` rejects a new incarnation while
/// the old one has a session.
#[test]
fn restarted_controller_notices_that_the_leader_restarted_too() {
    for preset in PRESETS {
        for (controller_ms, broker_ms) in [(10_100, 10_200), (11_000, 10_500), (50_000, 12_000)] {
            let mut restarts = [(controller_ms, "S1"), (broker_ms, "1")];
            restarts.sort_unstable();
            let restarts = restarts.map(|(at, process)| format!("{{ at: {at}ms, restart: {process} }}")).join(", ");
            let script =
                format!("{{ at: 5s, requests: 3 }}, {{ at: 10s, wipe: 1 }}, {{ at: 10s, crash: S1 }}, {restarts}");
            let run = kafka(preset, "", &script, 100);
            assert_eq!((run.leader_history(), run.number("lost_writes")), (vec![1, 2], 0), "{preset}: {script}");
            assert_eq!(run.node_fields(1, ["epoch", "log"]), ["2", "1 1 1"], "{preset}: {script}");
        }
    }
}

/// `ClusterControlManager.activate` restores each broker's fenced flag.
#[test]
fn restarted_controller_does_not_appoint_a_fenced_broker() {
    let script = "{ at: 5s, crash: 2 }, { at: 5s, crash: 3 }, { at: 30s, crash: 1 }, { at: 60s, restart: 2 },
        { at: 100s, crash: S1 }, { at: 101s, restart: S1 }, { at: 130s, restart: 1 }";
    for preset in PRESETS {
        let offline = kafka(preset, "through_zookeeper: false", script, 129);
        assert_eq!([offline.get("servers.0.leader"), offline.get("servers.0.epoch")], ["null", "2"], "{preset}");
        assert_eq!(kafka(preset, "", script, 131).nodes_with_role("leader"), [1], "{preset}");
    }
}

/// `ReplicaManager` checkpoints the high watermark every 5 s, and `Partition.createLog` restores it.
#[test]
fn restarted_leader_serves_the_records_below_its_checkpoint() {
    let script = "{ at: 5s, request: x=1 }, { at: 30s, crash: 2 }, { at: 30s, crash: 3 }, { at: 70s, crash: 1 },
        { at: 95s, restart: 1 }, { at: 140s, read: x, of: 1 }";
    for preset in PRESETS {
        let run = kafka(preset, "", script, 150);
        assert_eq!(
            [run.get("reads.answered"), run.get("linearizable"), run.node_field(1, "commit")],
            ["1", "true", "1"]
        );
        assert_eq!(kafka(preset, "checkpoint_interval: 0s", script, 150).get("linearizable"), "false", "{preset}");
    }
}

/// `BrokerHeartbeatManager.calculateNextBrokerState` lets a broker stop once it leads nothing, and
/// `ReplicationControlManager.handleBrokerInControlledShutdown` removes it from the ISR.
#[test]
fn controlled_shutdown_does_not_block_writes() {
    for preset in REAL_PRESETS {
        for (broker, leaders, isr) in [(1, vec![1, 2], "2 3"), (3, vec![1], "1 2")] {
            let script = format!(
                "{{ at: 10s, step_down: {broker} }}, {{ at: 10.5s, crash: {broker} }}, {{ at: 10.6s, request: x=1 }},
                {{ at: 12s, restart: {broker} }}"
            );
            let run = kafka(preset, "", &script, 11);
            assert_eq!((run.assert_no_violations().leader_history(), run.number("requests.written")), (leaders, 1));
            assert_eq!(run.get("servers.0.in_sync"), isr);
            assert!(run.number("leaderless_us") < SECOND / 10);
            if preset != "kafka_4" {
                assert_eq!(kafka(preset, "", &script, 14).get("servers.0.in_sync"), "1 2 3", "it registers at once");
            }
            assert_eq!(kafka(preset, "controlled_shutdown: false", &script, 11).number("requests.written"), 0);
        }
    }
}

#[test]
fn broker_rejoins_one_session_timeout_after_its_controlled_shutdown() {
    let script = "{ at: 10s, step_down: 1 }, { at: 11s, request: x=1 }";
    let away = kafka("kraft", "", script, 18);
    assert_eq!([away.get("servers.0.in_sync"), away.node_field(1, "log")], ["2 3", ""]);
    let back = kafka("kraft", "", script, 21);
    assert_eq!([back.get("servers.0.in_sync"), back.node_field(1, "log")], ["1 2 3", "2"]);
}

/// `Partition.isReplicaIsrEligible` keeps a fenced follower out of the leader's ISR requests.
#[test]
fn leader_does_not_ask_to_add_a_fenced_follower() {
    let script = "{ at: 5s, cut: { from: 3, to: S1 } }, { at: 95s, heal: true }";
    for preset in PRESETS {
        assert_eq!(kafka(preset, "", script, 90).sent_count("alter_isr"), 0, "{preset}");
        let healed = kafka(preset, "", script, 98);
        assert_eq!((healed.sent_count("alter_isr"), healed.get("servers.0.in_sync")), (1, "1 2 3".into()), "{preset}");
    }
}

/// Kafka 4.1's `QuorumController` looks for stale brokers every 1,125 ms, and for preferred leaders every 300 s.
#[test]
fn kafka_4_checks_on_a_schedule_from_the_start_of_the_controller() {
    let takeovers = |preset, earlier: &str| {
        let run = kafka(preset, "", &format!("{earlier} {{ at: 250s, crash: 1 }}, {{ at: 270s, restart: 1 }}"), 600);
        [1, 2].map(|index| run.number(&format!("leaders.{index}.from_us")) / (SECOND / 10))
    };
    assert_eq!(takeovers("kafka_4", ""), [2_598, 3_000]);
    assert_eq!(takeovers("kafka_4", "{ at: 49s, crash: S1 }, { at: 50s, restart: S1 },"), [2_592, 3_500]);
    assert_eq!(takeovers("kraft", ""), [2_590, 5_590]);
}

/// Fencing doesn't remove a broker from Kafka 4.1's `BrokerHeartbeatTracker`.
#[test]
fn kafka_4_refuses_a_restarted_broker_until_its_old_session_has_run_out() {
    let script = "{ at: 10s, step_down: 1 }, { at: 11s, crash: 1 }, { at: 12s, restart: 1 }";
    assert_eq!([19, 21].map(|until| kafka("kafka_4", "", script, until).get("servers.0.in_sync")), ["2 3", "1 2 3"]);
}

#[test]
fn zookeeper_mode_raises_the_epoch_for_a_dead_follower_without_a_failover() {
    let script = "{ at: 10s, crash: 3 }, { at: 11s, request: x=1 }, { at: 60s, crash: 1 }";
    let run = kafka("kafka_zookeeper", "", script, 50);
    assert_eq!([run.node_field(1, "epoch"), run.get("requests.written"), run.get("failovers.1")], ["2", "1", ""]);
    assert_eq!(run.assert_no_violations().leader_history(), [1]);
    assert_eq!(kafka("kafka_zookeeper", "", script, 100).node_field(2, "epoch"), "3");
    assert_eq!(kafka("kraft", "", script, 100).node_field(2, "epoch"), "2");
}
