//! Detects questions that a learner can only guess, because the outcome depends on future random draws.

use super::{Moment, Question, build_question_reseeded};
use conclave_engine::playback::Recording;

/// Number of alternative seeds to try when testing whether a question's answer depends on randomness.
const RESEED_COUNT: u64 = 3;
/// Question kinds whose answer can depend on randomness.
const RANDOM_KINDS: [&str; 2] = ["winner", "how_long"];

/// Whether reseeding the RNG at `moment` changes the correct answer.
pub fn depends_on_randomness(recording: &Recording, moment: Moment, kind: &str, question: &Question) -> bool {
    let correct_label = |question: &Question| question.choices[question.correct].label.clone();
    RANDOM_KINDS.contains(&kind)
        && (1..=RESEED_COUNT).any(|index| {
            let other = build_question_reseeded(recording, moment, kind, recording.scenario.seed ^ index << 32);
            !other.is_ok_and(|other| correct_label(&other) == correct_label(question))
        })
}
