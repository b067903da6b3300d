//! Suggests goals for an exercise that was created from a run, and decides which of them is the default.

use super::allowance::is_fault;
use super::grading::Exercise;
use conclave_engine::playback::player::Player;
use conclave_engine::playback::{Recording, UserAction};
use conclave_engine::sim::{Fault, MILLISECOND, Micros, Target};

#[derive(Clone, Copy, PartialEq, Eq)]
enum Kind {
    /// Something that the faults cause.
    Effect,
    /// An effect that any election can have by chance.
    Chance,
    /// The cluster survives the faults, which it also does if they are harmless.
    Survival,
}

const SPLIT_VOTE: &str = "split vote";

/// The goals to choose from, most interesting first.
const CANDIDATES: [(&str, Kind); 21] = [
    ("lost write", Kind::Effect),
    ("stale read", Kind::Effect),
    ("store.corrupted >= 1", Kind::Effect),
    ("two leaders", Kind::Effect),
    (SPLIT_VOTE, Kind::Chance),
    ("violation", Kind::Effect),
    ("unnecessary leader change", Kind::Effect),
    ("leaderless at the end", Kind::Effect),
    ("unavailable at the end", Kind::Effect),
    ("3 failovers", Kind::Effect),
    ("2 failovers", Kind::Effect),
    ("1 failover", Kind::Effect),
    ("3 leader changes", Kind::Chance),
    ("2 leader changes", Kind::Chance),
    ("1 leader change", Kind::Effect),
    ("unavailable for 1s", Kind::Effect),
    ("failover under 5s", Kind::Effect),
    ("unavailable", Kind::Effect),
    ("available through 3 faults", Kind::Survival),
    ("available through 2 faults", Kind::Survival),
    ("available through 1 fault", Kind::Survival),
];

/// The solution is replayed with these delays, to tell an effect that the author caused from one that was luck.
const DELAYS: [Micros; 2] = [370 * MILLISECOND, 910 * MILLISECOND];
/// How many followers each kind of fault is tried on.
const MAX_FOLLOWERS: usize = 4;

impl Exercise {
    /// The goals that the solution meets and a run without user actions doesn't. The first one is the best default.
    ///
    /// A goal moves down the list if a fault on any one follower meets it too, or if the solution met it by chance.
    pub fn suggested_goals(&self) -> Vec<&'static str> {
        let Some(solution) = self.solution_run() else { return Vec::new() };
        let exercise = self.clone().with_goals(&CANDIDATES.map(|(goal, _)| goal));
        let met_by = |run: &Recording| exercise.met_clauses(run).unwrap_or_else(|_| vec![false; CANDIDATES.len()]);
        let (by_solution, by_baseline) = (met_by(&solution), met_by(&self.baseline_run(self.base.seed)));
        let by_delayed = DELAYS.map(|delay| met_by(&delayed(&solution, delay)));
        let by_irrelevant: Vec<Vec<bool>> = irrelevant_runs(&solution).iter().map(met_by).collect();
        let mut goals: Vec<usize> =
            (0..CANDIDATES.len()).filter(|&goal| by_solution[goal] && !by_baseline[goal]).collect();
        // Several candidates at once are normal in an algorithm without votes, such as Bully.
        goals.retain(|&goal| CANDIDATES[goal].0 != SPLIT_VOTE || self.base.algorithm.requires_majority());
        goals.sort_by_key(|&goal| {
            let kind = CANDIDATES[goal].1;
            let is_luck = kind == Kind::Chance && by_delayed.iter().any(|met| !met[goal]);
            let is_easy = kind != Kind::Survival && by_irrelevant.iter().any(|met| met[goal]);
            (kind == Kind::Survival, is_luck, is_easy)
        });
        goals.into_iter().map(|goal| CANDIDATES[goal].0).collect()
    }
}

fn delayed(run: &Recording, delay: Micros) -> Recording {
    let delay = |action: &UserAction| UserAction { at: action.at + delay, ..action.clone() };
    Recording { scenario: run.scenario.clone(), actions: run.actions.iter().map(delay).collect() }
}

/// Runs that miss the point of `solution`. One has only its client requests and repairs. Each of the others has one of
/// its faults, aimed at a follower.
fn irrelevant_runs(solution: &Recording) -> Vec<Recording> {
    let (faults, others): (Vec<UserAction>, Vec<UserAction>) =
        solution.actions.iter().cloned().partition(|action| is_fault(&action.fault));
    let Some(first) = faults.first() else { return Vec::new() };
    let run = |actions: Vec<UserAction>| Recording { scenario: solution.scenario.clone(), actions };
    let followers = followers_at(run(Vec::new()), first.at);
    let mut kinds: Vec<&Fault> = faults.iter().map(|action| &action.fault).collect();
    kinds.sort_by_key(|fault| fault.id());
    kinds.dedup_by_key(|fault| fault.id());
    let mut runs = vec![run(others)];
    for fault in kinds {
        let aimed = followers.iter().filter_map(|&follower| aim_at(fault, follower));
        runs.extend(aimed.map(|fault| run(vec![UserAction { at: first.at, after_steps: 0, fault }])));
    }
    runs
}

fn followers_at(run: Recording, at: Micros) -> Vec<Target> {
    let Ok(mut player) = Player::new(run) else { return Vec::new() };
    player.seek(at);
    let followers = player.sim().nodes_where(|node| node.is_up() && !node.is_leader());
    followers.nodes().take(MAX_FOLLOWERS).map(Target::Process).collect()
}

/// The same kind of fault with `follower` as its only victim, if there is such a fault.
fn aim_at(fault: &Fault, follower: Target) -> Option<Fault> {
    Some(match *fault {
        Fault::Crash(_) => Fault::Crash(follower),
        Fault::PowerOff(_) => Fault::PowerOff(follower),
        Fault::Wipe(_) => Fault::Wipe(follower),
        Fault::Pause(_) => Fault::Pause(follower),
        Fault::Isolate(_) | Fault::Partition(_) => Fault::Isolate(follower),
        Fault::CutLink { both, .. } => Fault::CutLink { from: follower, to: Target::Leader, both },
        Fault::Drift(_, drift) => Fault::Drift(follower, drift),
        Fault::SlowDisk(_, disk) => Fault::SlowDisk(follower, disk),
        _ => return None,
    })
}
