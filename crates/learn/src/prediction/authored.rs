//! Questions that a lesson words itself. Each choice makes claims about the run, and the run decides which is correct.

use super::error::PredictionError;
use super::fork::Fork;
use super::questions::choice;
use super::{HORIZON, Moment, Question};
use crate::caption::render_caption;
use crate::facts::{Claim, claims};
use crate::step_trigger::When;
use conclave_engine::playback::Recording;
use serde::Deserialize;

/// A question about the state of the run at a walkthrough's next step. Its texts are caption templates.
#[derive(Clone, PartialEq, Eq, Debug, Deserialize)]
pub struct AuthoredQuestion {
    prompt: String,
    choices: Vec<AuthoredChoice>,
    /// Shown with the verdict. Its placeholders take their values from the next step.
    explanation: String,
}

#[derive(Clone, PartialEq, Eq, Debug, Deserialize)]
struct AuthoredChoice {
    label: String,
    /// What would hold at the next step if this choice were correct.
    #[serde(deserialize_with = "claims")]
    claims: Vec<Claim>,
}

impl AuthoredQuestion {
    /// Asks the question at `moment`, and simulates until `next`, the next step's trigger, to find the answer. With a
    /// `seed`, the RNG is reseeded at `moment`.
    pub(crate) fn build(
        &self,
        recording: &Recording,
        moment: Moment,
        next: &When,
        seed: Option<u64>,
    ) -> Result<Question, PredictionError> {
        let mut fork = Fork::at(recording, moment)?;
        let fill = |fork: &Fork, template: &str| render_caption(template, fork.sim.as_ref(), &fork.words, &[]);
        let prompt = fill(&fork, &self.prompt)?;
        let labels = self.choices.iter().map(|choice| fill(&fork, &choice.label)).collect::<Result<Vec<_>, _>>()?;
        if let Some(seed) = seed {
            fork.sim.reseed(seed);
        }
        match next {
            When::At(at) => fork.run_until(at.saturating_sub(moment.at), |_| false),
            When::After(delay) => fork.run_until(*delay, |_| false),
            When::Once(claims) | When::Next(claims) => {
                fork.run_until(HORIZON, |sim| claims.iter().all(|claim| claim.holds(sim)))
            }
        };
        let holds = |choice: &AuthoredChoice| choice.claims.iter().all(|claim| claim.holds(fork.sim.as_ref()));
        let answers: Vec<usize> = (0..self.choices.len()).filter(|&index| holds(&self.choices[index])).collect();
        let [correct] = answers[..] else { return Err(PredictionError::NoSingleAnswer) };
        let explanation = fill(&fork, &self.explanation)?;
        let choices = labels.into_iter().map(|label| choice(label, String::new(), explanation.clone())).collect();
        Ok(fork.into_question(prompt, choices, correct, None))
    }
}
