//! Resolves `first_leader` to a seed with which that node really wins the first election.

use super::action_parser::ActionContext;
use super::targets::expect_process;
use super::waits::find_waits;
use crate::document::{ErrorList, Located};
use crate::syntax::parser::Json;
use conclave_engine::playback::headless::run;
use conclave_engine::playback::{Recording, Scheduler, ScriptTrace, is_overloaded};
use conclave_engine::scenarios::Scenario;
use conclave_engine::sim::{HOUR, ProcessId};
use conclave_text::{format_list, t};

pub const FIRST_LEADER_FIELD: &str = "first_leader";
const MAX_SEED: u64 = 2_000;
/// The simulation steps for trying all seeds, and the share of them that one election may take.
const MAX_STEPS: u64 = 600_000;
const ELECTION_SHARE: u64 = 10;
/// A step of custom code takes about this many times as long as a step of a built-in algorithm.
const CUSTOM_STEP_COST: u64 = 30;

/// A scenario without choices, or one option of a scenario that has them.
pub struct Run<'a> {
    pub document: Located<'a>,
    pub recording: Recording,
    /// The option's label.
    pub label: Option<&'a str>,
}

impl Run<'_> {
    fn has_own_seed(&self) -> bool {
        self.document.non_null_child("seed").is_some()
    }

    fn report<T>(&self, message: String, errors: &mut ErrorList) -> Option<T> {
        let message = self.label.map(|label| t!("error-in-option", label, message = &message)).unwrap_or(message);
        errors.report(&self.document.child_or_self(FIRST_LEADER_FIELD), message)
    }

    /// The run's first leader, if it elects one within a limit. Adds its cost to `steps`.
    fn first_leader(&self, steps: &mut u64) -> Option<ProcessId> {
        let mut recording = self.recording.clone();
        for (wait, _) in find_waits(&self.document, &self.recording) {
            let Some(ScriptTrace { lines, sim, .. }) = wait.resolve(&mut recording) else { break };
            *steps += sim.step_count();
            // The later waits can't affect an election that is over.
            if sim
                .facts()
                .tenures()
                .first()
                .is_some_and(|first| Some(first.from) <= lines.iter().rev().find_map(|it| it.at))
            {
                break;
            }
        }
        let Recording { scenario, actions } = &recording;
        let step_cost = if scenario.algorithm.code().is_some() { CUSTOM_STEP_COST } else { 1 };
        let mut sim = scenario.open().ok()?;
        sim.set_invariant_checks(false);
        run(sim.as_mut(), &mut Scheduler::new(&recording), actions, HOUR, |sim| {
            let is_over_limit = sim.step_count() * step_cost > MAX_STEPS / ELECTION_SHARE || is_overloaded(sim);
            !sim.facts().has_had_leader() && !is_over_limit
        });
        *steps += sim.step_count() * step_cost;
        sim.facts().tenures().first().map(|tenure| tenure.process)
    }
}

/// The first leader of a run whose waits already have their times.
pub fn first_leader_of(recording: &Recording) -> Option<ProcessId> {
    let document = Json::default();
    Run { document: Located::root(&document), recording: recording.clone(), label: None }.first_leader(&mut 0)
}

/// The name that a scenario file uses for a process.
pub fn process_name(process: ProcessId, scenario: &Scenario) -> String {
    scenario.labels.name(process, scenario.topology()).unwrap_or_else(|| process.to_string())
}

/// Parses the value of `first_leader`, which must be one of the scenario's nodes.
pub fn expect_first_leader(input: &Located<'_>, scenario: &Scenario, errors: &mut ErrorList) -> Option<ProcessId> {
    let process = expect_process(input, ActionContext::of(scenario), errors)?;
    if !process.is_node() {
        return errors.report(input, t!("error-first-leader-not-a-node"));
    }
    Some(process)
}

/// Gives all `runs` that have no `seed` the lowest one with which the node in `first_leader` wins in each of them, and
/// checks that it wins in the others. The runs must be valid.
pub fn resolve_first_leader(runs: &mut [Run<'_>], errors: &mut ErrorList) -> Option<()> {
    let (mut unseeded, mut steps) = (Vec::new(), 0);
    for run in runs {
        let Some(input) = run.document.non_null_child(FIRST_LEADER_FIELD) else { continue };
        let scenario = &run.recording.scenario;
        let wanted = expect_first_leader(&input, scenario, errors)?;
        if !run.has_own_seed() {
            unseeded.push((run, wanted, Vec::new()));
            continue;
        }
        let (node, seed) = (process_name(wanted, scenario), scenario.seed.to_string());
        match run.first_leader(&mut 0) {
            Some(winner) if winner == wanted => {}
            Some(winner) => {
                let winner = process_name(winner, scenario);
                return run.report(t!("error-first-leader-seed", node, seed, winner), errors);
            }
            None => return run.report(t!("error-first-leader-no-election", node), errors),
        }
    }
    for seed in 1..=MAX_SEED {
        let wins_everywhere = unseeded.iter_mut().all(|(run, wanted, winners)| {
            run.recording.scenario.seed = seed;
            let winner = run.first_leader(&mut steps);
            winners.push(winner);
            winner == Some(*wanted)
        });
        if wins_everywhere {
            return Some(());
        }
        if steps > MAX_STEPS {
            break;
        }
    }
    match unseeded.iter().find(|(_, wanted, winners)| !winners.is_empty() && !winners.contains(&Some(*wanted))) {
        Some((run, wanted, winners)) => run.report(why_it_loses(*wanted, winners, &run.recording.scenario), errors),
        None => {
            errors.report(&unseeded[0].0.document.child_or_self(FIRST_LEADER_FIELD), t!("error-first-leader-options"))
        }
    }
}

/// `results` has the first leader for each seed that was tried.
fn why_it_loses(wanted: ProcessId, results: &[Option<ProcessId>], scenario: &Scenario) -> String {
    let node = process_name(wanted, scenario);
    let mut winners: Vec<ProcessId> = results.iter().flatten().copied().collect();
    winners.sort_unstable();
    winners.dedup();
    let names: Vec<String> = winners.iter().map(|&winner| process_name(winner, scenario)).collect();
    let is_down = scenario.initial.iter().any(|initial| initial.process == wanted && initial.down);
    let Some(winner) = names.last() else { return t!("error-first-leader-no-election", node) };
    if is_down {
        return t!("error-first-leader-down", node);
    }
    let advice = if !scenario.initial.is_empty() || !scenario.links.is_empty() {
        t!("error-first-leader-check-start").into()
    } else if scenario.labels.nodes.is_empty() {
        t!("error-first-leader-use", winner)
    } else {
        t!("error-first-leader-swap", node = &node, winner)
    };
    t!("error-first-leader-loses", node, seeds = results.len(), winners = format_list(&names), advice)
}
