//! Live progress on an exercise while the learner works on it.

use super::evaluator::{ClauseState, GoalEvaluator};
use super::grading::Exercise;
use conclave_engine::playback::Recording;
use conclave_engine::sim::Micros;

#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Progress {
    /// Whether each clause of the exercise's goal is met so far, in the goal's order.
    pub states: Vec<ClauseState>,
    pub faults: u32,
    /// Why the student's run would be rejected even if it met the exercise's goal, or `None` if it is allowed.
    pub rejection: Option<String>,
    pub solved: bool,
    /// The simulated time at which the run is graded. Goal clauses that are met provisionally become final then.
    pub end: Micros,
    /// The run's actions are exactly the exercise's own solution.
    pub is_reference_solution: bool,
}

impl Exercise {
    /// Evaluates `run` up to `played_until`. `evaluator` is a cache that lets the next call resume from this point,
    /// unless the run changes or is rewound.
    pub fn progress(&self, evaluator: &mut Option<GoalEvaluator>, run: Recording, played_until: Micros) -> Progress {
        let end = self.end_time(&run);
        let until = played_until.min(end);
        if evaluator.as_ref().is_none_or(|evaluator| *evaluator.recording() != run || evaluator.now() > until) {
            *evaluator = GoalEvaluator::new(&self.goal, run.clone()).ok();
        }
        let Some(evaluator) = evaluator else { return Progress::default() };
        evaluator.play_to(until);
        let states = evaluator.states();
        let (faults, rejection) = self.check_rules(&run);
        let solved = rejection.is_none() && self.is_achieved(&states, evaluator.now(), &run);
        let is_reference_solution = self.solution.as_ref() == Some(&run.actions) && !run.actions.is_empty();
        Progress { states, faults, rejection, solved, end, is_reference_solution }
    }
}
