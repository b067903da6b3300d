//! Live progress on an exercise while the learner works on it.

use super::evaluator::{ClauseState, GoalEvaluator};
use super::grading::{Exercise, Grade};
use conclave_engine::playback::Recording;
use conclave_engine::sim::Micros;

/// What the learner is told about a run that is still being played.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub enum Outcome {
    #[default]
    InProgress,
    /// The run breaks the exercise's rules for this reason, whether or not it meets the goal.
    Rejected(String),
    /// The goal is met at the moment, but without further actions the run fails for this reason.
    WillFail(String),
    /// The goal is met, and the grader accepts the run.
    Solved,
}

#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Progress {
    /// Whether each clause of the exercise's goal is met so far, in the goal's order.
    pub states: Vec<ClauseState>,
    pub faults: u32,
    pub outcome: Outcome,
    /// The run's actions are exactly the exercise's own solution.
    pub is_reference_solution: bool,
}

/// Follows a learner's run during playback. It resumes from the previous call unless the run changes or is rewound.
#[derive(Default)]
pub struct ProgressTracker(Option<Attempt>);

struct Attempt {
    evaluator: GoalEvaluator,
    /// The grader's verdict on the whole run, computed when playback first meets the exercise's goal.
    grade: Option<Grade>,
}

impl ProgressTracker {
    /// Evaluates `run` up to `played_until`. Once the goal is met, the rest of the run is graded in advance, so that
    /// the learner doesn't have to watch the settling time.
    pub fn update(&mut self, exercise: &Exercise, run: &Recording, played_until: Micros) -> Progress {
        let is_current =
            |attempt: &Attempt| attempt.evaluator.recording() == run && attempt.evaluator.now() <= played_until;
        if !self.0.as_ref().is_some_and(is_current) {
            self.0 = GoalEvaluator::new(exercise, run).ok().map(|evaluator| Attempt { evaluator, grade: None });
        }
        let Some(Attempt { evaluator, grade }) = &mut self.0 else { return Progress::default() };
        evaluator.play_to(played_until);
        let mut states = evaluator.states();
        let has_seen_all_actions = run.actions.last().is_none_or(|action| action.at <= played_until);
        let is_goal_met = has_seen_all_actions && states.iter().all(|&state| state >= ClauseState::Holds);
        if is_goal_met {
            grade.get_or_insert_with(|| exercise.grade(run));
        }
        let (faults, rejection) = exercise.check_rules(run);
        let outcome = match (rejection, grade.as_ref().map(|grade| &grade.failure)) {
            (Some(reason), _) => Outcome::Rejected(reason),
            (None, Some(None)) => Outcome::Solved,
            (None, Some(Some(reason))) if is_goal_met => Outcome::WillFail(reason.clone()),
            (None, _) => Outcome::InProgress,
        };
        if outcome == Outcome::Solved {
            states.fill(ClauseState::Reached);
        }
        Progress { states, faults, outcome, is_reference_solution: exercise.is_reference_solution(run) }
    }
}
