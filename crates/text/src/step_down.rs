//! Says why a running leader stepped down.

use crate::lookup::Words;
use crate::message_kinds::{message_kind, with_article};
use crate::t;
use conclave_engine::sim::Simulation;
use conclave_engine::sim::facts::{StepDown, StepDownCause};

/// The event log's line for a step-down.
pub(crate) fn step_down_line(words: &Words, sim: &dyn Simulation, step_down: &StepDown) -> String {
    t!("headline-steps-down", node = step_down.node, reason = describe_cause(words, sim, step_down.cause))
}

pub(crate) fn describe_cause(words: &Words, sim: &dyn Simulation, cause: StepDownCause) -> String {
    match cause {
        StepDownCause::HigherTerm { from, term } => t!("headline-cause-higher-term", from, term = words.term(term)),
        StepDownCause::Message { from, kind } => {
            let name = words.name("message", message_kind(sim, kind).map_or("", |kind| kind.id));
            t!("headline-cause-message", from, message = with_article(&name))
        }
        StepDownCause::LostQuorum { heard, quorum } => t!("headline-cause-lost-quorum", heard, quorum),
        StepDownCause::Fenced => t!("headline-cause-fenced").into(),
        StepDownCause::Removed => t!("headline-cause-removed").into(),
        StepDownCause::Ordered => t!("headline-cause-ordered").into(),
        StepDownCause::Replaced(Some(leader)) => t!("headline-cause-replaced", leader),
        StepDownCause::Replaced(None) => t!("headline-cause-dismissed").into(),
        StepDownCause::SessionEnded => words.name("step_down", "session_ended"),
        StepDownCause::Stated(reason) => match words.find(&["step_down.", reason.0].concat()) {
            Some(text) => text.into(),
            None => words.name("reason", reason.0),
        },
        StepDownCause::Unstated => t!("headline-cause-unstated").into(),
    }
}
