//! Tests the named faults by replay. A replay is judged by its tenures and outages, which share no code with accounts.

use super::random_faults::{Script, random_script};
use conclave_engine::playback::Recording;
use conclave_engine::scenarios::{Entry, Scenario};
use conclave_engine::sim::faults::descriptions::ACTIONS;
use conclave_engine::sim::{Initiator, Micros, ProcessId, Simulation};
use conclave_formats::document::{format_scenario_yaml, parse_scenario};
use conclave_test_support::sweep;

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

/// When the settled leader was lost, and who led next from when.
#[derive(Clone, Copy)]
struct Outcome {
    lost_at: Micros,
    successor: Option<(ProcessId, Micros)>,
}

struct Trial {
    settled: Box<dyn Simulation>,
    timeout: Micros,
    script: Script,
}

impl Trial {
    fn new(scenario: &Scenario) -> Trial {
        let mut settled = scenario.open_with_history(1).unwrap();
        let timeout = settled.failover_rules().timeout;
        settled.run_until(12 * timeout);
        Trial { script: random_script(settled.as_ref(), scenario.seed), settled, timeout }
    }

    /// Plays `script` until there is a successor, or for this many timeouts.
    fn play(&mut self, script: &Script, timeouts: u64) -> (Box<dyn Simulation>, Option<Outcome>) {
        let mut sim = self.settled.checkpoint();
        sim.enable_history(1);
        let start = sim.now();
        let tenures = sim.facts().tenures().len();
        for (at, fault) in script {
            sim.run_until(*at);
            sim.inject(Initiator::Script, fault);
        }
        while sim.now() < start + timeouts * self.timeout && sim.facts().tenures().len() == tenures {
            sim.run_until(sim.now() + self.timeout);
        }
        let facts = sim.facts();
        let successor = facts.tenures().get(tenures).map(|tenure| (tenure.process, tenure.from));
        let outage = facts.outages().map(|outage| outage.period.from).find(|&from| from >= start);
        let ends = [facts.tenures()[tenures - 1].until, successor.map(|(_, from)| from), outage];
        let outcome = ends.into_iter().flatten().min().map(|lost_at| Outcome { lost_at, successor });
        (sim, outcome)
    }

    /// Replays the clients' requests and the faults at these `times`. Random loss may strike later in a replay, so this
    /// waits longer than the original run did.
    fn deposes(&mut self, times: &[Micros]) -> bool {
        let script = self.script.iter().filter(|(at, fault)| times.contains(at) || fault.is_client_request());
        self.play(&script.cloned().collect(), 60).1.is_some()
    }

    /// Whether the run ends differently without the action at the time `at`. A tenth of a timeout is no difference.
    fn depends_on(&mut self, at: Micros, outcome: Outcome) -> bool {
        let rest = self.script.iter().filter(|entry| entry.0 != at).cloned().collect();
        let Some(other) = self.play(&rest, 20).1 else { return true };
        let differ = |a: Micros, b: Micros| a.abs_diff(b) > self.timeout / 10;
        differ(outcome.lost_at, other.lost_at)
            || match (outcome.successor, other.successor) {
                (Some(a), Some(b)) => a.0 != b.0 || differ(a.1, b.1),
                (a, b) => a != b,
            }
    }

    /// `None` if the leader survived.
    fn check(&mut self) -> Option<Result<(), String>> {
        let (sim, outcome) = self.play(&self.script.clone(), 20);
        let outcome = outcome?;
        let cause = &sim.accounts().failovers().iter().rfind(|it| it.began.at <= outcome.lost_at).unwrap().cause;
        let times: Vec<Micros> = cause.faults.all().iter().map(|fault| fault.mark.at).collect();
        let leader = self.settled.leader().unwrap();
        let account = format!("{leader} lost at {}, {:?}, names {times:?}", outcome.lost_at, cause.problem);
        if !self.deposes(&times) {
            return Some(Err(format!("{account}: not enough")));
        }
        let needless = times.iter().find(|&&at| {
            let others: Vec<Micros> = times.iter().copied().filter(|&other| other != at).collect();
            !self.deposes(&[at]) && self.deposes(&others) && !self.depends_on(at, outcome)
        });
        Some(needless.map_or(Ok(()), |at| Err(format!("{account}: {at} is needless"))))
    }
}

fn scenario_of(cluster: &str) -> Scenario {
    parse_scenario(&format!("---\n{{algorithm: {cluster}}}")).unwrap().scenario
}

/// Set `FIRST_SEED` to try other seeds, and pass `--nocapture` to see each miss as a scenario file.
#[test]
#[allow(clippy::disallowed_methods, clippy::print_stdout, reason = "reads its first seed, and reports its rate")]
fn the_named_faults_depose_the_leader_and_each_of_them_matters() {
    let first_seed = std::env::var("FIRST_SEED").map_or(1, |seed| seed.parse().unwrap());
    let mut total = 0;
    let mut total_misses = 0;
    for cluster in CLUSTERS {
        let base = scenario_of(cluster);
        let mut checked = 0;
        let mut misses = 0;
        for seed in (first_seed..).take(sweep::size(150, 2_000)) {
            let mut scenario = Scenario { seed, nodes: 3 + (seed % 3) as u8, ..base.clone() };
            let mut trial = Trial::new(&scenario);
            let Some(result) = trial.check() else { continue };
            checked += 1;
            if let Err(miss) = result {
                misses += 1;
                scenario.script = trial.script.into_iter().map(|(at, fault)| Entry::at(at, fault)).collect();
                println!("{miss}\n{}", format_scenario_yaml(&Recording::new(scenario)));
            }
        }
        println!("{cluster}: {} of {checked} hold", checked - misses);
        assert!(checked >= 30, "{cluster} rarely loses its leader");
        total += checked;
        total_misses += misses;
    }
    println!("In all: {} of {total} hold", total - total_misses);
    assert!(100 * total_misses <= total, "{total_misses} of {total} accounts name the wrong faults");
}

#[test]
fn the_scripts_use_every_kind_of_action() {
    let trial = Trial::new(&scenario_of("raft"));
    let actions = (0..2_000).flat_map(|seed| random_script(trial.settled.as_ref(), seed));
    let used: Vec<&str> = actions.map(|(_, fault)| fault.id()).collect();
    for template in ACTIONS {
        assert!(used.contains(&template.fault.id()), "{}", template.fault.id());
    }
}
