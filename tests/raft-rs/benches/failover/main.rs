//! Compares how fast Conclave and raft-rs simulate a cold election followed by a failover. docs/performance.md
//! describes the method. The benchmark asserts nothing about time, so a slow machine cannot fail it.
#![allow(clippy::disallowed_methods, clippy::print_stdout, reason = "a bench reads the clock and prints")]

mod raft_rs_cluster;

use conclave_engine::protocols::raft::{Raft, Settings};
use conclave_engine::sim::{Fault, Initiator, MILLISECOND, Micros, Simulation, Target, World, WorldConfig};
use raft_rs_cluster::RaftRsCluster;
use std::time::Instant;

const NODES: u8 = 5;
const LATENCY: (Micros, Micros) = (10 * MILLISECOND, 20 * MILLISECOND);
const TICK: Micros = 10 * MILLISECOND;
/// The shortest and the longest election timeout. With the heartbeat interval, this is as close to the `paper` preset
/// as whole ticks allow.
const ELECTION_TICKS: (u64, u64) = (15, 30);
const HEARTBEAT_TICKS: u64 = 8;

/// Rounds are short and alternate between the implementations, so that a change in machine load affects all alike.
const ROUNDS: u64 = 101;
const RUNS_PER_ROUND: u64 = 500;

/// The work that a run simulated. Printing it shows whether the implementations did the same job.
#[derive(Clone, Copy, Default)]
struct Work {
    simulated_time: Micros,
    messages: u64,
}

struct Contender {
    name: &'static str,
    run: Box<dyn FnMut(u64) -> Work>,
    /// The runs per second in each round.
    rates: Vec<f64>,
    total: Work,
}

impl Contender {
    fn new(name: &'static str, run: impl FnMut(u64) -> Work + 'static) -> Contender {
        Contender { name, run: Box::new(run), rates: Vec::new(), total: Work::default() }
    }

    fn measure(&mut self, round: u64) {
        let start = Instant::now();
        for seed in round * RUNS_PER_ROUND..(round + 1) * RUNS_PER_ROUND {
            let work = (self.run)(seed);
            self.total.simulated_time += work.simulated_time;
            self.total.messages += work.messages;
        }
        self.rates.push(RUNS_PER_ROUND as f64 / start.elapsed().as_secs_f64());
    }
}

fn main() {
    let raft_rs_preset = Settings {
        election_timeout: (ELECTION_TICKS.0 * TICK, ELECTION_TICKS.1 * TICK),
        heartbeat: HEARTBEAT_TICKS * TICK,
        tick: TICK,
        ..Settings::raft_rs()
    };
    let mut cluster = RaftRsCluster::default();
    let mut contenders = [
        Contender::new("raft-rs", move |seed| cluster.run(seed)),
        Contender::new("Conclave, paper preset", conclave(Settings::paper())),
        Contender::new("Conclave, raft_rs preset", conclave(raft_rs_preset)),
    ];
    for round in 0..ROUNDS {
        contenders.iter_mut().for_each(|contender| contender.measure(round));
    }
    println!("Cold election and failover with {NODES} nodes: medians of {ROUNDS} rounds of {RUNS_PER_ROUND} runs");
    println!("{:26}{:>8}{:>8}{:>14}{:>16}{:>10}", "", "runs/s", "ratio", "quartiles", "simulated time", "messages");
    for Contender { name, rates, total, .. } in &contenders {
        let [_, rate, _] = quartiles(rates.clone());
        let [low, ratio, high] = quartiles(rates.iter().zip(&contenders[0].rates).map(|(a, b)| a / b).collect());
        let mean = |sum: u64| sum as f64 / (ROUNDS * RUNS_PER_ROUND) as f64;
        let (time, messages) = (mean(total.simulated_time) / MILLISECOND as f64, mean(total.messages));
        println!("{name:26}{rate:>8.0}{ratio:>8.2}{low:>6.2} to {high:.2}{time:>13.0} ms{messages:>10.1}");
    }
}

/// Returns a function that simulates the run for a seed. Like the lab, it reuses one world and keeps no history.
fn conclave(settings: Settings) -> impl FnMut(u64) -> Work {
    let mut config = WorldConfig::<Raft>::new(NODES, 0, settings);
    config.network.latency = LATENCY;
    let mut world = World::new(config);
    world.set_invariant_checks(false);
    move |seed| {
        world.restart(seed);
        run_until_elected(&mut world);
        world.inject(Initiator::Script, &Fault::Crash(Target::Leader));
        run_until_elected(&mut world);
        let messages = world.sim().total_message_counts().sent;
        Work { simulated_time: world.now(), messages }
    }
}

fn run_until_elected(world: &mut World<Raft>) {
    while !world.sim().facts().has_followed_leader() {
        world.step();
    }
}

fn quartiles(mut samples: Vec<f64>) -> [f64; 3] {
    samples.sort_by(f64::total_cmp);
    [1, 2, 3].map(|quarter| samples[samples.len() * quarter / 4])
}
