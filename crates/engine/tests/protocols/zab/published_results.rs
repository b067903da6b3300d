//! Published ZooKeeper results, and bounds that follow from Zab's rules. `zookeeper::scenarios` covers session bounds.

use conclave_engine::protocols::zab::{State, Zab, ZabSettings};
use conclave_engine::sim::Micros;
use conclave_test_support::cluster::{TestCluster, ms, n};

type Servers = TestCluster<Zab>;

/// Starts all servers with equal histories. Returns the notifications sent and the time until none is LOOKING.
fn run_election(nodes: u8, seed: u64, latency: (Micros, Micros)) -> (u64, Micros) {
    let mut servers = Servers::with_config(nodes, ZabSettings::zookeeper(), |config| {
        config.seed = seed;
        config.network.latency = latency;
    });
    let all_decided = |servers: &Servers| servers.nodes().all(|node| servers.process(node).state() != State::Looking);
    servers.step_until("no server is LOOKING", all_decided);
    (servers.sent_count("looking_vote"), servers.now())
}

#[test]
fn notification_count_and_election_time_are_within_derived_bounds() {
    for nodes in [3_u64, 5] {
        let (min, max) = ((2 * nodes - 1) * (nodes - 1), nodes * (nodes + 1) * (nodes - 1) / 2);
        for seed in 1..=200 {
            let (votes, elapsed) = run_election(nodes as u8, seed, (ms(1), ms(40)));
            assert!((min..=max).contains(&votes), "{votes} votes of {nodes}, seed {seed}: {min} to {max}");
            assert!(elapsed > ms(200), "{elapsed} us");
        }
    }
}

/// Crashes the leader of seven servers. Returns the time from the first detection until a server is LEADING.
fn election_time(finalize_wait: Micros, seed: u64) -> Micros {
    let settings = ZabSettings { finalize_wait, ..ZabSettings::zookeeper() };
    let mut servers = Servers::with_config(7, settings, |config| {
        config.seed = seed;
        config.network.latency = (ms(1), ms(3));
    });
    let leader = servers.wait_for_leader();
    servers.run_for(ms(3_000)).crash(leader);
    servers.step_until("a server detects the crash", |servers| {
        servers.nodes().any(|node| node != leader && servers.process(node).state() == State::Looking)
    });
    servers.time_until("a server is elected", |servers| {
        servers.nodes().any(|node| node != leader && servers.process(node).state() == State::Leading)
    })
}

#[test]
fn published_200_ms_election_needs_shorter_finalize_wait() {
    for seed in 1..=30 {
        // The code in the 2010 paper had a shorter finalize wait. The current wait alone takes 200 ms.
        assert!(election_time(ms(20), seed) < ms(200));
        let current = election_time(ms(200), seed);
        assert!(current > ms(200) && current < ms(300), "{current} us");
    }
}

#[test]
fn detection_times_for_crash_partition_and_lost_quorum() {
    let time_to_looking = |inject_fault: fn(&mut Servers), node: u8| {
        let mut servers = Servers::new(3, ZabSettings::zookeeper());
        servers.wait_for_leader();
        servers.run_for(ms(7_300));
        inject_fault(&mut servers);
        servers.time_until("the server enters LOOKING", |servers| servers.process(n(node)).state() == State::Looking)
    };
    assert!(time_to_looking(|servers| _ = servers.crash(n(3)), 1) < ms(50));
    let silent = time_to_looking(|servers| _ = servers.isolate(n(3)), 1);
    assert!(silent > ms(9_000) && silent <= ms(10_000), "{silent} us");
    let isolated = time_to_looking(|servers| _ = servers.isolate(n(3)), 3);
    assert!(isolated >= ms(10_000) - ms(1_000) && isolated <= ms(12_000), "{isolated} us");
    let closed = time_to_looking(|servers| _ = servers.crash(n(1)).crash(n(2)), 3);
    assert!(closed <= ms(2_000), "{closed} us");
}

#[test]
fn discovery_and_synchronization_end_within_init_limit() {
    // Dropping ACKEPOCH stalls discovery, and dropping ACK stalls synchronization.
    for lost in ["ack_epoch", "ack"] {
        let mut servers = Servers::new(3, ZabSettings::zookeeper());
        servers.drop_kind(lost);
        servers.step_until("N3 is LEADING", |servers| servers.process(n(3)).state() == State::Leading);
        let elapsed = servers.time_until("N3 steps down", |servers| servers.process(n(3)).state() == State::Looking);
        assert!(elapsed > ms(19_000) && elapsed < ms(21_000), "{lost}: {elapsed} us");
    }
}
