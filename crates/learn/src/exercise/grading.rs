//! The `Exercise` type and the grading of submissions.

use super::allowance::{Allowance, allowance_name, is_fault};
use super::deadline::{Deadline, MAX_DURATION, SETTLE_TIME};
use super::evaluator::{ClauseState, GoalEvaluator};
use super::goal::{Criterion, Goal};
use super::linked_defaults::{with_fencing_of, with_transport_of};
use super::setup_diff::{SetupDiff, diff_setup};
use conclave_engine::playback::{Recording, UserAction};
use conclave_engine::scenarios::{Entry, Scenario, ScenarioError};
use conclave_engine::sim::faults::descriptions::ACTIONS;
use conclave_engine::sim::{Fault, FencingMode, Micros};
use conclave_text::messages::describe_scenario_error;
use conclave_text::messages::exercise_page::{action_name, not_allowed, over_limit};
use conclave_text::{Words, t};

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Exercise {
    pub title: String,
    /// The task description shown to the learner.
    pub about: String,
    /// Difficulty, from 1 to 3.
    pub level: u64,
    pub base: Scenario,
    /// The allowed actions and settings. `None` allows every fault but no setting changes.
    pub allow: Option<Vec<Allowance>>,
    pub goal: Goal,
    /// The number of faults that a good solution needs.
    pub par: Option<u32>,
    /// Minimum simulated duration of a graded run.
    pub until: Micros,
    pub hints: Vec<String>,
    pub solution: Option<Vec<UserAction>>,
}

/// The result of grading a submission.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Grade {
    pub faults: u32,
    /// Why the submission fails, or `None` if it passes.
    pub failure: Option<String>,
}

/// Why a run doesn't achieve an exercise's goal.
#[derive(Clone, PartialEq, Eq, Debug, thiserror::Error)]
pub enum EvaluationError {
    #[error("{}", describe_scenario_error(.0))]
    InvalidScenario(ScenarioError),
    #[error("{}", t!("grade-too-large"))]
    RunTooLong,
    #[error("{}", t!("grade-goal-not-met", goal = Criterion::describe_alternatives(.0)))]
    UnmetClause(Vec<Criterion>),
}

/// An action or a setting that a run uses more often than its exercise allows.
#[derive(PartialEq, Eq)]
struct Excess {
    name: String,
    uses: u32,
    /// `None` if the exercise doesn't list it.
    limit: Option<u32>,
}

impl Exercise {
    /// The exercise's starting scenario with this seed and no user actions.
    pub fn baseline_run(&self, seed: u64) -> Recording {
        Recording::new(Scenario { seed, ..self.base.clone() })
    }

    /// The run of the exercise's own solution, if it has one.
    pub fn solution_run(&self) -> Option<Recording> {
        Some(Recording { scenario: self.base.clone(), actions: self.solution.clone()? })
    }

    pub fn is_reference_solution(&self, run: &Recording) -> bool {
        self.solution.as_ref() == Some(&run.actions) && !run.actions.is_empty()
    }

    /// Whether students solve the exercise with the step list, which is the only control that can `hold` messages.
    pub fn is_step_by_step(&self) -> bool {
        self.is_listed(Fault::Hold(0).id())
    }

    /// Whether the run waits for the student. A scripted event would otherwise pass while they are reading the task.
    pub fn starts_paused(&self) -> bool {
        self.is_step_by_step() || !self.base.script.is_empty()
    }

    /// The simulated time at which a submission is graded. Script entries with `after` or `when` can extend the run.
    pub fn end_time(&self, submission: &Recording) -> Micros {
        Deadline::new(self.until, submission).time().min(MAX_DURATION + SETTLE_TIME)
    }

    /// Simulates a submission to its end and returns whether each clause of the goal is met, in the goal's order.
    ///
    /// # Errors
    /// The run cannot be simulated.
    pub fn met_clauses(&self, submission: &Recording) -> Result<Vec<bool>, EvaluationError> {
        let mut evaluator = GoalEvaluator::new(self, submission).map_err(EvaluationError::InvalidScenario)?;
        if !evaluator.play_to(Micros::MAX) {
            return Err(EvaluationError::RunTooLong);
        }
        Ok(evaluator.states().into_iter().map(|state| state >= ClauseState::Holds).collect())
    }

    /// Simulates a submission and checks the goal.
    ///
    /// # Errors
    /// A clause is not met, or the run cannot be simulated.
    pub fn evaluate(&self, submission: &Recording) -> Result<(), EvaluationError> {
        match self.met_clauses(submission)?.iter().position(|is_met| !is_met) {
            Some(unmet) => Err(EvaluationError::UnmetClause(self.goal.0[unmet].clone())),
            None => Ok(()),
        }
    }

    /// The run that is graded. Unless students may change fencing, it has the exercise's choice between `auto` and `on`.
    pub(crate) fn as_graded(&self, submission: &Recording) -> Recording {
        use FencingMode::{Auto, On};
        let mut scenario = with_transport_of(&self.base, submission.scenario.clone());
        if !self.is_listed("store.fencing") {
            for modes in [[Auto, On], [On, Auto]] {
                scenario = with_fencing_of(&self.base, &scenario, modes);
            }
        }
        Recording { scenario, actions: submission.actions.clone() }
    }

    /// Grades a submission by checking its setup, its actions and the goal.
    pub fn grade(&self, submission: &Recording) -> Grade {
        let submission = &self.as_graded(submission);
        let (faults, rejection) = self.check_rules(submission);
        let failure = rejection.or_else(|| match self.evaluate(submission) {
            Err(_) if faults == 0 && submission.actions.is_empty() => Some(t!("grade-unchanged").into()),
            Err(error) => Some(error.to_string()),
            Ok(()) => self.check_trivial_seed(submission.scenario.seed),
        });
        Grade { faults, failure }
    }

    /// Returns the submission's fault count and, if it breaks the exercise's rules, the reason.
    pub(crate) fn check_rules(&self, submission: &Recording) -> (u32, Option<String>) {
        match diff_setup(&self.base, &submission.scenario) {
            Ok(diff) => (count_faults(submission, &diff), self.find_forbidden(submission, &diff)),
            Err(error) => (count_faults(submission, &SetupDiff::default()), Some(error.to_string())),
        }
    }

    /// Describes the first action or setting change that is not allowed or exceeds its limit.
    fn find_forbidden(&self, submission: &Recording, diff: &SetupDiff) -> Option<String> {
        let Excess { name, uses, limit } = self.excesses(submission, diff).into_iter().next()?;
        let words = Words::for_algorithm(self.base.algorithm.id());
        Some(limit.map_or_else(|| not_allowed(&words, &name), |limit| over_limit(&words, &name, uses, limit)))
    }

    /// Why the student may not take the actions that turn the run `before` into `after`. `None` if they break no rule.
    pub fn refusal(&self, before: &Recording, after: &Recording) -> Option<String> {
        let added = after.actions.iter().skip(before.actions.len());
        if self.is_step_by_step() && added.filter(|action| matches!(action.fault, Fault::TimeoutNow(_))).count() > 1 {
            return Some(t!("exercise-refused-in-steps").into());
        }
        let diff = diff_setup(&self.base, &after.scenario).unwrap_or_default();
        let known = self.excesses(before, &diff);
        let excess = self.excesses(after, &diff).into_iter().find(|excess| !known.contains(excess))?;
        let action = action_name(&excess.name).unwrap_or(&excess.name);
        Some(match excess.limit.filter(|&limit| limit > 0) {
            Some(limit) => t!("exercise-refused-over-limit", action, limit),
            None => t!("exercise-refused", action),
        })
    }

    fn excesses(&self, submission: &Recording, diff: &SetupDiff) -> Vec<Excess> {
        let algorithm = self.base.algorithm;
        let actions = all_actions(submission, &diff.entries)
            .filter(|&action| is_fault(action) || self.is_listed(&allowance_name(action, algorithm)));
        let names: Vec<String> =
            actions.map(|action| self.counted_as(action)).chain(diff.settings.iter().cloned()).collect();
        names
            .iter()
            .filter_map(|name| {
                let entry = self.allow.as_ref().map(|allow| allow.iter().find(|allowance| allowance.name == *name));
                let uses = names.iter().filter(|other| *other == name).count() as u32;
                let limit = match entry {
                    // A setting may be changed only if `allow` lists it.
                    None if is_setting(name) => None,
                    Some(None) => None,
                    Some(Some(&Allowance { max: Some(max), .. })) if uses > max => Some(max),
                    _ => return None,
                };
                Some(Excess { name: name.clone(), uses, limit })
            })
            .collect()
    }

    /// The entry of `allow` that `action` uses. Isolating a node is a partition, unless it has an entry of its own.
    fn counted_as(&self, action: &Fault) -> String {
        let name = allowance_name(action, self.base.algorithm);
        let partition = Fault::Partition(Vec::new()).id();
        if matches!(action, Fault::Isolate(_)) && !self.is_listed(&name) && self.is_listed(partition) {
            return partition.into();
        }
        name
    }

    /// Whether students may inject this fault at least once, under its own name.
    pub fn allows(&self, fault: &Fault) -> bool {
        let name = allowance_name(fault, self.base.algorithm);
        let is_allowed = |allowance: &Allowance| allowance.name == name && allowance.max != Some(0);
        is_fault(fault) && self.allow.as_ref().is_none_or(|allow| allow.iter().any(is_allowed))
    }

    /// Whether students may undo faults as often as they like. An exercise can limit a repair by listing it in `allow`.
    pub fn allows_unlimited_repairs(&self) -> bool {
        let is_repair = |name: &str| {
            use Fault::{Heal, HealLink, Rejoin, Restart, Resume};
            let mut faults = ACTIONS.iter().map(|action| &action.fault);
            faults
                .any(|it| it.id() == name && matches!(it, Restart(_) | Resume(..) | HealLink { .. } | Rejoin(_) | Heal))
        };
        !self.allow.iter().flatten().any(|allowance| allowance.max.is_some() && is_repair(&allowance.name))
    }

    /// Whether students may change any setting.
    pub fn allows_settings(&self) -> bool {
        self.allow.iter().flatten().any(|allowance| is_setting(&allowance.name))
    }

    /// Whether students have a use for this action: it is an allowed fault, or a client request that the goal is about.
    pub fn calls_for(&self, action: &Fault) -> bool {
        let needs_request = |criterion: &Criterion| match criterion {
            Criterion::StaleRead => action.is_client_request(),
            Criterion::LostWrites(_) => action.is_write(),
            _ => false,
        };
        self.allows(action) || self.goal.0.iter().flatten().any(needs_request)
    }

    fn is_listed(&self, name: &str) -> bool {
        self.allow.iter().flatten().any(|allowance| allowance.name == name)
    }

    /// Returns a rejection message if `seed` meets the goal without any faults, unless the exercise's own seed does
    /// too.
    fn check_trivial_seed(&self, seed: u64) -> Option<String> {
        let passes_without_faults = |seed: u64| self.evaluate(&self.baseline_run(seed)).is_ok();
        (seed != self.base.seed && passes_without_faults(seed) && !passes_without_faults(self.base.seed))
            .then(|| t!("grade-trivial-seed", seed))
    }
}

/// Whether a name in an exercise's `allow` list refers to a setting rather than an action.
fn is_setting(name: &str) -> bool {
    !ACTIONS.iter().any(|action| action.fault.id() == name)
}

/// A submission's user actions, followed by the actions of the script entries that it adds.
fn all_actions<'a>(submission: &'a Recording, entries: &'a [Entry]) -> impl Iterator<Item = &'a Fault> {
    submission.actions.iter().map(|action| &action.fault).chain(entries.iter().map(|entry| &entry.action))
}

/// Counts the faults in a submission's user actions and added script entries. Each changed setting also counts as one.
fn count_faults(submission: &Recording, diff: &SetupDiff) -> u32 {
    (all_actions(submission, &diff.entries).filter(|action| is_fault(action)).count() + diff.settings.len()) as u32
}
