//! "Find my bug": searches for a run in which a script fails, elects two leaders in one term or elects none.
//!
//! The engine's own search assumes the timeouts of the built-in algorithms and spends its effort on logs and clients.
//! This one scales with the script's timeouts and keeps its runs short, so that most handler calls come from the cache.
//! A round depends only on the script, the seed and the round's number.

mod bug;
mod fault_generator;
mod minimize;
mod run;
mod timing;

pub use bug::{Bug, BugKind};
pub(crate) use run::Run;
pub(crate) use timing::Timing;

use conclave_engine::scenarios::Scenario;
use conclave_engine::scenarios::algorithm_registry::Algorithm;
use conclave_engine::sim::{Fault, MessageSelector, Pcg};
use fault_generator::{inject_message_faults, inject_random_faults};

/// The number of rounds in a search of the usual length.
pub const DEFAULT_ROUNDS: u64 = 40;
/// A round has this many runs, unless it finds a bug or exceeds `STEPS_PER_ROUND`.
pub const RUNS_PER_ROUND: u64 = 250;
const STEPS_PER_ROUND: u64 = 150_000;
/// Every third round runs on a very unreliable network.
const LOSSY_ROUND_PERIOD: u64 = 3;
const CLUSTER_SIZES: [u8; 2] = [3, 5];
/// The most groups of related faults in one run, such as a crash with its restart.
const MAX_FAULT_GROUPS: u64 = 8;

/// The result of one or more rounds.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct SearchOutcome {
    /// The runs that were tried, including the one with the bug. Minimizing doesn't count.
    pub runs: u64,
    /// A minimized counterexample.
    pub bug: Option<Bug>,
}

#[derive(Clone, Copy, Debug)]
pub struct BugSearch {
    timing: Timing,
    seed: u64,
    expects_leader: bool,
}

impl BugSearch {
    /// Prepares a search, which runs the script a few times. The script must be loaded, or no run is tried.
    pub fn new(algorithm: Algorithm, seed: u64) -> BugSearch {
        BugSearch { timing: Timing::measure(algorithm), seed, expects_leader: true }
    }

    /// The same search without the check for failure to elect.
    pub fn safety_only(self) -> BugSearch {
        BugSearch { expects_leader: false, ..self }
    }

    pub(crate) fn timing(&self) -> Timing {
        self.timing
    }

    /// Runs the first `rounds` rounds, and stops at the first bug.
    pub fn run(&self, rounds: u64) -> SearchOutcome {
        let mut total = SearchOutcome::default();
        for round in 0..rounds {
            let SearchOutcome { runs, bug } = self.round(round);
            total = SearchOutcome { runs: total.runs + runs, bug };
            if total.bug.is_some() {
                break;
            }
        }
        total
    }

    /// Runs one round. Rounds start at 0.
    pub fn round(&self, round: u64) -> SearchOutcome {
        let mut rng = Pcg::new(self.seed, round);
        let (mut outcome, mut steps) = (SearchOutcome::default(), 0);
        while outcome.bug.is_none() && outcome.runs < RUNS_PER_ROUND && steps < STEPS_PER_ROUND {
            let nodes = CLUSTER_SIZES[outcome.runs as usize % CLUSTER_SIZES.len()];
            // The first runs have no faults, and the next ones have few.
            let limit = if round == 0 { (outcome.runs / 4).min(MAX_FAULT_GROUPS) } else { MAX_FAULT_GROUPS };
            let is_lossy = round % LOSSY_ROUND_PERIOD == LOSSY_ROUND_PERIOD - 1;
            let run = if is_lossy { self.lossy_run(nodes, &mut rng) } else { self.random_run(nodes, limit, &mut rng) };
            let Some(mut run) = run else { break };
            outcome.bug = run.finish(self.expects_leader).map(|bug| minimize::minimize(self, bug, &mut rng));
            outcome.runs += 1;
            steps += run.steps();
        }
        outcome
    }

    /// Injects the faults of an earlier counterexample, which may be for another version of the script, and returns
    /// the bug that this version shows under them.
    pub fn rerun(&self, counterexample: &Scenario) -> Option<Bug> {
        let mut scenario = self.timing.scenario(counterexample.nodes, counterexample.seed);
        scenario.script.clone_from(&counterexample.script);
        let (old_kinds, new_kinds) = (counterexample.algorithm.message_kinds(), scenario.algorithm.message_kinds());
        for entry in &mut scenario.script {
            if let Fault::Drop(selector) | Fault::Duplicate(selector) | Fault::Delay(selector, _) = &mut entry.action
                && let MessageSelector::Matching { kind, .. } = selector
            {
                // If the message type was renamed, the fault applies to every message on the link.
                let name = kind.and_then(|kind| old_kinds.get(usize::from(kind))).map(|kind| kind.id);
                *kind = new_kinds.iter().position(|kind| Some(kind.id) == name).map(|index| index as u8);
            }
        }
        Run::replay(&scenario, self.timing)?.finish(self.expects_leader)
    }

    fn lossy_run(&self, nodes: u8, rng: &mut Pcg) -> Option<Run> {
        let mut run = Run::start(self.timing, nodes, rng.between(1, 999))?;
        inject_message_faults(&mut run, rng);
        Some(run)
    }

    /// Starts a run with a random seed and injects up to `limit` groups of random faults.
    pub(crate) fn random_run(&self, nodes: u8, limit: u64, rng: &mut Pcg) -> Option<Run> {
        let mut run = Run::start(self.timing, nodes, rng.between(1, 999))?;
        let groups = rng.between(limit.min(1), limit);
        inject_random_faults(&mut run, groups, rng);
        Some(run)
    }
}
