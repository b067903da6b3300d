//! Printable worksheets. Each prediction question is about a run of its own, so none reveals the outcome of another.

use crate::content::{ContentError, parse_content, qa_pairs};
use crate::facts::nodes_with_role;
use crate::figure::Figure;
use crate::lesson::Lesson;
use crate::practice::{Situation, regenerate};
use crate::prediction::Question;
use crate::split_links;
use conclave_engine::playback::player::Moment;
use conclave_engine::playback::{Recording, SeekTarget};
use conclave_engine::sim::ProcessId;
use conclave_engine::sim::cluster::term_and_role::Role;
use conclave_formats::link::ShareLink;
use conclave_formats::replay::{ReplayError, replay_until};
use conclave_render::export::Stylesheets;
use conclave_text::t;
use serde::Deserialize;

/// How many runs of a question to try before giving up on finding one that fits the rest of the sheet.
const MAX_ATTEMPTS: usize = 20;

/// The contents of `lessons/worksheets`: which questions each lesson's worksheet asks.
#[derive(Clone, PartialEq, Eq, Debug, Deserialize)]
pub struct WorksheetPlans {
    worksheets: Vec<Plan>,
    /// Question templates that only worksheets use. Worksheets can also use those of the practice questions.
    situations: Vec<Situation>,
}

#[derive(Clone, PartialEq, Eq, Debug, Deserialize)]
struct Plan {
    /// The ID of the lesson that this worksheet reviews. The worksheet is looked up by the same ID.
    id: String,
    /// IDs of prediction questions, such as `raft-crash/winner`.
    predictions: Vec<String>,
    /// The answer key's explanation for each of `predictions`, based only on what the sheet prints. `{answer}` stands
    /// for the correct choice.
    explanations: Vec<String>,
    /// The discussion questions to put on the worksheet, as indexes into those in the lesson's teacher notes. Lists
    /// only questions that make sense without the lesson's run.
    discussion: Vec<usize>,
    /// Additional questions for students to answer in writing, as (question, model answer).
    #[serde(default, deserialize_with = "qa_pairs")]
    questions: Vec<(String, String)>,
}

/// Parses `lessons/worksheets`, which lists the questions on each lesson's worksheet.
///
/// # Errors
/// The file is malformed.
pub fn parse_plans(text: &str) -> Result<WorksheetPlans, ContentError> {
    parse_content(text)
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Worksheet {
    pub predictions: Vec<PredictionTask>,
    /// Questions to answer in writing, each with a model answer. Both are plain text.
    pub open_questions: Vec<(String, String)>,
}

/// A multiple-choice question and everything that is printed with it.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct PredictionTask {
    pub recording: Recording,
    pub intro: String,
    pub figure: Figure,
    pub question: Question,
    /// The fact that decides the question, for the answer key.
    pub explanation: String,
    /// Opens the run at the moment of the question, so that a class can watch the answer.
    pub link: ShareLink,
    /// The winner of the latest election in the picture, or its only candidate.
    elected: Option<ProcessId>,
}

impl PredictionTask {
    /// Whether the node shown as elected in this question's picture happens to be the answer to the question `other`,
    /// which would look like a hint.
    fn seems_to_answer(&self, other: &PredictionTask) -> bool {
        self.elected.is_some_and(|node| node.to_string() == other.question.answer().label)
    }
}

#[derive(Clone, PartialEq, Eq, Debug, thiserror::Error)]
pub enum WorksheetError {
    #[error("{}", t!("worksheet-missing"))]
    NoPlan,
    #[error("{}", t!("worksheet-question-failed", id))]
    NoQuestion { id: String },
    #[error(transparent)]
    Replay(#[from] ReplayError),
}

impl WorksheetPlans {
    /// Builds the worksheet for the lesson with this ID. The result is the same every time.
    ///
    /// # Errors
    /// The lesson has no worksheet, or one of its questions can't be generated.
    pub fn build(
        &self,
        id: &str,
        lesson: &Lesson,
        practice: &[Situation],
        sheets: Stylesheets<'_>,
    ) -> Result<Worksheet, WorksheetError> {
        let plan = self.worksheets.iter().find(|plan| plan.id == id).ok_or(WorksheetError::NoPlan)?;
        let situations = [&self.situations, practice].concat();
        // Lessons that share a question get different runs of it.
        let base = id.bytes().fold(0_u64, |hash, byte| hash.wrapping_mul(31).wrapping_add(byte.into()));
        let mut predictions: Vec<PredictionTask> = Vec::new();
        let mut numbers = (0..).map(|offset| base.wrapping_add(offset));
        for (index, id) in plan.predictions.iter().enumerate() {
            let why = plan.explanations.get(index).ok_or_else(|| WorksheetError::NoQuestion { id: id.clone() })?;
            let mut attempts = numbers.by_ref().take(MAX_ATTEMPTS).map(|n| task(&situations, id, why, n, sheets));
            let is_independent = |new: &PredictionTask| {
                predictions.iter().all(|other| !new.seems_to_answer(other) && !other.seems_to_answer(new))
            };
            let found = attempts.find(|attempt| attempt.as_ref().map_or(true, is_independent));
            predictions.push(found.ok_or_else(|| WorksheetError::NoQuestion { id: id.clone() })??);
        }
        let from_notes = plan.discussion.iter().filter_map(|&index| lesson.teacher.questions.get(index));
        let open_questions = from_notes.chain(&plan.questions).map(|(q, a)| (plain_text(q), plain_text(a)));
        Ok(Worksheet { predictions, open_questions: open_questions.collect() })
    }
}

fn task(
    situations: &[Situation],
    id: &str,
    explanation: &str,
    n: u64,
    sheets: Stylesheets<'_>,
) -> Result<PredictionTask, WorksheetError> {
    let generated = regenerate(situations, id, n).ok_or_else(|| WorksheetError::NoQuestion { id: id.into() })?;
    let moment = Moment { at: generated.moment.at, steps: generated.done };
    let player = replay_until(&generated.recording, SeekTarget::Moment(moment))?;
    let omitted: &[&str] = match id.split(['/', ' ']).nth(1) {
        Some("winner" | "first" | "how_long") => &["vote", "commit"],
        Some("votes") => &["commit", "timeout"],
        Some("read") => &["vote", "timeout"],
        Some("store") => &["vote", "log", "commit", "timeout"],
        _ => &["vote", "commit", "timeout"],
    };
    let mut question = generated.question;
    let facts = std::mem::take(&mut question.facts);
    let figure = Figure::new(&generated.recording, player.sim(), sheets, omitted, facts);
    // The table already describes each node.
    for choice in &mut question.choices {
        if figure.table.rows.iter().any(|row| row[0] == choice.label) {
            choice.detail.clear();
        }
    }
    for choice in &mut question.choices {
        choice.detail = keep_units_together(&choice.detail);
    }
    let explanation = explanation.replace("{answer}", &question.answer().label);
    let link = ShareLink::from_player(&player, None);
    let elected = match nodes_with_role(player.sim(), Role::Candidate).collect::<Vec<_>>()[..] {
        [candidate] => Some(candidate),
        _ => player.sim().facts().last_elected(),
    };
    Ok(PredictionTask {
        recording: generated.recording,
        intro: generated.intro,
        figure,
        question,
        explanation,
        link,
        elected,
    })
}

/// Joins each number to the word after it with a no-break space, so that "120 s" stays on one line.
fn keep_units_together(text: &str) -> String {
    ('0'..='9').fold(text.to_owned(), |text, digit| text.replace(&format!("{digit} "), &format!("{digit}\u{a0}")))
}

/// Replaces each Markdown link with its label.
fn plain_text(text: &str) -> String {
    split_links(text).into_iter().map(|(label, _)| label).collect()
}
