//! Creates an exercise from a run. The run's faults become the solution.

use super::allowance::{Allowance, allowance_name, is_fault};
use super::deadline::{MAX_DURATION, SETTLE_TIME};
use super::goal::{Criterion, Goal};
use super::grading::Exercise;
use conclave_engine::playback::player::Player;
use conclave_engine::playback::{Recording, UserAction, last_action_time};
use conclave_engine::sim::{Fault, Initiator, Micros, SECOND};

/// Extra time to simulate after the last timed action, so that script entries waiting on a condition can fire.
const SCRIPT_GRACE_PERIOD: Micros = 30 * SECOND;

/// How long a run continues after its last action if the cluster needs longer than `SETTLE_TIME` to replace its leader,
/// as it does with a long lease. This leaves time for students who act later than the author.
const SLOW_FAILOVER_TIME: Micros = 120 * SECOND;

/// Returns an equivalent run in which the faults from the scenario's script are user actions instead, so that they can
/// serve as an exercise's solution.
fn script_faults_to_user_actions(run: &Recording) -> Recording {
    let mut run = run.clone();
    let Ok(mut player) = Player::new(run.clone()) else { return run };
    player.seek(last_action_time(&run) + SCRIPT_GRACE_PERIOD);
    let history = player.sim().history();
    let scripted =
        history.actions.iter().filter(|action| action.initiator == Initiator::Script && is_fault(&action.fault));
    // Act one microsecond later, so that the event the script entry waited for has already happened.
    let actions = scripted.map(|action| UserAction { at: action.at + 1, after_steps: 0, fault: action.fault.clone() });
    run.actions.extend(actions);
    run.actions.sort_by_key(|action| action.at);
    run.scenario.script.retain(|entry| !is_fault(&entry.action));
    run
}

/// The actions that the step list needs, if the user made `run` step by step.
fn step_actions(run: &Recording) -> Vec<&'static str> {
    if run.step_sequences().next().is_none() {
        return Vec::new();
    }
    let mut names = vec!["deliver", "hold", "flush"];
    if run.actions.iter().any(|action| matches!(action.fault, Fault::TimeoutNow(_) | Fault::Expire(_))) {
        names.extend(["timeout_now", "expire"]);
    }
    names
}

impl Exercise {
    /// Creates an exercise with no goal whose solution is the run's user actions. If the user injected no faults, the
    /// script's faults are used.
    pub fn from_run(run: &Recording) -> Exercise {
        let has_user_faults = run.actions.iter().any(|action| is_fault(&action.fault));
        let run = &if has_user_faults { run.clone() } else { script_faults_to_user_actions(run) };
        let mut base = run.scenario.clone();
        // Captions would give the solution away.
        base.clear_figure();
        let faults = run.actions.iter().map(|action| &action.fault).filter(|action| is_fault(action));
        let mut allow: Vec<Allowance> = Vec::new();
        let used = faults.clone().map(|action| allowance_name(action, base.algorithm));
        for name in used.chain(step_actions(run).into_iter().map(String::from)) {
            if !allow.iter().any(|allowance| allowance.name == name) {
                allow.push(Allowance { name, max: None });
            }
        }
        let par = faults.count() as u32;
        let end_after = |time: Micros| ((last_action_time(run) + time).div_ceil(SECOND) * SECOND).min(MAX_DURATION);
        let mut exercise = Exercise {
            title: base.title.clone(),
            about: String::new(),
            level: 1,
            allow: Some(allow),
            goal: Goal::default(),
            par: Some(par),
            until: end_after(SETTLE_TIME),
            hints: Vec::new(),
            solution: Some(run.actions.clone()),
            base,
        };
        if exercise.recovers_only_by(end_after(SLOW_FAILOVER_TIME)) {
            exercise.until = end_after(SLOW_FAILOVER_TIME);
        }
        exercise
    }

    /// Replaces the goal with `goals`, given in exercise file syntax. Invalid goals are ignored.
    #[must_use]
    pub fn with_goals(mut self, goals: &[&str]) -> Exercise {
        self.goal = Goal(goals.iter().filter_map(|goal| Goal::parse(goal).ok()).flatten().collect());
        self
    }

    /// Adds the goal of using at most `limit` faults, if there is a limit.
    #[must_use]
    pub fn with_fault_limit(mut self, limit: Option<u32>) -> Exercise {
        self.goal.0.extend(limit.map(|limit| vec![Criterion::AtMostFaults(limit.into())]));
        self
    }

    /// Whether the solution's cluster is without a leader when the run ends, but has one at `later`.
    fn recovers_only_by(&self, later: Micros) -> bool {
        let Some(solution) = self.solution_run() else { return false };
        let ends_with_leader = |until: Micros| {
            Exercise { until, ..self.clone() }.with_goals(&["followed at the end"]).evaluate(&solution).is_ok()
        };
        !ends_with_leader(self.until) && ends_with_leader(later)
    }
}
