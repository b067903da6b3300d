//! A teacher's new exercise.

use super::Work;
use conclave_learn::exercise::Exercise;
use serde::{Deserialize, Serialize};

#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct NewExercise {
    /// The run that solves the exercise, as a share link's payload.
    pub run: String,
    pub form: ExerciseForm,
}

impl Work for NewExercise {}

/// What the teacher has typed and chosen. The methods take the `draft` that `Exercise::from_run` made of the run.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub struct ExerciseForm {
    pub title: String,
    pub instructions: String,
    /// `None` until the teacher changes the default.
    pub goals: Option<Vec<String>>,
    pub limit: String,
}

impl ExerciseForm {
    /// The chosen goals among the `suggested` ones, which depend on the run.
    pub fn chosen_goals(&self, suggested: &[&'static str]) -> Vec<&'static str> {
        let Some(goals) = &self.goals else { return suggested.iter().take(1).copied().collect() };
        goals.iter().filter_map(|goal| suggested.iter().copied().find(|other| other == goal)).collect()
    }

    pub fn toggle_goal(&mut self, goal: &str, suggested: &[&'static str]) {
        let default = self.chosen_goals(suggested);
        let goals = self.goals.get_or_insert_with(|| default.into_iter().map(String::from).collect());
        match goals.iter().position(|other| other == goal) {
            Some(index) => drop(goals.remove(index)),
            None => goals.push(goal.into()),
        }
    }

    /// Whether the limit is empty, or one that the solution keeps to.
    pub fn has_valid_limit(&self, draft: &Exercise) -> bool {
        self.limit.trim().is_empty() || self.fault_limit(draft).is_some()
    }

    fn fault_limit(&self, draft: &Exercise) -> Option<u32> {
        self.limit.trim().parse().ok().filter(|&limit| limit >= draft.par.unwrap_or_default())
    }

    pub fn to_exercise(&self, draft: &Exercise, suggested: &[&'static str]) -> Exercise {
        let exercise = Exercise { title: self.title.clone(), about: self.instructions.clone(), ..draft.clone() };
        exercise.with_goals(&self.chosen_goals(suggested)).with_fault_limit(self.fault_limit(draft))
    }
}
