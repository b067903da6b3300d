//! Shortens any chain of causes to a few sentences, and puts its steps in reading order.

use super::explainer::{Explanation, Step};

pub(super) const MAX_SENTENCES: usize = 3;

impl Explanation {
    /// An explanation that takes its summary from `steps`, which start with the immediate cause.
    pub fn from_steps(question: String, steps: Vec<Step>) -> Explanation {
        Explanation { question, summary: summarize_steps(&steps), steps }
    }

    /// The events in time order, and then the notes that add something to the summary.
    pub fn details(&self) -> Vec<Step> {
        let summary = self.summary.join(" ");
        let mut steps = self.steps.clone();
        steps.retain(|step| step.event.is_some() || !summary.contains(&step.text));
        steps.sort_by_key(|step| (step.event.is_none(), step.event));
        steps
    }
}

pub(super) fn sentences(text: &str) -> impl Iterator<Item = String> {
    text.split_inclusive(". ").map(|sentence| sentence.trim().to_owned())
}

/// The earliest cause, the latest cause and the outcome. Notes on the current state fill any room that is left.
pub(super) fn summarize_steps(steps: &[Step]) -> Vec<String> {
    let Some((outcome, rest)) = steps.split_first() else { return Vec::new() };
    let mut causes: Vec<&Step> = rest
        .iter()
        .filter(|step| step.event.is_some() && (outcome.event.is_none() || step.event < outcome.event))
        .collect();
    causes.sort_by_key(|step| step.event);
    if causes.len() > 2 {
        causes.drain(1..causes.len() - 1);
    }
    // The outcome's second sentence gives its reason.
    causes.truncate(MAX_SENTENCES - sentences(&outcome.text).take(2).count());
    let notes = rest.iter().filter(|step| step.event.is_none()).flat_map(|step| sentences(&step.text));
    let causes = causes.iter().filter_map(|step| sentences(&step.text).next());
    causes.chain(sentences(&outcome.text)).chain(notes).take(MAX_SENTENCES).collect()
}
