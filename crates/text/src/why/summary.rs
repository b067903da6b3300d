//! Shortens any chain of causes to a few sentences, and puts its steps in reading order.

use super::explainer::{Explainer, is_timer, message_of};
use super::explainer::{Explanation, Step};
use conclave_engine::sim::CompactSort;

pub(super) const MAX_STATEMENTS: usize = 3;

impl Explanation {
    /// An explanation that takes its summary from `steps`, which start with the immediate cause.
    pub fn from_steps(question: String, steps: Vec<Step>) -> Explanation {
        Explanation { question, summary: summarize_steps(&steps), steps, sections: Vec::new() }
    }

    /// The events in time order, and then the notes that add something to the summary.
    pub fn details(&self) -> Vec<Step> {
        let mut steps = self.steps.clone();
        steps.retain(|step| step.event.is_some() || !step.statements.iter().all(|text| self.summary.contains(text)));
        steps.sort_compactly_by_key(|step| (step.event.is_none(), step.event));
        steps
    }
}

/// The earliest cause, the latest cause and the outcome. Notes on the current state fill any room that is left.
pub(super) fn summarize_steps(steps: &[Step]) -> Vec<String> {
    let Some((outcome, rest)) = steps.split_first() else { return Vec::new() };
    let mut causes: Vec<&Step> = rest
        .iter()
        .filter(|step| step.event.is_some() && (outcome.event.is_none() || step.event < outcome.event))
        .collect();
    causes.sort_compactly_by_key(|step| step.event);
    if causes.len() > 2 {
        causes.drain(1..causes.len() - 1);
    }
    // The outcome's second statement gives its reason.
    causes.truncate(MAX_STATEMENTS - outcome.statements.len().min(2));
    let notes = rest.iter().filter(|step| step.event.is_none()).flat_map(|step| &step.statements);
    let causes = causes.iter().filter_map(|step| step.statements.first());
    causes.chain(&outcome.statements).chain(notes).take(MAX_STATEMENTS).cloned().collect()
}

impl Explainer<'_> {
    /// Summarizes the steps since the action or timeout that set things off. A refusal ends with its reason, not the reply.
    pub(super) fn summarize(&self) -> Vec<String> {
        let events = || self.steps.iter().filter_map(|step| self.event(step.event?));
        let mut steps = self.steps.clone();
        let reply = steps.first().and_then(|step| message_of(self.event(step.event?)?));
        if reply.is_some_and(|reply| self.is_rejection(&reply))
            && events().nth(1).is_some_and(|request| request.reason.is_some())
        {
            steps.remove(0);
        }
        let start =
            events().filter(|event| self.action(event).is_some() || is_timer(Some(event))).map(|event| event.id).min();
        // The reason for a refusal, such as an earlier vote, comes right after it and matters more than the request's origin.
        let first = steps.first().and_then(|step| self.event(step.event?));
        if first.is_some_and(|event| self.is_rejected_request(event)) {
            steps.truncate(2);
        } else {
            steps.retain(|step| step.event.is_none() || step.event >= start);
        }
        summarize_steps(&steps)
    }
}
