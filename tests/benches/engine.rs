//! Measures single-core engine throughput: `cargo bench --no-default-features --bench engine`. Add `--target
//! wasm32-wasip1` to run it as WebAssembly under Node. It prints medians and ratios and asserts nothing, so a slow
//! machine cannot fail it.
#![allow(clippy::disallowed_methods, clippy::print_stdout, reason = "a bench reads the clock and prints")]

use conclave_engine::accounts::Explained;
use conclave_engine::protocols::raft::{Raft, Settings};
use conclave_engine::sim::{
    Fault, Initiator, MILLISECOND, Micros, NetworkConfig, SECOND, SettingScope, Simulation, Target, Value, World,
    WorldConfig,
};
use std::hint::black_box;
use std::time::Instant;

const ROUNDS: usize = 7;

fn main() {
    println!("five Raft servers, preset paper, links of 10 to 20 ms");
    let with_history = bench_steady_state("steady, history on,  invariant checks off", true, false);
    let with_checks = bench_steady_state("steady, history on,  invariant checks on ", true, true);
    let baseline = bench_steady_state("steady, history off, invariant checks off", false, false);
    let (checks, history) = (overhead_percent(with_history, with_checks), overhead_percent(baseline, with_history));
    println!("invariant checks add {checks:.0}% to a step, history adds {history:.0}%");
    bench_failover();
    bench_long_run();
}

fn overhead_percent(without: f64, with: f64) -> f64 {
    (without / with - 1.0) * 100.0
}

fn new_world(history: bool, invariants: bool) -> World<Raft> {
    let mut config = WorldConfig::<Raft>::new(5, 7, Settings::paper());
    config.network.latency = (10 * MILLISECOND, 20 * MILLISECOND);
    let mut world = World::new(config).with_reader(Raft::accounts);
    if history {
        world.enable_history(conclave_engine::sim::DEFAULT_CAPACITY);
    }
    world.set_invariant_checks(invariants);
    world
}

/// Measures a stable cluster that only exchanges heartbeats. Returns steps per second.
fn bench_steady_state(name: &str, history: bool, invariants: bool) -> f64 {
    let mut world = new_world(history, invariants);
    world.run_until(10 * SECOND);
    let rate = median(|| {
        let steps = world.sim().step_count();
        let start = Instant::now();
        let until = world.now() + 10_000 * SECOND;
        world.run_until(until);
        (world.sim().step_count() - steps) as f64 / start.elapsed().as_secs_f64()
    });
    println!("{name}: {:>6.2} million events per second", rate / 1e6);
    rate
}

/// Measures an initial election, a leader crash and a reelection, reusing one world with a new seed for each run.
fn bench_failover() {
    let mut world = new_world(false, false);
    let mut seed = 0;
    let mut steps = 0;
    let rate = median(|| {
        let (runs, start) = (20_000, Instant::now());
        for _ in 0..runs {
            seed += 1;
            world.restart(seed);
            run_until_elected(&mut world);
            world.inject(Initiator::Script, &Fault::Crash(Target::Leader));
            run_until_elected(&mut world);
            steps += world.sim().step_count();
            black_box(world.now());
        }
        f64::from(runs) / start.elapsed().as_secs_f64()
    });
    let mean = steps as f64 / seed as f64;
    println!("cold election and failover: {rate:>8.0} runs per second, {mean:.1} events each");
}

/// Measures whether explaining a failover gets slower as the earlier ones pile up. Packet loss keeps deposing the leader.
fn bench_long_run() {
    let seconds_for = |simulated: Micros| {
        median(|| {
            let mut world = new_world(true, true);
            let loss = Value::Probability(300_000);
            world
                .inject(Initiator::Script, &Fault::ChangeSetting(SettingScope::Network, NetworkConfig::LOSS_KEY, loss));
            let start = Instant::now();
            world.run_until(simulated);
            start.elapsed().as_secs_f64()
        })
    };
    let ratio = seconds_for(10_000 * SECOND) / seconds_for(1_000 * SECOND);
    println!("with history and 30% packet loss, ten times the simulated time takes {ratio:.1} times as long");
}

fn run_until_elected(world: &mut World<Raft>) {
    while !world.sim().facts().has_followed_leader() {
        world.step();
    }
}

fn median(mut measure: impl FnMut() -> f64) -> f64 {
    let mut samples: Vec<f64> = (0..ROUNDS).map(|_| measure()).collect();
    samples.sort_by(f64::total_cmp);
    samples[ROUNDS / 2]
}
