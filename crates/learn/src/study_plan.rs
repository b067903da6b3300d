//! Timed study plans for an upcoming interview. Each step is an interview question, a mock interview or the cheat sheet.

use crate::TrainerProgress;
use conclave_formats::url::LearnPage;
use serde::Deserialize;

#[derive(Clone, PartialEq, Eq, Debug, Deserialize)]
pub struct StudyPlan {
    pub id: String,
    pub title: String,
    pub about: String,
    pub steps: Vec<PlanStep>,
}

/// What the candidate does in one step of a study plan.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Activity {
    /// Read the model answer to an interview question.
    Read,
    /// Answer an interview question out loud, then read the model answer.
    Answer,
    Mock,
    CheatSheet,
}

#[derive(Clone, PartialEq, Eq, Debug, Deserialize)]
pub struct PlanStep {
    /// The id of the interview question or mock interview. The cheat sheet's is `sheet`.
    pub id: String,
    pub activity: Activity,
    pub minutes: u64,
    /// What the candidate should be able to do after this step.
    pub goal: String,
}

/// The id under which `TrainerProgress` stores an interview question.
pub fn card_key(card_id: &str) -> String {
    format!("interview/{card_id}")
}

/// The id under which `TrainerProgress` stores whether an interview question was answered out loud, not just read.
fn answer_key(card_id: &str) -> String {
    format!("answered/{card_id}")
}

/// Records that the candidate has read an interview question's model answer and, if `has_answered`, answered the
/// question first. `now` is the wall-clock time in seconds.
pub fn finish_card(progress: &mut TrainerProgress, card_id: &str, has_answered: bool, now: u64) {
    progress.record_finished(&card_key(card_id), now);
    if has_answered {
        progress.record_finished(&answer_key(card_id), now);
    }
}

/// The id under which `TrainerProgress` stores whether a mock interview was ever finished.
pub(crate) fn mock_key(mock_id: &str) -> String {
    format!("mock/{mock_id}")
}

impl PlanStep {
    /// The id under which `TrainerProgress` stores this step. Plans share progress on the steps they have in common.
    pub fn key(&self) -> String {
        match self.activity {
            Activity::Read => card_key(&self.id),
            Activity::Answer => answer_key(&self.id),
            Activity::Mock => mock_key(&self.id),
            Activity::CheatSheet => self.id.clone(),
        }
    }

    /// Records that the candidate has moved on to the next step. This finishes any step but a mock interview, which
    /// counts only after its last part. `now` is the wall-clock time in seconds.
    pub fn leave(&self, progress: &mut TrainerProgress, now: u64) {
        match self.activity {
            Activity::Read | Activity::Answer => {
                finish_card(progress, &self.id, self.activity == Activity::Answer, now)
            }
            Activity::CheatSheet => progress.record_finished(&self.key(), now),
            Activity::Mock => {}
        }
    }

    pub fn is_finished(&self, progress: &TrainerProgress) -> bool {
        progress.is_finished(&self.key())
    }

    /// A link that opens this step's page as part of the plan `plan_id`.
    pub fn url(&self, plan_id: &str) -> String {
        let id = &self.id;
        match self.activity {
            Activity::Read => format!("#/learn/interview/{id}?ask=0&plan={plan_id}"),
            Activity::Answer => format!("#/learn/interview/{id}?plan={plan_id}"),
            Activity::Mock => format!("#/learn/interview/mock/{id}?plan={plan_id}"),
            Activity::CheatSheet => format!("#/learn/sheet?plan={plan_id}"),
        }
    }

    fn opens(&self, page: &LearnPage) -> bool {
        match (self.activity, page) {
            (Activity::Read | Activity::Answer, LearnPage::Question(id))
            | (Activity::Mock, LearnPage::MockInterview(id)) => *id == self.id,
            (Activity::CheatSheet, LearnPage::CheatSheet) => true,
            _ => false,
        }
    }
}

impl StudyPlan {
    /// A link to the list of this plan's steps.
    pub fn url(&self) -> String {
        format!("#/learn/interview/plan/{}", self.id)
    }

    /// The index of the step that `page` shows, if the page belongs to this plan.
    pub fn position(&self, page: &LearnPage) -> Option<usize> {
        self.steps.iter().position(|step| step.opens(page))
    }

    /// The first unfinished step, or `None` if the plan is complete.
    pub fn current(&self, progress: &TrainerProgress) -> Option<&PlanStep> {
        self.steps.iter().find(|step| !step.is_finished(progress))
    }

    /// Marks all steps as unfinished and restarts the plan's designs, but keeps ratings and reviews. Returns what it
    /// removed.
    pub fn start_over(&self, progress: &mut TrainerProgress) -> TrainerProgress {
        let mut removed = TrainerProgress::default();
        for step in &self.steps {
            removed.merge(progress.reopen(&step.key()));
            if step.activity == Activity::Mock {
                removed.merge(progress.remove_mock_attempt(&step.id));
            }
        }
        removed
    }

    pub fn finished_count(&self, progress: &TrainerProgress) -> usize {
        self.steps.iter().filter(|step| step.is_finished(progress)).count()
    }

    pub fn minutes_left(&self, progress: &TrainerProgress) -> u64 {
        self.steps.iter().filter(|step| !step.is_finished(progress)).map(|step| step.minutes).sum()
    }
}
