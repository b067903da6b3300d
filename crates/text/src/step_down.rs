//! Says why a running leader stepped down, and why its challenger started an election.

use crate::formatting::append_sentence;
use crate::lookup::Words;
use crate::message_kinds::{message_kind, with_article};
use crate::t;
use conclave_engine::sim::Simulation;
use conclave_engine::sim::facts::{Motive, StepDown, StepDownCause};

/// One or two sentences in the past tense.
pub fn describe_step_down(words: &Words, sim: &dyn Simulation, step_down: &StepDown) -> String {
    let mut text = t!("headline-stepped-down", node = step_down.node, reason = describe_cause(words, sim, step_down));
    append_sentence(&mut text, &describe_challenge(step_down).unwrap_or_default());
    text
}

/// The same in the present tense of the event log.
pub(crate) fn step_down_line(words: &Words, sim: &dyn Simulation, step_down: &StepDown) -> String {
    let mut text = t!("headline-steps-down", node = step_down.node, reason = describe_cause(words, sim, step_down));
    append_sentence(&mut text, &describe_challenge(step_down).unwrap_or_default());
    text
}

fn describe_cause(words: &Words, sim: &dyn Simulation, step_down: &StepDown) -> String {
    match step_down.cause {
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

fn describe_challenge(step_down: &StepDown) -> Option<String> {
    let (node, motive) = step_down.challenger?;
    Some(match motive {
        Motive::Started => t!("headline-motive-started", node),
        Motive::Ordered => t!("headline-motive-ordered", node),
        // The leader may have sent that message after the one that deposed it was already on its way.
        Motive::Prompted(from) if from == step_down.node => return None,
        Motive::Prompted(from) => t!("headline-motive-prompted", node, from),
        Motive::MissedLeader { leader, is_cut: true } => t!("headline-motive-cut", node, leader),
        Motive::MissedLeader { leader, .. } => t!("headline-motive-silence", node, leader),
        Motive::TimedOut => t!("headline-motive-timeout", node),
    })
}
