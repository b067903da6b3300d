//! Runs a check on a random script for each seed and cluster, and reports how often it holds.

use super::random_faults::{Script, random_script};
use conclave_engine::playback::Recording;
use conclave_engine::scenarios::{Entry, Scenario};
use conclave_engine::sim::{Fault, Initiator, Micros, Simulation};
use conclave_formats::document::{format_scenario_yaml, parse_scenario};

const CLUSTERS: [&str; 11] = [
    "raft",
    "raft, settings: {preset: etcd}",
    "raft, network: {transport: tcp}",
    "paxos",
    "zab",
    "bully",
    "ring",
    "zookeeper",
    "lease",
    "lease, settings: {preset: patroni}",
    "kafka",
];

/// Whether one account holds, or else what is wrong with it.
pub type Verdict = Result<(), String>;

pub struct Trial {
    pub scenario: Scenario,
    pub settled: Box<dyn Simulation>,
    pub timeout: Micros,
    pub script: Script,
}

impl Trial {
    pub fn new(scenario: &Scenario) -> Trial {
        let mut settled = scenario.open_with_history(1).unwrap();
        let timeout = settled.failover_rules().timeout;
        settled.run_until(12 * timeout);
        Trial { script: random_script(settled.as_ref(), scenario.seed), scenario: scenario.clone(), settled, timeout }
    }

    /// Plays `script` on the settled cluster, until it has elected this many `successors` or the `timeouts` have passed.
    pub fn run(&mut self, script: &[(Micros, Fault)], successors: usize, timeouts: u64) -> Box<dyn Simulation> {
        let mut sim = self.settled.checkpoint();
        sim.enable_history(100_000);
        let end = sim.now() + timeouts * self.timeout;
        let tenures = sim.facts().tenures().len() + successors;
        for (at, fault) in script {
            sim.run_until(*at);
            sim.inject(Initiator::Script, fault);
        }
        while sim.now() < end && sim.facts().tenures().len() < tenures {
            sim.run_until(sim.now() + self.timeout);
        }
        sim
    }
}

pub fn scenario_of(cluster: &str) -> Scenario {
    parse_scenario(&format!("---\n{{algorithm: {cluster}}}")).unwrap().scenario
}

pub fn assert_holds(percent: usize, seeds: usize, check: impl Fn(&mut Trial) -> Vec<Verdict>) {
    assert_holds_on(&CLUSTERS, percent, seeds, check);
}

/// Asserts that at least `percent` of the verdicts hold. Set `FIRST_SEED` and `SEEDS` to try other seeds, and pass `--nocapture` to
/// see each miss as a scenario file.
#[allow(clippy::disallowed_methods, clippy::print_stdout, reason = "reads its first seed, and reports its rate")]
pub fn assert_holds_on(clusters: &[&str], percent: usize, seeds: usize, check: impl Fn(&mut Trial) -> Vec<Verdict>) {
    let first_seed = std::env::var("FIRST_SEED").map_or(1, |seed| seed.parse().unwrap());
    let seeds = std::env::var("SEEDS").map_or(seeds, |count| count.parse().unwrap());
    let mut total = 0;
    let mut total_held = 0;
    for cluster in clusters {
        let base = scenario_of(cluster);
        let mut checked = 0;
        let mut held = 0;
        for seed in (first_seed..).take(seeds) {
            let mut scenario = Scenario { seed, nodes: 3 + (seed % 3) as u8, ..base.clone() };
            let mut trial = Trial::new(&scenario);
            scenario.script = trial.script.iter().map(|(at, fault)| Entry::at(*at, fault.clone())).collect();
            for verdict in check(&mut trial) {
                checked += 1;
                match verdict {
                    Ok(()) => held += 1,
                    Err(miss) => println!("Miss: {miss}\n{}", format_scenario_yaml(&Recording::new(scenario.clone()))),
                }
            }
        }
        println!("{cluster}: {held} of {checked} hold");
        total += checked;
        total_held += held;
    }
    println!("In all: {total_held} of {total} hold");
    assert!(total >= seeds, "the scripts rarely depose a leader");
    assert!(100 * total_held >= percent * total, "only {total_held} of {total} verdicts hold");
}
