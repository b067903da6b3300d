//! Describes an attempt to acquire the lease, and says why a candidate acquired it.

use super::state::{SERVICE, has_yet_to_lead};
use super::{Narrator, Win, patroni};
use crate::formatting::append_sentence;
use crate::headline_text::{Headline, normal_headline};
use crate::{format_duration, t};
use conclave_engine::sim::{CoordinationState, EventKind, Note, ProcessId, Reason, Simulation, Value, field_by_id};

pub fn narrator() -> Narrator {
    let election = |sim: &dyn Simulation| jeopardy(sim).or_else(|| patroni::headline(sim));
    let aftermath = |win: &Win<'_>| patroni::promotion_of(win).as_ref().map(patroni::describe_cost);
    Narrator { aftermath, handover, election, split_brain: patroni::split_brain, ..Narrator::new(win_reason) }
}

fn jeopardy(sim: &dyn Simulation) -> Option<Headline> {
    let node = sim.leader().filter(|&node| !sim.facts().acting_leaders().contains(node))?;
    let mut details = t!("lease-jeopardy-details", node);
    append_sentence(&mut details, &lock_delay(sim).unwrap_or_default());
    Some(normal_headline(&t!("lease-jeopardy-title", node), &details))
}

fn win_reason(win: &Win<'_>) -> Option<String> {
    if let Some(promotion) = patroni::promotion_of(win) {
        return Some(patroni::describe_choice(&promotion));
    }
    let node = win.node;
    let written = win.delivered(win.cause_of(win.event)?, "done")?;
    let is_winning_write =
        |event: &&_| win.sent(event, "put").is_some_and(|put| put.from == node && put.values == written.values);
    let write = win.earlier_events().find(is_winning_write)?;
    // A write that no read triggered is a renewal.
    let read = win.delivered(win.cause_of(write)?, "record");
    let previous_holder = match read.map_or(node.number().into(), |record| record.values[0]) {
        // The service may have cleared the record when the lease expired.
        0 => win.earlier_events().find_map(|event| match event.note()? {
            Note::LeaseExpired { holder } => Some(holder),
            _ => None,
        }),
        holder => Some(ProcessId::Node(holder as u8)),
    };
    let mut text = match previous_holder {
        None => t!("lease-won-free", node),
        Some(previous) if previous == node => t!("lease-won-again", node),
        Some(previous) => t!("lease-won-expired", node, previous),
    };
    if win.earlier_events().any(|event| event.reason == Some(Reason("lock_delay"))) {
        append_sentence(&mut text, t!("lease-won-after-lock-delay"));
    }
    Some(text)
}

/// Describes the lock delay while it lasts. A restart of the service ends it.
fn lock_delay(sim: &dyn Simulation) -> Option<String> {
    let field = field_by_id(sim.setting_fields(), "lock_delay")?;
    let Value::Duration(delay) = sim.setting(SERVICE, field.key) else { return None };
    let recent = sim.history().events().rev().take_while(|event| event.at + delay > sim.now());
    let mut own = recent.filter(|event| event.process == SERVICE).take_while(|event| event.kind != EventKind::Crashed);
    own.find_map(|event| match event.note()? {
        Note::LeaseExpired { holder } => {
            Some(t!("lease-handover-lock-delay", previous = holder, delay = format_duration(delay)))
        }
        _ => None,
    })
}

/// Describes a compare-and-set that would acquire the lease, from when it is sent until its reply arrives.
fn handover(sim: &dyn Simulation) -> Option<String> {
    if !sim.node(SERVICE).is_up() {
        return None;
    }
    let CoordinationState::Lease { holder, transitions, version } = sim.inspect(SERVICE).coordination? else {
        return None;
    };
    if let Some(node) = holder.filter(|&node| has_yet_to_lead(sim, node, transitions)) {
        let is_unaware = sim.inspect(node).coordination?.version()? < version;
        return is_unaware.then(|| t!("lease-handover-granted", node));
    }
    if holder.is_none()
        && let Some(text) = lock_delay(sim)
    {
        return Some(text);
    }
    let attempts = sim.messages_in_flight().filter_map(|flight| {
        let message = flight.message;
        let is_write = sim.message_kinds().get(usize::from(message.kind))?.id == "put";
        let acquires = is_write && message.values[1..3] == [version + 1, transitions + 1];
        (acquires && sim.node(message.from).is_up()).then_some((flight.sent_event, message.from))
    });
    let (_, node) = attempts.min()?;
    // With a rule disabled, a candidate may not have waited for the lease to expire.
    Some(match holder.filter(|&previous| previous != node && sim.disabled_rules() == 0) {
        Some(previous) => t!("lease-handover-expired", node, previous),
        None => t!("lease-handover-trying", node),
    })
}
