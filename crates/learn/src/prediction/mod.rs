//! Multiple-choice questions that ask the learner to predict what a run does next. The correct answer is found by
//! forking the run and simulating ahead.

mod authored;
mod error;
mod fork;
mod givens;
mod node_choices;
mod node_table;
mod predictability;
mod questions;
mod read_question;
mod timeouts;

pub use authored::AuthoredQuestion;
pub(crate) use error::PredictionError;
pub(crate) use fork::Fork;
pub(crate) use givens::{run_facts, unlisted_nodes};
pub use node_table::NodeTable;
pub(crate) use timeouts::is_timeout_race;

use conclave_engine::playback::Recording;
use conclave_engine::sim::{EventId, MINUTE, Micros};
use conclave_text::{Names, RuleText};

/// Default limit on how far ahead to simulate to find the answer to a prediction question.
pub(crate) const HORIZON: Micros = 2 * MINUTE;
pub(crate) const MAX_CHOICES: usize = 4;

/// A position in a run: the simulated time and the number of events so far.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Moment {
    pub at: Micros,
    pub events: u64,
}

/// One option of a multiple-choice question.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Choice {
    pub label: String,
    /// Secondary text shown under the label, such as a node's current state.
    pub detail: String,
    /// Explanation shown after the learner answers.
    pub feedback: String,
}

/// A prediction question with its answer and explanation.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Question {
    pub prompt: String,
    /// What the learner needs to know besides the picture of the cluster, one sentence each. Empty for a question in a
    /// lesson, whose caption has that job.
    pub facts: Vec<String>,
    pub choices: Vec<Choice>,
    /// Index of the correct answer in `choices`.
    pub correct: usize,
    /// First event of the simulation step that decided the outcome, if there is one.
    pub deciding_step: Option<EventId>,
    /// A one-line description of the simulation event that decided the question's outcome.
    pub event_text: String,
    /// The protocol rule that decided the outcome.
    pub rule: Option<RuleText>,
    /// The causal chain behind the outcome, newest first, as events and their descriptions.
    pub causes: Vec<(Option<EventId>, String)>,
    /// The simulated time at which the outcome is known.
    pub resolved_at: Micros,
}

impl Question {
    /// The correct choice.
    pub fn answer(&self) -> &Choice {
        &self.choices[self.correct]
    }

    /// The question with the run's own names in place of N1, S1 and so on.
    pub fn with_names(mut self, names: &Names) -> Question {
        let choices =
            self.choices.iter_mut().flat_map(|choice| [&mut choice.label, &mut choice.detail, &mut choice.feedback]);
        let causes = self.causes.iter_mut().map(|(_, text)| text);
        for text in
            [&mut self.prompt, &mut self.event_text].into_iter().chain(&mut self.facts).chain(choices).chain(causes)
        {
            *text = names.apply(std::mem::take(text));
        }
        self
    }
}

/// Builds a question with the facts needed to answer it. Returns `None` if the kind does not apply at this moment, or
/// if a learner could only guess the answer.
pub fn build_fair_question(recording: &Recording, moment: Moment, kind: &str) -> Option<Question> {
    let question = build_question(recording, moment, kind).ok()?;
    let before = Fork::at(recording, moment).ok()?.sim;
    let mut after = Fork::at(recording, moment).ok()?;
    after.run_until(question.resolved_at - moment.at, |_| false);
    let is_fair = predictability::has_clear_answer(before.as_ref(), &after, kind, &question)
        && !predictability::depends_on_randomness(recording, moment, kind, &question);
    is_fair.then(|| Question { facts: givens::question_facts(before.as_ref(), &after, kind), ..question })
}

/// Builds a question about what happens after `moment`. `kind` is one of `KINDS`, and `leaders` also accepts a
/// duration, as in `leaders 1s`.
///
/// # Errors
/// The kind is unknown or does not apply at this moment.
pub fn build_question(recording: &Recording, moment: Moment, kind: &str) -> Result<Question, PredictionError> {
    question_for(Fork::at(recording, moment)?, kind)
}

/// Builds a question about what happens after `moment` with the RNG reseeded there, to test whether the answer is
/// predictable.
///
/// # Errors
/// The kind is unknown or does not apply at this moment.
pub fn build_question_reseeded(
    recording: &Recording,
    moment: Moment,
    kind: &str,
    seed: u64,
) -> Result<Question, PredictionError> {
    let mut fork = Fork::at(recording, moment)?;
    fork.sim.reseed(seed);
    question_for(fork, kind)
}

fn question_for(fork: Fork, kind: &str) -> Result<Question, PredictionError> {
    let (kind, argument) = kind.split_once(' ').unwrap_or((kind, ""));
    let question = match kind {
        "winner" => questions::winner(fork),
        "first" => questions::first(fork),
        "write" => questions::write(fork),
        "read" => read_question::read(fork),
        "votes" => questions::votes(fork),
        "next" => questions::next(fork),
        "leaders" => questions::leaders(fork, argument),
        "store" => questions::store(fork),
        "how_long" => questions::how_long(fork),
        _ => Err(PredictionError::UnknownKind { kind: kind.into() }),
    }?;
    let is_valid = (2..=MAX_CHOICES).contains(&question.choices.len()) && question.correct < question.choices.len();
    if is_valid { Ok(question) } else { Err(PredictionError::TooFewChoices) }
}

/// The question kinds that `build_question` accepts.
pub const KINDS: &[&str] = &["winner", "first", "write", "read", "votes", "next", "leaders", "store", "how_long"];
