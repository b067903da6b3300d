//! Selects the messages that a diagram draws. The step diagram and the timed sequence diagram only lay them out.

use super::routine_messages::{RoutineMessages, request_of};
use conclave_engine::sim::network::message::Purpose;
use conclave_engine::sim::{
    Event, EventKind, Fault, LedgerEntry, LossReason, MessageId, MessageRef, MessageSelector, Simulation,
};
use conclave_text::steps::{MessageLabel, has_visible_effect};
use conclave_text::{Words, loss_id, message_kind, t};
use std::collections::{BTreeMap, BTreeSet};

pub(super) struct SelectedMessage<'a> {
    pub message: MessageRef,
    /// `None` if it was sent before the selected events.
    pub sent: Option<&'a Event>,
    /// Its arrival or its loss. `None` if it is still in flight, or was lost as it was sent.
    pub ended: Option<&'a Event>,
    pub loss: Option<LossReason>,
    is_acknowledgment: bool,
}

impl SelectedMessage<'_> {
    /// Such as `RequestVote (term 8)`, followed by the reason if it was lost.
    pub fn label(&self, words: &Words, sim: &dyn Simulation) -> String {
        let mut message = MessageLabel::new(words, sim, &self.message);
        if let Some((field, position)) = self.acknowledged_position(sim) {
            message.contents += &format!(", {} {position}", words.name("field", field));
        }
        match self.loss {
            Some(reason) => t!("picture-message-lost", message, reason = words.name("loss", loss_id(reason))),
            None => message.to_string(),
        }
    }

    /// The log position that the message acknowledges. The position in a rejection is only a hint.
    fn acknowledged_position(&self, sim: &dyn Simulation) -> Option<(&'static str, u64)> {
        let kind = message_kind(sim, self.message.kind).filter(|_| self.is_acknowledgment)?;
        kind.log_position(&self.message.values).filter(|_| kind.field(&self.message.values, "success") != Some(0))
    }
}

#[derive(Default)]
pub(super) struct Selection<'a> {
    pub messages: Vec<SelectedMessage<'a>>,
    /// The heartbeats and their responses that are left out.
    pub omitted_heartbeats: usize,
    /// The routine messages that are left out because they repeat an earlier one.
    pub folded_messages: usize,
}

impl<'a> Selection<'a> {
    /// Acknowledgments and the writes in `verdicts` are always selected.
    pub fn new(words: &Words, sim: &dyn Simulation, events: &[&'a Event], verdicts: &[LedgerEntry]) -> Selection<'a> {
        let mut chosen = chosen_messages(sim, events);
        chosen.extend(events.iter().filter_map(|event| acknowledged_heartbeat(sim, event)));
        let mut routine = RoutineMessages::new(sim, verdicts);
        let mut positions: BTreeMap<MessageId, usize> = BTreeMap::new();
        let mut selection = Selection::default();
        for &event in events {
            if matches!(event.kind, EventKind::Action { .. }) {
                routine.reset();
            }
            let Some(found) = message_in(sim, event) else { continue };
            let id = found.message.id();
            if let Some(&position) = positions.get(&id).filter(|_| found.ended.is_some()) {
                let known = &mut selection.messages[position];
                // A duplicated message ends only once in the diagram.
                if known.ended.is_none() {
                    known.ended = found.ended;
                    known.loss = known.loss.or(found.loss);
                }
                continue;
            }
            let kind = message_kind(sim, found.message.kind);
            let is_required = found.is_acknowledgment || chosen.contains(&id);
            if !is_required && kind.is_some_and(|kind| kind.has_purpose(Purpose::Heartbeat)) {
                selection.omitted_heartbeats += usize::from(found.sent.is_some());
            } else if is_required || routine.shows(event, &found.message, &found.label(words, sim), sim) {
                positions.insert(id, selection.messages.len());
                selection.messages.push(found);
            }
        }
        selection.folded_messages = routine.folded_count;
        selection
    }
}

fn message_in<'a>(sim: &dyn Simulation, event: &'a Event) -> Option<SelectedMessage<'a>> {
    let (message, sent, loss) = match event.kind {
        EventKind::Sent { message, loss, .. } => (message, Some(event), loss),
        EventKind::Delivered { message } | EventKind::Queued { message } => (message, None, None),
        EventKind::Lost { message, reason } => (message, None, Some(reason)),
        _ => return None,
    };
    let sending = sent.or_else(|| sim.history().event(event.cause?));
    let is_acknowledgment = sending.is_some_and(|sending| sim.facts().is_acknowledgment(sending));
    Some(SelectedMessage { message, sent, ended: sent.is_none().then_some(event), loss, is_acknowledgment })
}

/// The heartbeat that `event` answers with an acknowledgment. Without it, the reply would come from nowhere.
fn acknowledged_heartbeat(sim: &dyn Simulation, event: &Event) -> Option<MessageId> {
    if !sim.facts().is_acknowledgment(event) {
        return None;
    }
    let EventKind::Sent { message, .. } = sim.history().event(request_of(event.id, sim)?)?.kind else { return None };
    message_kind(sim, message.kind)?.has_purpose(Purpose::Heartbeat).then(|| message.id())
}

/// The messages that the user delivered or dropped, and those that ended a wait. They count even if they are routine.
fn chosen_messages(sim: &dyn Simulation, events: &[&Event]) -> BTreeSet<MessageId> {
    let mut chosen = BTreeSet::new();
    let mut wait_end = None;
    for step in events.chunk_by(|_, next| !next.starts_step) {
        match step[0].kind {
            EventKind::Action { index } => match sim.history().actions[index as usize].fault {
                Fault::Deliver(MessageSelector::One(id)) | Fault::Drop(MessageSelector::One(id)) => {
                    chosen.insert(id);
                }
                Fault::Hold(duration) => wait_end = Some(step[0].at.saturating_add(duration)),
                _ => {}
            },
            EventKind::Delivered { message }
                if wait_end == Some(step[0].at) && step.iter().any(|event| has_visible_effect(sim, event)) =>
            {
                chosen.insert(message.id());
            }
            _ => {}
        }
    }
    chosen
}
