//! Says why the Kafka controller appointed a broker, or why it can't appoint one.

use super::state::{SERVICE, has_yet_to_lead};
use super::{Narrator, Win};
use crate::formatting::{append_sentence, format_list, format_node_set};
use crate::t;
use conclave_engine::sim::{CoordinationState, Event, EventKind, NodeSet, Note, Simulation, Value, field_by_id};

pub fn narrator() -> Narrator {
    Narrator { handover, ..Narrator::new(win_reason) }
}

fn win_reason(win: &Win<'_>) -> Option<String> {
    let node = win.node;
    let (leader, epoch) = (node, win.term?.number);
    let has_note = |event: &Event, note| event.note() == Some(note);
    let mut earlier = win.earlier_events();
    let appointment = earlier.find(|event| has_note(event, Note::Appointed { leader, epoch }))?;
    let trigger = win.cause_of(appointment)?;
    if win.earlier_events().any(|event| has_note(event, Note::AppointedUncleanly { leader, epoch })) {
        return Some(t!("appointed-won-unclean", node));
    }
    if win.earlier_events().any(|event| has_note(event, Note::AppointedFromElr { leader, epoch })) {
        return Some(t!("appointed-won-from_elr", node));
    }
    if win.earlier_events().any(|event| has_note(event, Note::AppointedLastKnown { leader, epoch })) {
        return Some(t!("appointed-won-last_known", node));
    }
    // A broker may have been appointed and replaced without ever acting as leader.
    let appointed_before = earlier.find_map(|event| match event.note()? {
        Note::Appointed { leader, .. } => Some(leader),
        _ => None,
    });
    let previous = appointed_before.or(win.predecessor);
    Some(match previous {
        _ if matches!(trigger.kind, EventKind::Action { .. }) && win.predecessor.is_some() => {
            t!("appointed-won-on-request", node)
        }
        _ if win.is_timeout(trigger, "balance") => t!("appointed-won-preferred", node),
        Some(previous) if win.is_timeout(trigger, "beat") => t!("appointed-won-after-expiry", node, previous),
        _ => t!("appointed-won-first_in_sync", node),
    })
}

/// Describes an appointment that has not reached the broker yet, or the brokers that an offline partition waits for.
fn handover(sim: &dyn Simulation) -> Option<String> {
    let state = sim.inspect(SERVICE).coordination.filter(|_| sim.node(SERVICE).is_up())?;
    let CoordinationState::Partition { leader, epoch, in_sync, elr, last_leader, .. } = state else { return None };
    if let Some(node) = leader {
        return has_yet_to_lead(sim, node, epoch).then(|| t!("appointed-handover", node, epoch));
    }
    let unclean = field_by_id(sim.setting_fields(), "unclean")?;
    let mut text = match (last_leader, &elr[..]) {
        _ if epoch == 0 => return None,
        _ if sim.setting(SERVICE, unclean.key) == Value::Bool(true) => {
            return Some(t!("appointed-offline-no_broker").into());
        }
        (None, _) => t!("appointed-offline-isr", node = *in_sync.first()?),
        (Some(node), []) => t!("appointed-offline-last_known", node),
        (Some(_), members) => {
            let names: Vec<String> = members.iter().map(ToString::to_string).collect();
            t!("appointed-offline-elr", nodes = format_list(&names))
        }
    };
    let is_excluded = |&node: &_| {
        sim.node(node).is_up() && !in_sync.contains(&node) && !elr.contains(&node) && last_leader != Some(node)
    };
    let excluded: NodeSet = sim.topology().nodes().filter(is_excluded).collect();
    if !excluded.is_empty() {
        append_sentence(
            &mut text,
            &t!("appointed-offline-excluded", nodes = format_node_set(excluded), count = excluded.len()),
        );
    }
    Some(text)
}
