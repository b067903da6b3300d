//! Prints a table of simulated failover times next to those measured on real etcd and ZooKeeper:
//! `cargo test --release --test protocols measured -- --ignored --nocapture`.
//!
//! The measurements used three or five servers on one machine, over loopback. The simulation matches that machine: 2 to
//! 12 ms until a process reacts (two busy cores), no message loss and no disk latency.
#![allow(clippy::print_stdout, reason = "the test exists to print the table")]

use conclave_engine::protocols::raft::{self, Raft};
use conclave_engine::protocols::zab::{Zab, ZabSettings};
use conclave_engine::protocols::zookeeper::{Process, RecipeSettings};
use conclave_engine::sim::protocol::Protocol;
use conclave_engine::sim::{Micros, NetworkTransport, Pcg, ProcessId, ResumeOrder, WorldConfig};
use conclave_test_support::cluster::{TestCluster, ms};

const TRIALS: u64 = 200;

/// Returns the median and the 90th percentile, in milliseconds.
fn median_and_p90(mut durations: Vec<Micros>) -> (u64, u64) {
    durations.sort_unstable();
    let percentile = |percent: usize| durations[(durations.len() * percent).div_ceil(100) - 1] / 1_000;
    (percentile(50), percentile(90))
}

fn print_row(label: &str, measured: (u64, u64), durations: Vec<Micros>) -> (u64, u64) {
    let count = durations.len();
    let (median, p90) = median_and_p90(durations);
    let (real_median, real_p90) = measured;
    println!("| {label:<44} | {real_median:>6} | {real_p90:>6} | {median:>6} | {p90:>6} | {count:>4} |");
    (median, p90)
}

fn configure_test_machine<P: Protocol>(config: &mut WorldConfig<P>, seed: u64) {
    config.seed = seed;
    config.network.latency = (ms(2), ms(12));
    config.network.transport = NetworkTransport::Tcp;
}

#[derive(Clone, Copy, PartialEq)]
enum LeaderFault {
    Killed,
    Paused,
}

/// Times from the fault until a surviving server serves as leader.
fn zab_failover(nodes: u8, settings: &ZabSettings, fault: LeaderFault) -> Vec<Micros> {
    let trial = |seed| {
        let mut servers =
            TestCluster::<Zab>::with_config(nodes, settings.clone(), |config| configure_test_machine(config, seed));
        let leader = servers.wait_for_leader();
        servers.run_for(ms(2_000) + seed * 7_919 % ms(2_000));
        match fault {
            LeaderFault::Killed => servers.crash(leader),
            LeaderFault::Paused => servers.pause(leader),
        };
        let serves = |servers: &TestCluster<Zab>| servers.leaders().iter().any(|&other| other != leader);
        let elapsed = servers.time_until("a new leader serves", serves);
        servers.assert_no_violations();
        elapsed
    };
    (1..=TRIALS).map(trial).collect()
}

/// Times from pausing the leader until another server leads. Raft sees only missed heartbeats, as after a kill.
fn raft_failover(nodes: u8, settings: &raft::Settings) -> Vec<Micros> {
    let trial = |seed| {
        let mut servers = TestCluster::<Raft>::with_config(nodes, settings.clone(), |config| {
            config.seed = seed;
            config.network.latency = (ms(1), ms(3));
            config.network.transport = NetworkTransport::Tcp;
            // Members start at different times, so their ticks are out of phase.
            let mut rng = Pcg::new(seed, 99);
            let phase = |node| (ProcessId::Node(node), rng.between(1, settings.tick));
            let node_settings = |(node, tick_phase)| (node, raft::Settings { tick_phase, ..settings.clone() });
            config.setting_overrides = (1..=nodes).map(phase).map(node_settings).collect();
        });
        let leader = servers.wait_for_leader();
        servers.run_for(ms(3_000) + seed * 7_919 % ms(1_000)).pause(leader);
        servers.time_until("a new leader", |servers| servers.leaders().iter().any(|&other| other != leader))
    };
    (1..=TRIALS).map(trial).collect()
}

/// Times from resuming a paused Zab leader until it steps down.
fn stale_leader_durations(settings: &ZabSettings) -> Vec<Micros> {
    let trial = |seed| {
        let mut servers =
            TestCluster::<Zab>::with_config(3, settings.clone(), |config| configure_test_machine(config, seed));
        let leader = servers.wait_for_leader();
        servers.run_for(ms(2_000) + seed * 7_919 % ms(2_000)).pause(leader).run_for(14 * settings.tick_time);
        servers.resume(leader, ResumeOrder::TimersFirst);
        servers.time_until("the old leader steps down", |servers| !servers.leaders().contains(&leader))
    };
    (1..=TRIALS).map(trial).collect()
}

/// Times from the fault until the next contender leads.
fn recipe_failover(herd: bool, fault: LeaderFault) -> Vec<Micros> {
    let settings = RecipeSettings { herd, lead_until_lost: true, ..RecipeSettings::zookeeper() };
    let trial = |seed| {
        let mut contenders =
            TestCluster::<Process>::with_config(5, settings.clone(), |config| configure_test_machine(config, seed));
        let leader = contenders.wait_for_leader();
        contenders.run_for(ms(6_000) + seed * 7_919 % ms(4_000));
        match fault {
            LeaderFault::Killed => contenders.crash(leader),
            LeaderFault::Paused => contenders.pause(leader),
        };
        contenders.time_until("a new leader", |contenders| contenders.leaders().iter().any(|&id| id != leader))
    };
    (1..=TRIALS).map(trial).collect()
}

#[test]
#[ignore = "prints a table; takes a minute"]
fn compare_simulated_and_measured_failover() {
    println!("\n| ms                                           | measured        | simulated       |      |");
    println!("|                                              | median |    p90 | median |    p90 |    n |");
    let etcd = |pre_vote| raft::Settings { pre_vote, ..raft::Settings::etcd() };
    let quick = |pre_vote| raft::Settings {
        election_timeout: (ms(150), ms(285)),
        heartbeat: ms(15),
        tick: ms(15),
        ..etcd(pre_vote)
    };
    print_row("etcd 3, 100/1000, no pre-vote", (1_216, 1_996), raft_failover(3, &etcd(false)));
    print_row("etcd 3, 100/1000, pre-vote", (1_209, 1_578), raft_failover(3, &etcd(true)));
    print_row("etcd 5, 100/1000, no pre-vote", (1_092, 1_556), raft_failover(5, &etcd(false)));
    print_row("etcd 5, 100/1000, pre-vote", (1_033, 1_338), raft_failover(5, &etcd(true)));
    print_row("etcd 3, 15/150, no pre-vote", (176, 284), raft_failover(3, &quick(false)));
    print_row("etcd 5, 15/150, pre-vote", (163, 203), raft_failover(5, &quick(true)));
    let (slow, fast) = (ZabSettings::zookeeper(), ZabSettings::zookeeper_fast());
    let killed = [
        print_row("ZooKeeper 3, tick 2000, killed", (386, 472), zab_failover(3, &slow, LeaderFault::Killed)),
        print_row("ZooKeeper 3, tick 200, killed", (372, 404), zab_failover(3, &fast, LeaderFault::Killed)),
        print_row("ZooKeeper 5, tick 2000, killed", (429, 488), zab_failover(5, &slow, LeaderFault::Killed)),
        print_row("ZooKeeper 5, tick 200, killed", (425, 517), zab_failover(5, &fast, LeaderFault::Killed)),
    ];
    let paused =
        print_row("ZooKeeper 3, tick 2000, paused", (10_253, 10_413), zab_failover(3, &slow, LeaderFault::Paused));
    print_row("ZooKeeper 3, tick 200, paused", (1_324, 1_528), zab_failover(3, &fast, LeaderFault::Paused));
    print_row("paused leader claims on, tick 2000 (1 to 2 s)", (1_500, 2_000), stale_leader_durations(&slow));
    print_row("paused leader claims on, tick 200 (0.1 to 0.2 s)", (150, 200), stale_leader_durations(&fast));
    let chain = print_row("recipe, predecessor, killed", (4_721, 5_658), recipe_failover(false, LeaderFault::Killed));
    print_row("recipe, herd, killed", (4_826, 5_451), recipe_failover(true, LeaderFault::Killed));
    print_row("recipe, predecessor, paused", (4_966, 6_460), recipe_failover(false, LeaderFault::Paused));
    print_row("recipe, herd, paused", (4_859, 5_509), recipe_failover(true, LeaderFault::Paused));
    // Check the rough magnitudes: a crash costs the finalize wait plus a few messages, a pause is detected after
    // syncLimit, and the recipe waits for the session to expire.
    assert!(killed.iter().all(|&(median, _)| (250..=480).contains(&median)), "{killed:?}");
    assert!((9_000..=11_000).contains(&paused.0), "{paused:?}");
    assert!((4_000..=5_600).contains(&chain.0), "{chain:?}");
}
