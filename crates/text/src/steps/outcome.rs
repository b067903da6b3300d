//! What a process decided in one reaction.

use super::message_label::message_term;
use super::reaction::Reaction;
use super::special_messages::SpecialMessage;
use crate::event_text::{describe_event, format_field_value, role_title};
use crate::lookup::Words;
use crate::message_kinds::message_kind;
use crate::names::with_names;
use crate::t;
use crate::user_text::printable;
use conclave_engine::sim::cluster::term_and_role::{Role, RoleState};
use conclave_engine::sim::network::message::Purpose;
use conclave_engine::sim::{Event, EventKind, MessageRef, Note, ShortText, Simulation};
use std::cmp::Reverse;

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Weight {
    Receipt,
    RoleChange,
    Answer,
    StepDown,
    Note,
    Decision,
}

pub(super) struct Outcome {
    pub weight: Weight,
    /// The position in time among the outcomes of its reaction.
    pub order: usize,
    /// `None` if it is too slight to be the story's title.
    pub title: Option<Title>,
    /// `None` if the diagram's arrows already say it.
    pub in_diagram: Option<String>,
}

#[derive(Clone)]
pub(super) enum Title {
    /// Has no subject, as in `votes for N3`.
    Phrase(String),
    Sentence(String),
}

impl Outcome {
    fn phrase(weight: Weight, text: String) -> Outcome {
        Outcome { weight, order: 0, title: Some(Title::Phrase(text.clone())), in_diagram: Some(text) }
    }
}

/// The outcomes of `reaction`, the weightiest first.
pub(super) fn outcomes(words: &Words, sim: &dyn Simulation, reaction: &Reaction) -> Vec<Outcome> {
    let of_effect = |event: &&Event| match event.kind {
        EventKind::RoleChanged(state) => role_change(words, sim, event, state),
        EventKind::Note(note) => Some(note_outcome(words, sim, event, note)),
        _ => None,
    };
    let mut outcomes: Vec<Outcome> = reaction.effects.iter().filter_map(of_effect).collect();
    let answer = reaction.received().and_then(|request| answer(words, sim, reaction, &request));
    // A vote or an acceptance comes before the value is chosen, and after the voter has stepped down.
    let is_later = |outcome: &Outcome| {
        outcome.weight >= Weight::Note && answer.as_ref().is_some_and(|it| it.weight < Weight::Note)
    };
    let position = outcomes.iter().position(is_later).unwrap_or(outcomes.len());
    outcomes.splice(position..position, answer);
    outcomes.iter_mut().enumerate().for_each(|(order, outcome)| outcome.order = order);
    outcomes.sort_by_key(|outcome| Reverse(outcome.weight));
    outcomes
}

fn role_change(words: &Words, sim: &dyn Simulation, event: &Event, state: RoleState) -> Option<Outcome> {
    let in_term = words.in_term(state.term);
    let (weight, text) = match (state.role, state.leader.filter(|&leader| leader != event.process)) {
        (Role::Leader, _) => (Weight::Decision, t!("steps-becomes-leader", in_term)),
        _ if sim.facts().step_down_in(event).is_some() => (Weight::StepDown, t!("steps-steps-down").into()),
        (Role::Follower, Some(leader)) => (Weight::RoleChange, with_names(sim, t!("steps-follows", leader))),
        (Role::Follower, None) => return None,
        // The arrows already show which phase a proposer is in.
        (Role::Candidate, _) if !sim.elects_leader() => return None,
        (Role::Candidate, _) => {
            let text = role_title(words, &state) + &in_term;
            return Some(Outcome { title: None, ..Outcome::phrase(Weight::RoleChange, text) });
        }
    };
    Some(Outcome::phrase(weight, text))
}

fn note_outcome(words: &Words, sim: &dyn Simulation, event: &Event, note: Note) -> Outcome {
    let text = |value| printable(&ShortText::from_u64(value).to_string());
    match note {
        Note::Chosen { value, .. } if value != 0 => {
            Outcome::phrase(Weight::Decision, t!("steps-learns-chosen", value = text(value)))
        }
        Note::Adopted { value, .. } if value != 0 => {
            Outcome::phrase(Weight::Decision, t!("steps-adopts", value = text(value)))
        }
        Note::Committed { index, .. } => Outcome::phrase(Weight::Note, t!("steps-commits", index)),
        _ => {
            let sentence = describe_event(words, sim, event).text.trim_end_matches('.').to_owned();
            Outcome { title: Some(Title::Sentence(sentence.clone())), ..Outcome::phrase(Weight::Note, sentence) }
        }
    }
}

/// How the receiver treated `request`.
fn answer(words: &Words, sim: &dyn Simulation, reaction: &Reaction, request: &MessageRef) -> Option<Outcome> {
    let reply = reaction.effects.iter().find_map(|event| match event.kind {
        EventKind::Sent { message, .. } if message.to == request.from => {
            Some((message_kind(sim, message.kind)?, message))
        }
        _ => None,
    });
    let reason = reaction.trigger.reason.map(|reason| words.name("reason", reason.0));
    let node = with_names(sim, request.from.to_string());
    let reply_field = |name| reply.and_then(|(kind, message)| kind.field(&message.values, name));
    let special = reply.and_then(|(kind, _)| SpecialMessage::of(kind));
    let is_rejection = reply.is_some_and(|(kind, _)| kind.has_purpose(Purpose::Rejection))
        && special != Some(SpecialMessage::Takeover);
    let text = match (special, reply_field("granted").or(reply_field("success"))) {
        (_, Some(0)) => t!("steps-refuses", node),
        _ if is_rejection && reason.is_some() => t!("steps-refuses", node),
        (Some(SpecialMessage::PreVote), _) => t!("steps-would-vote", node),
        (Some(SpecialMessage::Promise), _) => t!("steps-promises", ballot = message_term(sim, request)?),
        _ if reply_field("granted").is_some() => t!("steps-votes", node),
        _ => return acceptance(sim, reaction).or_else(|| receipt(sim, request, node, reason)),
    };
    let in_diagram = Some(reason.map_or_else(|| text.clone(), |reason| format!("{text}: {reason}")));
    Some(Outcome { in_diagram, ..Outcome::phrase(Weight::Answer, text) })
}

/// A Paxos acceptor accepts a value. A proposer accepts its own as soon as it has enough promises.
fn acceptance(sim: &dyn Simulation, reaction: &Reaction) -> Option<Outcome> {
    let sent = |wanted: SpecialMessage| {
        reaction.effects.iter().find_map(|event| {
            let EventKind::Sent { message, .. } = event.kind else { return None };
            let kind = message_kind(sim, message.kind).filter(|kind| SpecialMessage::of(kind) == Some(wanted))?;
            let value = kind.field(&message.values, "value").filter(|&value| value != 0)?;
            Some(format_field_value(kind, "value", value))
        })
    };
    let value = sent(SpecialMessage::Accepted)?;
    Some(match sent(SpecialMessage::Accept) {
        Some(_) => Outcome::phrase(Weight::Note, t!("steps-accepts-own", value)),
        None => Outcome::phrase(Weight::Answer, t!("steps-accepts", value)),
    })
}

/// The arrival of a vote, or the reason that a message changed nothing.
fn receipt(sim: &dyn Simulation, message: &MessageRef, node: String, reason: Option<String>) -> Option<Outcome> {
    let kind = message_kind(sim, message.kind)?;
    match kind.field(&message.values, "granted").filter(|_| kind.has_purpose(Purpose::Vote)) {
        Some(granted) => {
            let text = t!("steps-gets-vote", node, granted);
            Some(Outcome { in_diagram: reason.filter(|_| granted == 1), ..Outcome::phrase(Weight::Receipt, text) })
        }
        None => Some(Outcome { title: None, ..Outcome::phrase(Weight::Receipt, reason?) }),
    }
}
