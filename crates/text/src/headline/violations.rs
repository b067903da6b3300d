//! The headline and the sentence for a violated invariant.

use super::notes::disabled_rules;
use super::{Headline, Severity};
use crate::event_text::numbered_argument;
use crate::formatting::join_sentences;
use crate::{Words, t, with_names};
use conclave_engine::sim::{InvariantStatus, ProcessId, Simulation, Verdict, Violation};

pub(super) fn violation_headline(words: &Words, sim: &dyn Simulation) -> Option<Headline> {
    let violated = sim.invariants().iter().find(|invariant| matches!(invariant.verdict, Verdict::Violated(_)))?;
    let title = match own_title(words, violated) {
        Some(title) => title.into(),
        None => t!("headline-violation", property = words.name("property", violated.invariant.id)),
    };
    let details = violation_details(words, sim, violated, violated.verdict.violation()?);
    let details = details.unwrap_or_else(|| t!("headline-violation-no-details").into());
    Some(Headline::new(
        Severity::Violation,
        title,
        join_sentences(&[details, disabled_rules(words, sim).unwrap_or_default()]),
    ))
}

/// Names a violated invariant and describes the violation. `None` if the invariant has not been violated.
pub fn describe_violation(words: &Words, sim: &dyn Simulation, invariant: &InvariantStatus) -> Option<String> {
    let details = violation_details(words, sim, invariant, invariant.verdict.violation()?);
    let property = words.name("property", invariant.invariant.id);
    Some(match details {
        Some(details) if own_title(words, invariant).is_some() => {
            with_names(sim, t!("headline-violation-line-quoted", property, details))
        }
        Some(details) => with_names(sim, t!("headline-violation-line", property, details)),
        None => t!("headline-violation", property) + ".",
    })
}

fn violation_details(
    words: &Words,
    sim: &dyn Simulation,
    invariant: &InvariantStatus,
    violation: Violation,
) -> Option<String> {
    let process = |index: usize| violation.processes[index].map(|process| process.to_string());
    let id = format!("property.{}.violated", invariant.invariant.id);
    let for_database = sim.replication().and_then(|_| words.message(&format!("{id}.database")));
    let message = for_database.or_else(|| words.message(&id))?;
    Some(message.format(|key| match key {
        "a" => process(0),
        "b" => process(1),
        "text" => sim.text(violation.numbers[2]),
        "nodes" => Some(if process(0) == process(1) { "1" } else { "2" }.into()),
        _ => numbered_argument(violation.processes[0].unwrap_or(ProcessId::Store), &violation.numbers, key),
    }))
}

/// The title for a violation of an invariant whose name is a statement, which "violated" can't follow.
fn own_title(words: &Words, invariant: &InvariantStatus) -> Option<&'static str> {
    words.find(&["headline.", invariant.invariant.id].concat())
}
