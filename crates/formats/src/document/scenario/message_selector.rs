//! Parses and writes the selector for the messages that an action affects: `{ "kind": "vote", "from": 2 }`.

use super::action_parser::ActionContext;
use super::targets::{expect_process, expect_target, process_to_json, target_to_json};
use crate::document::did_you_mean::synonyms;
use crate::document::fields::expect_optional_bool;
use crate::document::{ErrorList, Located, expect_integer, expect_str, unknown_name_message};
use crate::syntax::parser::Member;
use conclave_engine::scenarios::algorithm_registry::Algorithm;
use conclave_engine::scenarios::normalize_name;
use conclave_engine::sim::network::message::MessageKind;
use conclave_engine::sim::{ClusterLabels, FIRST_STORE_KIND, MessageId, MessageSelector, STORE_KINDS};
use conclave_text::t;

/// The fields that select the messages an action applies to. `every` is allowed only if the action can stay in effect
/// until the next heal (`can_persist`).
pub fn selector_fields(can_persist: bool) -> &'static [&'static str] {
    if can_persist { &["kind", "from", "to", "nth", "every"] } else { &["kind", "from", "to", "nth"] }
}

pub fn parse_selector(
    input: &Located<'_>,
    context: ActionContext<'_>,
    errors: &mut ErrorList,
) -> Option<MessageSelector> {
    if let Some(nth) = input.child("nth") {
        return parse_nth_message(input, &nth, context, errors);
    }
    let kind =
        input.parse_optional("kind", |kind| parse_message_kind(kind, context.algorithm.message_kinds(), errors))?;
    let mut endpoint = |name| input.parse_optional(name, |endpoint| expect_target(endpoint, context, errors));
    let (from, to) = (endpoint("from"), endpoint("to"));
    let (from, to) = (from?, to?);
    Some(match expect_optional_bool(input, "every", errors)? {
        true => MessageSelector::All { kind, from, to },
        false => MessageSelector::Matching { kind, from, to },
    })
}

/// Parses a selector that picks the nth message on a link, regardless of its type.
fn parse_nth_message(
    input: &Located<'_>,
    nth: &Located<'_>,
    context: ActionContext<'_>,
    errors: &mut ErrorList,
) -> Option<MessageSelector> {
    let nth = expect_integer(nth, 1, u64::from(u32::MAX), errors);
    let mut endpoint = |name| match input.child(name) {
        Some(endpoint) => expect_process(&endpoint, context, errors),
        None => errors.report(input, t!("error-nth-missing-field", field = name)),
    };
    let (from, to) = (endpoint("from"), endpoint("to"));
    if let Some(other) = input.child("kind").or_else(|| input.child("every")) {
        return errors.report(&other, t!("error-nth-extra-field"));
    }
    Some(MessageSelector::One(MessageId { from: from?, to: to?, nth: nth? as u32 }))
}

/// Parses a message type into its index in `kinds`. Accepts the id, a unique prefix of it, or the protocol's own name.
pub fn parse_message_kind(input: &Located<'_>, kinds: &'static [MessageKind], errors: &mut ErrorList) -> Option<u8> {
    let written = expect_str(input, errors)?;
    let name = normalize_name(written);
    let protocol_kinds = kinds.iter().enumerate().map(|(index, kind)| (kind.id, index as u8));
    let store_kinds = STORE_KINDS.iter().enumerate().map(|(index, kind)| (kind.id, FIRST_STORE_KIND + index as u8));
    let all: Vec<(&str, u8)> = protocol_kinds.chain(store_kinds).collect();
    // Custom code may declare names that differ only in case or punctuation.
    let exact = all.iter().find(|&&(id, _)| id == written);
    if let Some(&(_, number)) = exact.or_else(|| all.iter().find(|&&(id, _)| normalize_name(id) == name)) {
        return Some(number);
    }
    let mut prefix_matches = all.iter().filter(|&&(id, _)| !name.is_empty() && normalize_name(id).starts_with(&name));
    let only_match = prefix_matches.next().filter(|_| prefix_matches.next().is_none());
    match only_match.or_else(|| all.iter().find(|&&(id, _)| synonyms::names_message_type(&name, id))) {
        Some(&(_, number)) => Some(number),
        None => {
            let known = all.iter().map(|&(id, _)| id);
            errors.report(input, unknown_name_message(t!("error-kind-message-type"), &name, known))
        }
    }
}

pub fn selector_to_json(selector: MessageSelector, algorithm: Algorithm, labels: &ClusterLabels) -> Vec<Member> {
    let (kind, from, to, every) = match selector {
        MessageSelector::One(MessageId { from, to, nth }) => {
            let [from, to] = [from, to].map(|process| process_to_json(process, labels));
            return vec![Member::new("from", from), Member::new("to", to), Member::new("nth", u64::from(nth))];
        }
        MessageSelector::Matching { kind, from, to } => (kind, from, to, false),
        MessageSelector::All { kind, from, to } => (kind, from, to, true),
    };
    let kind = kind.and_then(|number| algorithm.message_kind(number)).map(|kind| Member::new("kind", kind.id));
    let from = from.map(|from| Member::new("from", target_to_json(from, labels)));
    let to = to.map(|to| Member::new("to", target_to_json(to, labels)));
    let every = every.then(|| Member::new("every", true));
    kind.into_iter().chain(from).chain(to).chain(every).collect()
}
