//! Kafka partition leadership: failover, the ISR, unclean election and random faults.

use conclave_engine::protocols::kafka::{KafkaSettings, Process};
use conclave_engine::sim::{MILLISECOND, ProcessId, Response, SECOND, Simulation, Verdict, WorldConfig};
use conclave_test_support::chaos::{AllowedFaults, Chaos};
use conclave_test_support::cluster::{TestCluster, ms, n};

type Brokers = TestCluster<Process>;

const CONTROLLER: ProcessId = ProcessId::Server(1);

fn elected_cluster(settings: KafkaSettings) -> Brokers {
    let mut brokers = Brokers::new(3, settings);
    assert_eq!(brokers.wait_for_leader(), n(1), "the first replica in the assignment leads");
    brokers.run_for(ms(1_000));
    brokers
}

fn acked_writes(brokers: &Brokers) -> usize {
    brokers.responses().iter().filter(|response| matches!(response, Response::Written { .. })).count()
}

// a crashed leader is replaced by the next in-sync replica.

#[test]
fn next_in_sync_replica_replaces_crashed_leader() {
    let mut brokers = elected_cluster(KafkaSettings::kraft());
    brokers.request(n(1), "a").run_for(ms(2_000)).crash(n(1));
    let start = brokers.now();
    assert_eq!(brokers.wait_for_leader(), n(2));
    let elapsed = brokers.now() - start;
    assert!(elapsed > ms(6_900) && elapsed < ms(9_100), "{elapsed} us");
    brokers.run_for(ms(1_000)).assert_no_violations();
}

#[test]
fn leadership_returns_to_preferred_replica() {
    let mut brokers = elected_cluster(KafkaSettings { auto_rebalance: true, ..KafkaSettings::quick() });
    brokers.crash(n(1)).run_for(ms(4_000));
    assert_eq!(brokers.leaders(), [n(2)]);
    brokers.restart(n(1)).run_for(ms(4_000));
    assert_eq!(brokers.leaders(), [n(1)]);
    brokers.assert_no_violations();
}

/// The in-sync replicas according to the controller.
fn isr(brokers: &Brokers) -> Vec<ProcessId> {
    let partition = brokers.world.disk(CONTROLLER).partition;
    (1..=3).filter(|&broker| partition.is_in_sync(broker)).map(n).collect()
}

fn low_latency_cluster(settings: KafkaSettings) -> Brokers {
    let mut brokers = Brokers::with_config(3, settings, |config| config.network.latency = (MILLISECOND, MILLISECOND));
    brokers.wait_for_leader();
    brokers.run_for(ms(10_000));
    brokers
}

/// Kafka, ReplicaManager.scala (addToLocalLog) and DelayedFetch.scala (tryComplete): an append completes pending
/// fetches that wait for one byte.
#[test]
fn acks_all_write_takes_one_round_trip() {
    for settings in [KafkaSettings::kraft(), KafkaSettings::kafka_zookeeper()] {
        let mut brokers = low_latency_cluster(settings);
        let start = brokers.now();
        brokers.request(n(1), "a").step_until("the write is acknowledged", |brokers| acked_writes(brokers) == 1);
        assert_eq!(brokers.now() - start, ms(2));
    }
}

/// Kafka, Replica.scala (ReplicaState.isCaughtUp): a replica at the leader's log end offset is caught up, however old
/// its last fetch is. ReplicaManager.scala (startup): the leader checks at intervals of half the maximum lag.
#[test]
fn silent_follower_stays_in_isr_until_new_records_arrive() {
    let mut brokers = low_latency_cluster(KafkaSettings::kraft());
    brokers.request(n(1), "a").run_for(ms(1_000)).cut_link(n(1), n(2)).run_for(ms(120_000));
    assert_eq!(isr(&brokers), [n(1), n(2), n(3)]);
    let start = brokers.now();
    brokers.request(n(1), "b").step_until("N2 leaves the ISR", |brokers| isr(brokers) == [n(1), n(3)]);
    assert!(brokers.now() - start < ms(15_100), "{}", brokers.now() - start);
}

/// Kafka, ReplicaManager.scala, startup: "up to config.replicaLagTimeMaxMs x 1.5".
#[test]
fn caught_up_follower_leaves_isr_30_to_45_seconds_after_it_stops_fetching() {
    let mut brokers = low_latency_cluster(KafkaSettings::kraft());
    brokers.cut_link(n(1), n(2)).request(n(1), "a");
    let elapsed = brokers.time_until("N2 leaves the ISR", |brokers| isr(brokers) == [n(1), n(3)]);
    assert!(elapsed > ms(29_000) && elapsed < ms(45_100), "{elapsed} us");
}

/// Kafka, Partition.scala (maybeIncrementLeaderHW): the high watermark does not advance below the minimum ISR size.
#[test]
fn nothing_commits_below_min_isr() {
    let mut brokers = low_latency_cluster(KafkaSettings { min_insync: 2, acks_all: false, ..KafkaSettings::kraft() });
    brokers.crash(n(2)).crash(n(3)).run_for(ms(20_000)).request(n(1), "a").run_for(ms(10_000));
    assert_eq!(acked_writes(&brokers), 1, "with acks=1, the leader acknowledges the write");
    let committed = |brokers: &Brokers| brokers.world.inspect(n(1)).log.iter().filter(|cell| cell.settled).count();
    assert_eq!(committed(&brokers), 0);
    brokers.restart(n(2)).run_for(ms(5_000));
    assert_eq!(committed(&brokers), 1);
}

/// Kafka, BrokerHeartbeatManager.java (nextCheckTimeNs): a session expires exactly one timeout after the last contact.
#[test]
fn kraft_session_expires_exactly_at_its_timeout() {
    for offset_ms in [0, 700, 1_300, 1_900] {
        let mut brokers = low_latency_cluster(KafkaSettings::kraft());
        brokers.run_for(ms(offset_ms)).crash(n(1));
        let last_heartbeat = brokers.now() / ms(2_000) * ms(2_000) + ms(1);
        brokers.wait_for_leader();
        assert_eq!(brokers.now() / 1_000, (last_heartbeat + ms(9_001)) / 1_000);
    }
}

/// ZooKeeper, ExpiryQueue.java (roundToNextInterval): the expiry of an 18 s session is rounded up to a 3 s tick.
#[test]
fn zookeeper_session_expires_on_a_tick() {
    for offset_ms in [0, 2_000, 4_000] {
        let mut brokers = low_latency_cluster(KafkaSettings::kafka_zookeeper());
        brokers.run_for(ms(offset_ms)).crash(n(1));
        let elapsed = brokers.time_until_leader();
        assert!(elapsed >= ms(12_000) && elapsed <= ms(21_100), "{elapsed} us");
        assert_eq!(brokers.now() % ms(3_000), ms(1), "a tick plus one network delay");
    }
}

/// Kafka, QuorumController.java (maybeScheduleNextBalancePartitionLeaders): 300 s after the leader changed.
/// Kafka, KafkaController.scala (scheduleAutoLeaderRebalanceTask): 5 s after the controller starts, then every 300 s.
#[test]
fn preferred_leader_returns_at_next_rebalance() {
    for (settings, rebalance_at_s) in [(KafkaSettings::kraft(), 319), (KafkaSettings::kafka_zookeeper(), 305)] {
        let mut brokers = low_latency_cluster(settings);
        brokers.crash(n(1)).run_for(ms(30_000)).restart(n(1)).run_for(ms(30_000));
        assert_eq!(brokers.leaders(), [n(2)]);
        assert_eq!(isr(&brokers), [n(1), n(2), n(3)]);
        brokers.step_until("the preferred replica leads", |brokers| brokers.leaders() == [n(1)]);
        assert_eq!(brokers.now() / ms(1_000), rebalance_at_s);
    }
}

/// Kafka, ClusterControlManager.java (registerBroker): DuplicateBrokerRegistrationException until the old session
/// expires.
/// Kafka, KafkaZkClient.scala (CheckedEphemeral): the old session's znode blocks the registration.
#[test]
fn quickly_restarted_broker_loses_leadership() {
    for settings in [KafkaSettings::kraft(), KafkaSettings::kafka_zookeeper()] {
        let mut brokers = low_latency_cluster(settings);
        brokers.crash(n(1)).run_for(ms(500)).restart(n(1));
        assert_eq!(brokers.wait_for_leader(), n(2));
        assert!(brokers.reason_count("its_earlier_life_is_registered") > 0);
        brokers.run_for(ms(10_000));
        assert_eq!((brokers.leaders(), isr(&brokers)), (vec![n(2)], vec![n(1), n(2), n(3)]));
        brokers.assert_no_violations();
    }
}

// an isolated leader.

#[test]
fn isolated_leader_cannot_commit() {
    let mut brokers = elected_cluster(KafkaSettings::quick());
    brokers.request(n(1), "a").run_for(ms(1_000));
    assert_eq!(acked_writes(&brokers), 1);
    brokers.isolate(n(1)).request(n(1), "b").run_for(ms(5_000));
    assert_eq!(brokers.leaders(), [n(1), n(2)], "N1 is a stale leader");
    assert_eq!(acked_writes(&brokers), 1, "b must not be acknowledged");
    brokers.request(n(2), "c").run_for(ms(1_000)).heal().run_for(ms(3_000));
    assert_eq!(brokers.leaders(), [n(2)]);
    assert_eq!(brokers.note_count("truncated"), 1);
    assert_eq!(brokers.world.disk(n(1)).log, brokers.world.disk(n(2)).log);
    brokers.assert_no_violations();
}

#[test]
fn acks_1_write_can_be_lost() {
    let mut brokers = elected_cluster(KafkaSettings { acks_all: false, ..KafkaSettings::quick() });
    brokers.isolate(n(1)).request(n(1), "lost").run_for(ms(5_000));
    assert_eq!(acked_writes(&brokers), 1);
    brokers.heal().run_for(ms(3_000));
    assert!(brokers.world.disk(n(1)).log.is_empty());
    assert!(matches!(brokers.verdict(2), Verdict::Suspended { .. }));
}

// every in-sync replica is down.

/// Shrinks the ISR to broker 1, commits a record there, then crashes broker 1 and restarts broker 2.
fn crash_last_in_sync_replica(unclean: bool) -> Brokers {
    let mut brokers =
        elected_cluster(KafkaSettings { min_insync: 1, unclean_election: unclean, ..KafkaSettings::quick() });
    brokers.crash(n(2)).crash(n(3)).run_for(ms(5_000)).request(n(1), "only").run_for(ms(1_000));
    assert_eq!(acked_writes(&brokers), 1);
    brokers.crash(n(1)).restart(n(2)).run_for(ms(5_000));
    brokers
}

#[test]
fn partition_is_leaderless_without_in_sync_replica() {
    let mut brokers = crash_last_in_sync_replica(false);
    assert!(brokers.leaders().is_empty());
    brokers.restart(n(1)).run_for(ms(3_000));
    assert_eq!(brokers.leaders(), [n(1)]);
    assert_eq!(brokers.world.disk(n(2)).log.len(), 1);
    brokers.assert_no_violations();
}

#[test]
fn unclean_election_loses_records() {
    let mut brokers = crash_last_in_sync_replica(true);
    assert_eq!(brokers.leaders(), [n(2)]);
    brokers.restart(n(1)).run_for(ms(5_000));
    assert!(brokers.world.disk(n(1)).log.is_empty());
    assert!(matches!(brokers.verdict(1), Verdict::Suspended { violation: Some(_), .. }));
}

#[test]
fn controller_restart_keeps_leader_and_epoch() {
    let mut brokers = elected_cluster(KafkaSettings::quick());
    let epoch = brokers.role_state(n(1)).term;
    brokers.crash(CONTROLLER).run_for(ms(3_000)).restart(CONTROLLER).run_for(ms(3_000));
    assert_eq!((brokers.leaders(), brokers.role_state(n(1)).term), (vec![n(1)], epoch));
    brokers.assert_no_violations();
}

fn run_random_faults(nodes: u8, seed: u64, settings: KafkaSettings) {
    let mut config: WorldConfig<Process> = WorldConfig::new(nodes, seed, settings);
    config.network.latency = (MILLISECOND, 50 * MILLISECOND);
    config.network.loss = 20_000;
    config.network.duplicate = 20_000;
    config.network.disk_latency = (0, 20 * MILLISECOND);
    let mut chaos = Chaos::new(config, seed, AllowedFaults::ALL);
    chaos.run(1_000_000);
    chaos.report("appointed");
    chaos.assert_no_violations();
    chaos.recover(60 * SECOND);
    chaos.assert_no_violations();
    assert!(chaos.world.sim().facts().has_followed_leader(), "no leader after recovery");
}

mod long {
    use super::*;

    #[test]
    fn a_million_events_with_three_brokers() {
        run_random_faults(3, 3, KafkaSettings { min_insync: 1, ..KafkaSettings::quick() });
    }

    #[test]
    fn a_million_events_with_five_brokers() {
        run_random_faults(5, 4, KafkaSettings { auto_rebalance: true, ..KafkaSettings::quick() });
    }

    #[test]
    fn a_million_events_with_eligible_leader_replicas() {
        let settings = KafkaSettings { elr: true, controlled_shutdown: true, ..KafkaSettings::quick() };
        run_random_faults(3, 6, settings.clone());
        run_random_faults(5, 7, KafkaSettings { min_insync: 3, ..settings });
    }

    #[test]
    fn a_million_events_with_controlled_shutdowns() {
        let settings = KafkaSettings { controlled_shutdown: true, ..KafkaSettings::quick() };
        run_random_faults(3, 5, settings);
    }
}
