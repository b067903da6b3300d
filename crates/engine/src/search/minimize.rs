//! Minimizes a counterexample by removing faults, nodes and time while it still reaches the goal.

use super::explore::{Search, luby};
use super::fault_generator::random_duration;
use super::goal::Goal;
use super::monitored_run::MonitoredRun;
use crate::scenarios::{Entry, Scenario, Trigger};
use crate::sim::faults::descriptions::FieldRef;
use crate::sim::{Fault, MILLISECOND, MessageSelector, Micros, Pcg, ProcessId, SECOND, Target};

/// Base number of seed, timing and target changes to try before concluding that every script entry is needed.
const MAX_MUTATIONS: usize = 1_500;
/// A counterexample with more generated script entries than this counts as long, and the minimizer searches harder to
/// shorten it.
pub(super) const LONG_SCRIPT: usize = 6;
/// The minimizer never shrinks a cluster below this size, because smaller clusters are not realistic.
const MIN_NODES: u8 = 3;
/// The roles that the minimizer tries as a fault's target, in place of a specific node, when it randomly varies a
/// counterexample.
const ROLE_TARGETS: [Target; 4] = [Target::Leader, Target::OldLeader, Target::Candidate, Target::Follower];
/// Maximum number of new searches that the minimizer runs to find a shorter counterexample.
const MAX_ATTEMPTS: u64 = 200;
const BASE_EXPANSIONS: u64 = 3_000;
/// Cap on the effort that the minimizer spends searching for a shorter counterexample. Effort is the number of
/// remaining script entries, since a shorter script has fewer variations. Each unit of effort requires at least one
/// failed search before the minimizer gives up.
const MAX_EFFORT: usize = 6;
/// Minimum steps to simulate per remaining script entry (up to `MAX_EFFORT`) before giving up on a shorter
/// counterexample, so that cheap scenarios get more searches.
const STEPS_PER_EFFORT: u64 = 200_000;
/// When shortening a long counterexample, one search expands at most this many times `BASE_EXPANSIONS` states.
const MAX_LUBY_FACTOR: u64 = 4;
/// A counterexample with at most this many generated script entries is not minimized further.
const MINIMAL_ENTRIES: usize = 1;
/// Limit on the total simulation steps that one `Minimizer` spends testing smaller scenarios. Past it, all are
/// rejected.
const STEP_BUDGET: u64 = 25_000_000;
/// How much longer than the best counterexample so far a smaller one may take to reach the goal after its last fault.
const GRACE: Micros = SECOND;
/// How long after its last script entry a counterexample may take to reach the goal.
pub(super) const MAX_WAIT_FOR_GOAL: Micros = 20 * SECOND;
/// Units, coarsest first, to which the minimizer tries to round the times in a counterexample's script.
const ROUNDING_UNITS_MS: [Micros; 7] = [1_000, 500, 100, 50, 10, 5, 1];

/// The time at which `scenario` reaches `goal`, if it does by `until`.
pub fn time_to_goal(scenario: &Scenario, goal: Goal, until: Micros) -> Option<Micros> {
    let mut run = MonitoredRun::new(scenario, goal).ok()?;
    run.run_until(until);
    run.reached_at
}

impl Search {
    /// Shrinks `counterexample` and returns the shortest version found and the time at which it reaches the goal.
    /// Script entries that the search did not generate are kept.
    pub fn minimize(&self, counterexample: Scenario) -> (Scenario, Micros) {
        self.with_goal(self.goal_reached_by(&counterexample)).shrink(counterexample)
    }

    fn shrink(&self, counterexample: Scenario) -> (Scenario, Micros) {
        let cost = |minimizer: &Minimizer| (minimizer.scenario.script.len(), minimizer.end);
        let mut best = Minimizer::new(counterexample, self.fixed_entries(), self.goal(), 0);
        best.finish();
        let (mut failures, mut steps) = (0, 0);
        for attempt in 0..MAX_ATTEMPTS {
            let effort = best.generated_len().min(MAX_EFFORT);
            // A longer counterexample is more likely to have a shorter equivalent.
            let should_stop = failures >= effort.max(best.generated_len() * best.generated_len() / 3)
                && steps >= STEPS_PER_EFFORT * effort as u64;
            if should_stop || best.generated_len() <= MINIMAL_ENTRIES {
                break;
            }
            failures += 1;
            let factor = if best.generated_len() > LONG_SCRIPT { luby(attempt + 1).min(MAX_LUBY_FACTOR) } else { 1 };
            let search = self.narrowed(&best.scenario, attempt);
            let Some(next) = search.explore(attempt, BASE_EXPANSIONS * factor, &mut steps, &|| true) else { continue };
            let mut next = Minimizer::new(next, self.fixed_entries(), self.goal(), attempt);
            steps += next.steps;
            // The remaining passes are slow, so only run them on a candidate that is already shorter.
            if next.generated_len() >= best.generated_len() {
                continue;
            }
            next.finish();
            if cost(&next) < cost(&best) {
                (best, failures, steps) = (next, 0, 0);
            }
        }
        (best.scenario, best.end)
    }
}

struct Minimizer {
    goal: Goal,
    fixed_entries: usize,
    rng: Pcg,
    steps: u64,
    scenario: Scenario,
    /// The simulated time at which the current counterexample (`scenario`) reaches the search's goal.
    end: Micros,
}

impl Minimizer {
    /// Starts minimizing `counterexample` with the fast pass, which removes chunks of script entries. The first
    /// `fixed_entries` entries are always kept, and `attempt` varies the random seed.
    fn new(counterexample: Scenario, fixed_entries: usize, goal: Goal, attempt: u64) -> Minimizer {
        let end = last_entry_time(&counterexample) + MAX_WAIT_FOR_GOAL;
        let rng = Pcg::new(counterexample.seed, 7 + attempt);
        let mut minimizer = Minimizer { goal, fixed_entries, rng, steps: 0, end, scenario: counterexample.clone() };
        minimizer.try_accept(counterexample);
        minimizer.remove_chunks();
        minimizer
    }

    /// Runs the slow passes, which remove nodes and single entries and simplify the timing.
    fn finish(&mut self) {
        // Compressing time first makes every later candidate cheaper to simulate.
        self.compress_time();
        while self.remove_node() || self.remove_entry() {}
        self.compress_time();
        self.round_times();
    }

    /// Makes `candidate` the current counterexample if it still reaches the goal. Returns whether it did.
    fn try_accept(&mut self, mut candidate: Scenario) -> bool {
        if self.steps > STEP_BUDGET {
            return false;
        }
        let Ok(mut run) = MonitoredRun::new(&candidate, self.goal) else { return false };
        let wait = self.end.saturating_sub(last_entry_time(&self.scenario)) + GRACE;
        run.run_until(last_entry_time(&candidate) + wait);
        self.steps += run.simulation.kernel().steps + 20;
        let Some(end) = run.reached_at else { return false };
        // Entries after the goal is reached are irrelevant.
        let generated = candidate.script.split_off(self.fixed_entries);
        candidate.script.extend(generated.into_iter().filter(|entry| entry_time(entry) <= end));
        (self.scenario, self.end) = (candidate, end);
        true
    }

    fn generated_len(&self) -> usize {
        self.scenario.script.len() - self.fixed_entries
    }

    /// Delta debugging: tries removing halves of the script, then quarters, and so on.
    fn remove_chunks(&mut self) {
        let mut size = self.generated_len() / 2;
        while size > 0 {
            let mut first = self.fixed_entries;
            while first < self.scenario.script.len() {
                let mut candidate = self.scenario.clone();
                let end = (first + size).min(candidate.script.len());
                candidate.script.drain(first..end);
                if !self.try_accept(candidate) {
                    first += size;
                }
            }
            size /= 2;
        }
    }

    /// Tries to remove one script entry while still reaching the goal, mutating the rest if needed. Returns true on
    /// success.
    fn remove_entry(&mut self) -> bool {
        // Long scripts are more fragile, so they get more mutations.
        let generated = self.generated_len().max(1);
        for mutation in 0..MAX_MUTATIONS * (1 + generated / LONG_SCRIPT) / generated {
            for index in (self.fixed_entries..self.scenario.script.len()).rev() {
                let mut candidate = self.scenario.clone();
                candidate.script.remove(index);
                if mutation > 0 {
                    self.mutate(&mut candidate);
                }
                if self.try_accept(candidate) {
                    return true;
                }
            }
        }
        false
    }

    fn remove_node(&mut self) -> bool {
        let is_plain = self.fixed_entries == 0 && self.scenario.initial.is_empty() && self.scenario.links.is_empty();
        let has_regions = !self.scenario.labels.regions.is_empty();
        if !is_plain || has_regions || self.scenario.button().is_some() || self.scenario.nodes <= MIN_NODES {
            return false;
        }
        for mutation in 0..MAX_MUTATIONS / 100 {
            for removed in (1..=self.scenario.nodes).rev() {
                let mut candidate = self.scenario.clone();
                candidate.nodes -= 1;
                candidate.labels.resize(candidate.nodes);
                let renumber = |entry: Entry| Some(Entry { action: without_node(&entry.action, removed)?, ..entry });
                candidate.script = candidate.script.into_iter().filter_map(renumber).collect();
                if mutation > 0 {
                    self.mutate(&mut candidate);
                }
                if self.try_accept(candidate) {
                    return true;
                }
            }
        }
        false
    }

    /// Tries random changes to the seed, timing and targets, and keeps those that reach the goal sooner.
    fn compress_time(&mut self) {
        for _ in 0..MAX_MUTATIONS / 6 {
            let mut candidate = self.scenario.clone();
            self.mutate(&mut candidate);
            let limit = self.end - self.end / 8;
            if last_entry_time(&candidate) < limit && time_to_goal(&candidate, self.goal, limit).is_some() {
                self.try_accept(candidate);
            }
        }
    }

    /// Randomly changes the seed, the gaps between entries and occasionally a target.
    fn mutate(&mut self, scenario: &mut Scenario) {
        if self.rng.bernoulli(600_000) {
            scenario.seed = self.rng.between(1, 999);
        }
        let (mut previous, mut now) = (0, 0);
        for entry in &mut scenario.script[self.fixed_entries..] {
            let gap = entry_time(entry) - previous;
            previous = entry_time(entry);
            now += match self.rng.between(0, 7) {
                0 => 0,
                1 => gap / 2,
                2 => gap * 2,
                3 => random_duration(MILLISECOND, 10, &mut self.rng),
                _ => gap,
            };
            entry.trigger = Trigger::At(now, now);
            if self.rng.bernoulli(80_000) {
                let node = self.rng.between(1, scenario.nodes.into()) as u8;
                let role = ROLE_TARGETS.get(self.rng.between(0, 2 * ROLE_TARGETS.len() as u64 - 1) as usize);
                entry.action =
                    entry.action.with_target(role.copied().unwrap_or(Target::Process(ProcessId::Node(node))));
            }
        }
    }

    /// Moves each entry to the time of the previous one, or else to the roundest time that still reaches the goal.
    fn round_times(&mut self) {
        for index in self.fixed_entries..self.scenario.script.len() {
            let previous = if index == self.fixed_entries { 0 } else { entry_time(&self.scenario.script[index - 1]) };
            let now = entry_time(&self.scenario.script[index]);
            let simultaneous = (previous > 0).then_some(previous);
            let rounded = ROUNDING_UNITS_MS.iter().flat_map(|unit| {
                let unit = unit * MILLISECOND;
                [now / unit * unit, now.div_ceil(unit) * unit]
            });
            let times: Vec<Micros> = simultaneous.into_iter().chain(rounded).filter(|&time| time >= previous).collect();
            for time in times {
                let mut candidate = self.scenario.clone();
                // Shift the later entries by the same amount.
                for entry in &mut candidate.script[index..] {
                    let shifted = entry_time(entry) - now + time;
                    entry.trigger = Trigger::At(shifted, shifted);
                }
                if time == now || self.try_accept(candidate) {
                    break;
                }
            }
        }
    }
}

/// The time at which a script entry added by the search runs, or 0 for an entry without a fixed time.
fn entry_time(entry: &Entry) -> Micros {
    if let Trigger::At(at, _) = entry.trigger { at } else { 0 }
}

pub(super) fn last_entry_time(scenario: &Scenario) -> Micros {
    scenario.script.iter().map(entry_time).max().unwrap_or(0)
}

/// Renumbers the nodes in `action` for a cluster without node `removed`, or returns `None` if it needs that node.
fn without_node(action: &Fault, removed: u8) -> Option<Fault> {
    let renumber = |target: &mut Target| match target {
        Target::Process(ProcessId::Node(node)) if *node == removed => false,
        Target::Process(ProcessId::Node(node)) => {
            *node -= u8::from(*node > removed);
            true
        }
        _ => true,
    };
    let mut action = action.clone();
    for field in action.describe().fields {
        let is_valid = match field.value {
            FieldRef::Target(target) | FieldRef::Successor(Some(target)) => renumber(target),
            FieldRef::Endpoints(from, to, _) => renumber(from) && renumber(to),
            FieldRef::Groups(groups) => {
                groups.iter_mut().for_each(|group| group.retain_mut(|target| renumber(target)));
                groups.iter().skip(1).any(|group| !group.is_empty())
            }
            FieldRef::Messages(
                MessageSelector::Matching { from, to, .. } | MessageSelector::All { from, to, .. },
                _,
            ) => [from, to].into_iter().flatten().all(renumber),
            FieldRef::Messages(MessageSelector::One(_), _) => false,
            FieldRef::Nodes(nodes) => {
                let remaining = nodes.nodes().map(ProcessId::number).filter(|&node| node != removed);
                *nodes = remaining.map(|node| ProcessId::Node(node - u8::from(node > removed))).collect();
                !nodes.is_empty()
            }
            _ => true,
        };
        if !is_valid {
            return None;
        }
    }
    Some(action)
}
