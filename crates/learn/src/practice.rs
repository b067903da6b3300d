//! Generates practice questions by running template situations with new seeds.

use crate::content::{ContentError, parse_list};
use crate::course::GUIDE_KEY;
use crate::facts::{Claim, Fact, claims};
use crate::lesson::walkthrough::{self, Step};
use crate::prediction::{Fork, Moment, Question, unlisted_nodes};
use crate::step_trigger::When;
use crate::{TrainerProgress, prediction};
use conclave_engine::playback::Recording;
use conclave_engine::sim::Pcg;
use conclave_formats::document::deserialize_recording;
use conclave_render::picture::BoardTopic;
use conclave_text::t;
use serde::Deserialize;
use std::collections::BTreeMap;

/// Maximum number of seeds to try when looking for a run in which a practice question can be asked.
const MAX_ATTEMPTS: u64 = 300;
/// The kind of question that asks how long an election takes.
const DURATION_KIND: &str = "how_long";

/// A question template: a scenario to run with a new seed, the condition to stop at, and the question kinds to ask.
#[derive(Clone, PartialEq, Eq, Debug, Deserialize)]
pub struct Situation {
    pub id: String,
    #[serde(skip)]
    pub algorithm: String,
    /// Difficulty, from 1 to 3.
    pub level: u64,
    /// The progress keys of the pages that teach the answer, such as `lesson/bully`. Any one of them is enough.
    #[serde(default)]
    pub taught_in: Vec<String>,
    /// Caption template that describes the events leading up to the question.
    #[serde(rename = "story")]
    pub intro: String,
    #[serde(rename = "run", deserialize_with = "deserialize_recording")]
    pub recording: Recording,
    #[serde(rename = "once", deserialize_with = "claims")]
    stop_when: Vec<Claim>,
    /// Assertions that restate what the question's intro says about the run. Seeds for which one is false are skipped.
    #[serde(default, deserialize_with = "claims")]
    claims: Vec<Claim>,
    #[serde(default)]
    pub kinds: Vec<String>,
    /// For each of `kinds`, why the correct answer is correct. It must hold for every seed.
    #[serde(default)]
    pub reasons: BTreeMap<String, String>,
}

impl Situation {
    /// Whether this question template passes a filter. An empty `algorithm` or a `level` of 0 matches everything.
    pub fn matches(&self, algorithm: &str, level: u64) -> bool {
        (algorithm.is_empty() || self.algorithm == algorithm) && (level == 0 || self.level == level)
    }

    /// The id of each question that this template can produce, such as `bully-crash/winner`.
    pub fn question_ids(&self) -> impl Iterator<Item = String> {
        self.kinds.iter().map(|kind| format!("{}/{kind}", self.id))
    }
}

/// Parses the templates for practice questions from the `practice` file.
///
/// # Errors
/// The file is malformed.
pub fn parse_situations(text: &str) -> Result<Vec<Situation>, ContentError> {
    let mut situations: Vec<Situation> = parse_list(text, "situations")?;
    for situation in &mut situations {
        situation.algorithm = situation.recording.scenario.algorithm.id().to_owned();
    }
    Ok(situations)
}

/// The default practice: questions about what happens, whose answers the learner has been taught. If there are none,
/// the learner gets the guide's.
pub fn studied(situations: &[Situation], progress: &TrainerProgress) -> Vec<Situation> {
    let mut situations = situations.to_vec();
    for situation in &mut situations {
        situation.kinds.retain(|kind| kind != DURATION_KIND);
    }
    situations.retain(|situation| !situation.kinds.is_empty());
    let taught_in = |is_read: &dyn Fn(&str) -> bool| -> Vec<Situation> {
        situations.iter().filter(|situation| situation.taught_in.iter().any(|key| is_read(key))).cloned().collect()
    };
    let studied = taught_in(&|key| progress.is_finished(key));
    if studied.is_empty() { taught_in(&|key| key == GUIDE_KEY) } else { studied }
}

/// A generated question and the run that it is about.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct PracticeQuestion {
    /// The id of the question's template and the question kind, such as `bully-crash/winner`.
    pub id: String,
    pub recording: Recording,
    pub moment: Moment,
    /// Number of scheduler steps executed before the question is asked. Playback seeks to this count.
    pub done: u64,
    pub intro: String,
    pub question: Question,
}

impl PracticeQuestion {
    /// The question for a page that has no table of the nodes. Its facts also cover the nodes that aren't choices.
    pub fn with_node_facts(&self) -> Question {
        let mut question = self.question.clone();
        if let (Some((_, kind)), Ok(fork)) = (self.id.split_once('/'), Fork::at(&self.recording, self.moment)) {
            question.facts.extend(unlisted_nodes(&fork, kind, &question.choices));
        }
        question
    }
}

#[derive(Clone, PartialEq, Eq, Debug, thiserror::Error)]
pub enum PracticeError {
    #[error("{}", t!("learn-no-question-generated"))]
    NoQuestion,
}

/// Generates a practice question from one of the templates in `situations`, using `n` as the random seed. `algorithm`
/// and `level` (difficulty) filter the templates, unless they are empty or 0.
///
/// # Errors
/// No template matches, or no attempt produced a question.
pub fn generate(
    situations: &[Situation],
    algorithm: &str,
    level: u64,
    n: u64,
) -> Result<PracticeQuestion, PracticeError> {
    let matching = situations.iter().filter(|situation| situation.matches(algorithm, level));
    let mut ids: Vec<String> = matching.flat_map(Situation::question_ids).collect();
    if ids.is_empty() {
        return Err(PracticeError::NoQuestion);
    }
    // Choose the question before its seed, so that questions that few seeds suit come up as often as the others.
    let first = Pcg::new(n, 0x1ea2).next_u32() as usize % ids.len();
    ids.rotate_left(first);
    ids.iter().find_map(|id| regenerate(situations, id, n)).ok_or(PracticeError::NoQuestion)
}

/// Generates the practice question `id` in a run whose seed is derived from `n`. Seeds for which a learner could only
/// guess the answer are skipped.
pub fn regenerate(situations: &[Situation], id: &str, n: u64) -> Option<PracticeQuestion> {
    let (situation, kind) = id.split_once('/')?;
    let situation =
        situations.iter().find(|other| other.id == situation && other.kinds.iter().any(|other| other == kind))?;
    let mut rng = Pcg::new(n, 0x1ea3);
    (0..MAX_ATTEMPTS).find_map(|_| instantiate(situation, kind, 1 + u64::from(rng.next_u32()) % 1_000_000))
}

/// Generates a practice question with `n` as the random seed, avoiding repeats. If its template is in `recent` (the ids
/// asked so far, oldest first), substitutes the least recently asked question.
///
/// # Errors
/// No template in `situations` matches, or no attempt produced a question.
pub fn generate_unseen(
    situations: &[Situation],
    algorithm: &str,
    level: u64,
    n: u64,
    recent: &[String],
) -> Result<PracticeQuestion, PracticeError> {
    let first = generate(situations, algorithm, level, n)?;
    let last_with_same_setup =
        |id: &str| recent.iter().rposition(|other| other.split('/').next() == id.split('/').next());
    if last_with_same_setup(&first.id).is_none() {
        return Ok(first);
    }
    let mut rng = Pcg::new(n, 0x1ea4);
    let ids =
        situations.iter().filter(|situation| situation.matches(algorithm, level)).flat_map(Situation::question_ids);
    let mut others: Vec<(Option<usize>, Option<usize>, u32, String)> = ids
        .map(|id| (recent.iter().rposition(|other| *other == id), last_with_same_setup(&id), rng.next_u32(), id))
        .collect();
    others.sort_unstable();
    Ok(others.iter().find_map(|(.., id)| regenerate(situations, id, n)).unwrap_or(first))
}

fn instantiate(situation: &Situation, kind: &str, seed: u64) -> Option<PracticeQuestion> {
    let mut recording = situation.recording.clone();
    recording.scenario.seed = seed;
    let step = Step {
        when: When::Once(situation.stop_when.clone()),
        title: String::new(),
        caption: situation.intro.clone(),
        highlights: Vec::new(),
        claims: situation.claims.clone(),
        question_kind: None,
        authored_question: None,
        recording: None,
        number: None,
        layers: None,
        from: None,
        watch: String::new(),
        board_topic: BoardTopic::default(),
    };
    let stop = walkthrough::resolve_stops(&recording, &[step]).ok()?.pop().filter(|stop| stop.errors.is_empty())?;
    // With some seeds the script has no target, and the intro would read "nobody led and has just crashed".
    if stop.caption.contains(&Fact::Empty.to_display_text()) {
        return None;
    }
    let moment = Moment { at: stop.at, events: stop.events };
    let mut question = prediction::build_fair_question(&recording, moment, kind)?;
    if let Some(reason) = situation.reasons.get(kind) {
        // The rule behind the last event is often beside the point, and the reason replaces it.
        question.rule = None;
        let outcome = question.answer().feedback.clone();
        for choice in question.choices.iter_mut().filter(|choice| choice.feedback == outcome) {
            choice.feedback = format!("{outcome} {reason}");
        }
    }
    let id = format!("{}/{kind}", situation.id);
    Some(PracticeQuestion { id, recording, moment, done: stop.done, intro: stop.caption, question })
}
