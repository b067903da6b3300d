//! Reproduces published Raft election statistics from many seeded runs.

use conclave_engine::protocols::raft::{Raft, Settings};
use conclave_engine::sim::{
    Fault, Initiator, MILLISECOND, Micros, Pcg, ProcessId, SECOND, Simulation, Target, World, WorldConfig,
};
use conclave_test_support::cluster::n;
use conclave_test_support::raft_harness::disk;

/// Sorted durations in milliseconds.
struct Durations(Vec<f64>);

impl Durations {
    fn from_micros(mut micros: Vec<Micros>) -> Durations {
        micros.sort_unstable();
        Durations(micros.into_iter().map(|micros| micros as f64 / 1_000.0).collect())
    }

    fn mean(&self) -> f64 {
        self.0.iter().sum::<f64>() / self.0.len() as f64
    }

    /// The quantile at `thousandths` / 1,000. For example, 990 gives p99.
    fn quantile(&self, thousandths: usize) -> f64 {
        self.0[(self.0.len() * thousandths / 1_000).min(self.0.len() - 1)]
    }

    fn max(&self) -> f64 {
        self.quantile(1_000)
    }
}

fn is_within(actual: f64, published: f64, percent: f64) -> bool {
    (actual / published - 1.0).abs() <= percent / 100.0
}

/// Runs until there is a leader and returns the time, or `limit` if no leader is elected by then.
fn run_until_leader(world: &mut World<Raft>, limit: Micros) -> Micros {
    let has_leader =
        |world: &World<Raft>| world.sim().facts().tenures().last().is_some_and(|tenure| tenure.until.is_none());
    while !has_leader(world) {
        if world.next_event_at().is_none_or(|at| at > limit) {
            return limit;
        }
        world.step();
    }
    world.now()
}

// The wide-area simulation in the Raft thesis.

fn wide_area(failed: u8) -> Durations {
    let mut config = WorldConfig::<Raft>::new(5, 1, Settings::wan());
    config.network.latency = (30 * MILLISECOND, 40 * MILLISECOND);
    config.down = (0..failed).map(|index| n(5 - index)).collect();
    let mut world = World::new(config);
    world.set_invariant_checks(false);
    let run = |seed| {
        world.restart(seed);
        run_until_leader(&mut world, 100 * SECOND)
    };
    Durations::from_micros((1..=10_000).map(run).collect())
}

#[test]
fn wide_area_election_times_match_thesis() {
    for (failed, mean, p99) in [(0, 430.0, 834.0), (1, 469.0, 1_007.0), (2, 627.0, 1_930.0)] {
        let times = wide_area(failed);
        assert!(is_within(times.mean(), mean, 2.0), "{failed} failed: mean {:.1}, published {mean}", times.mean());
        let actual = times.quantile(990);
        assert!(is_within(actual, p99, 10.0), "{failed} failed: p99 {actual:.0}, published {p99}");
    }
}

// Figure 16 of the Raft paper.

/// Times from a leader crash to the next leader. Four of five servers survive, and two of those cannot win.
fn figure_16(low: u64, high: u64, runs: u64, limit: Micros, configure: impl Fn(&mut Settings)) -> Durations {
    let (low, high) = (low * MILLISECOND, high * MILLISECOND);
    let mut settings = Settings { election_timeout: (low, high), heartbeat: low / 2, ..Settings::paper() };
    configure(&mut settings);
    let run = |seed| {
        // The old leader crashed at a uniformly random point in its heartbeat interval, so that much of each follower's
        // timeout has already elapsed.
        let mut rng = Pcg::new(seed, 16);
        let elapsed = rng.between(0, low / 2);
        let mut config = WorldConfig::<Raft>::new(5, seed, settings.clone());
        config.network.latency = (1_500, 3_000);
        config.network.disk_latency = (5 * MILLISECOND, 11 * MILLISECOND);
        config.down = vec![n(5)];
        config.disks = (1..=4).map(|node| (n(node), disk(1, None, &vec![1; usize::from(node)]))).collect();
        // The last heartbeat reached the followers within 1 ms of each other. Staggered boots reproduce that spread.
        config.down.extend((1..=4).map(n));
        let mut world = World::new(config);
        world.set_invariant_checks(false);
        let mut boots: Vec<(Micros, ProcessId)> = (1..=4).map(|node| (rng.between(0, MILLISECOND), n(node))).collect();
        boots.sort_unstable();
        for (at, node) in boots {
            world.run_until(at);
            world.inject(Initiator::Script, &Fault::Restart(Target::Process(node)));
        }
        run_until_leader(&mut world, limit + elapsed).saturating_sub(elapsed)
    };
    Durations::from_micros((1..=runs).map(run).collect())
}

fn as_published(_: &mut Settings) {}

#[test]
fn figure_16_recommended_range() {
    let times = figure_16(150, 300, 1_000, 100 * SECOND, as_published);
    assert!((times.mean() - 181.0).abs() <= 9.0, "mean {:.1}", times.mean());
}

#[test]
fn figure_16_shortest_range() {
    let times = figure_16(12, 24, 1_000, 100 * SECOND, as_published);
    assert!((30.0..=40.0).contains(&times.mean()), "mean {:.1}", times.mean());
}

#[test]
fn figure_16_50_ms_of_randomness_keeps_worst_case_short() {
    let times = figure_16(150, 200, 1_000, 100 * SECOND, as_published);
    assert!(times.max() < 700.0, "worst {:.0}", times.max());
}

#[test]
fn figure_16_5_ms_of_randomness() {
    let times = figure_16(150, 155, 1_000, 100 * SECOND, as_published);
    assert!((150.0..=450.0).contains(&times.quantile(500)), "median {:.0}", times.quantile(500));
}

#[test]
fn figure_16_elections_stall_without_randomness() {
    let times = figure_16(150, 150, 100, 10 * SECOND, as_published);
    let slow_runs = times.0.iter().filter(|&&time| time >= 10_000.0).count();
    assert!(slow_runs >= 90, "{slow_runs} of 100 above ten seconds");
    let means = [(150, 151), (150, 155), (150, 175)]
        .map(|(low, high)| figure_16(low, high, 300, 100 * SECOND, as_published).mean());
    assert!(means[0] > means[1] && means[1] > means[2], "{means:?}");
}

#[test]
fn persisting_before_request_vote_slows_narrow_ranges() {
    let wait = |settings: &mut Settings| settings.persist_before_campaign = true;
    for (low, high, factor) in [(12, 24, 1.4), (150, 155, 3.0)] {
        let with_waiting = figure_16(low, high, 300, 100 * SECOND, wait).quantile(500);
        let without_waiting = figure_16(low, high, 300, 100 * SECOND, as_published).quantile(500);
        assert!(with_waiting > factor * without_waiting, "{low}-{high}: {with_waiting:.0} and {without_waiting:.0}");
    }
}

#[test]
fn etcd_timer_reset_nearly_doubles_election_time() {
    let times = figure_16(150, 300, 500, 100 * SECOND, |settings| settings.reset_on_step_down = true);
    assert!((300.0..=390.0).contains(&times.mean()), "mean {:.1}", times.mean());
}

/// The percentage of first elections that end in a split vote, with fixed latency and a 1 s timeout range.
fn split_vote_percent(nodes: u8, up: u8, latency_percent: u64) -> f64 {
    let settings = Settings { election_timeout: (10 * SECOND, 11 * SECOND), heartbeat: SECOND, ..Settings::paper() };
    let mut config = WorldConfig::<Raft>::new(nodes, 1, settings);
    let latency = latency_percent * 10 * MILLISECOND;
    config.network.latency = (latency, latency);
    config.down = (up..nodes).map(|index| n(index + 1)).collect();
    let mut world = World::new(config);
    world.set_invariant_checks(false);
    let runs = 3_000;
    let split = (1..=runs).filter(|&seed| {
        world.restart(seed);
        run_until_leader(&mut world, 100 * SECOND);
        world.sim().facts().highest_term().is_some_and(|term| term.number > 1)
    });
    split.count() as f64 / runs as f64 * 100.0
}

#[test]
fn split_vote_rate_matches_computed_probability() {
    for (nodes, up, latency, percent) in
        [(5, 4, 10, 5.2), (5, 4, 20, 18.1), (5, 3, 10, 27.1), (5, 3, 20, 48.8), (3, 2, 5, 9.8), (9, 6, 20, 34.5)]
    {
        let actual = split_vote_percent(nodes, up, latency);
        let error = (actual - percent).abs();
        assert!(error < 2.5, "{up} of {nodes}, latency {latency} %: {actual:.1} %, computed {percent} %");
    }
}

/// The percentage of runs in which two or more servers are first to time out, on the same tick.
fn same_tick_percent(nodes: u8) -> f64 {
    let settings = Settings { pre_vote: false, check_quorum: false, ..Settings::etcd() };
    let mut world = World::new(WorldConfig::<Raft>::new(nodes, 1, settings));
    let runs = 4_000;
    let collisions = (1..=runs).filter(|&seed| {
        world.restart(seed);
        let deadlines: Vec<_> = world.sim().nodes().filter_map(|node| node.timer_due_at(0)).collect();
        let first = deadlines.iter().min();
        deadlines.iter().filter(|due| Some(*due) == first).count() > 1
    });
    collisions.count() as f64 / runs as f64 * 100.0
}

#[test]
fn tick_collision_rate_matches_computed_probability() {
    assert!((same_tick_percent(5) - 23.3).abs() < 2.0, "{}", same_tick_percent(5));
    assert!((same_tick_percent(3) - 14.5).abs() < 2.0, "{}", same_tick_percent(3));
}
