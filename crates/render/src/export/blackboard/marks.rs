//! Finds the events that the diagram of the steps shows, and words their labels.

use crate::export::arrows::Fate;
use conclave_engine::playback::Step;
use conclave_engine::sim::cluster::term_and_role::Term;
use conclave_engine::sim::{
    EventKind, Fault, Flight, FlightState, LossReason, MessageId, MessageRef, ProcessId, Simulation,
};
use conclave_text::steps::{MessageLabel, Reaction, has_visible_effect, message_term, reactions};
use conclave_text::{Names, Words, format_duration, format_nodes, t};
use std::collections::BTreeSet;

pub(super) struct Message {
    pub id: MessageId,
    pub term: Option<Term>,
    /// Whether it was sent before the first step.
    pub is_from_earlier: bool,
}

pub(super) enum MarkKind {
    Received(Message),
    Lost(Message),
    /// A timeout or an action.
    Local(ProcessId),
    /// An action on the network, such as a partition.
    Network,
}

pub(super) struct Mark {
    pub kind: MarkKind,
    /// The step's number and the message, if there is one.
    pub heading: String,
    pub note: String,
    pub sent: Vec<MessageId>,
    /// The sent messages that are still in flight or were lost at once, with their labels. A broadcast is one entry.
    pub unfinished: Vec<(Message, Fate, String)>,
}

impl Mark {
    pub fn involves(&self, process: ProcessId) -> bool {
        let is_end = |message: &Message| [message.id.from, message.id.to].contains(&process);
        let is_at_process = match &self.kind {
            MarkKind::Received(message) | MarkKind::Lost(message) => is_end(message),
            MarkKind::Local(at) => *at == process,
            MarkKind::Network => false,
        };
        is_at_process || self.unfinished.iter().any(|(message, ..)| is_end(message))
    }
}

pub(super) fn find_marks(words: &Words, sim: &dyn Simulation, steps: &[Step]) -> Vec<Mark> {
    let first_event = steps.first().map_or(0, |step| step.events.start);
    let since_first = sim.history().events().rev().take_while(|event| event.id >= first_event);
    let sent = since_first.filter_map(|event| match event.kind {
        EventKind::Sent { message, .. } => Some(message.id()),
        _ => None,
    });
    let finder = Finder { words, sim, names: Names::from_sim(sim), sent: sent.collect() };
    let mut marks = Vec::new();
    for step in steps {
        let mut of_step: Vec<Mark> = reactions(sim, step).iter().flat_map(|reaction| finder.marks(reaction)).collect();
        if let Some(first) = of_step.first_mut() {
            if let Fault::Hold(duration) = step.fault {
                let wait = t!("steps-after", duration = format_duration(duration));
                first.heading = format!("{wait}: {}", first.heading);
            }
            first.heading = format!("{}. {}", step.number, first.heading);
        }
        marks.extend(of_step);
    }
    marks
}

struct Finder<'a> {
    words: &'a Words,
    sim: &'a dyn Simulation,
    names: Names,
    /// The messages that were sent since the first step.
    sent: BTreeSet<MessageId>,
}

impl Finder<'_> {
    fn message(&self, message: &MessageRef) -> Message {
        let id = message.id();
        Message { id, term: message_term(self.sim, message), is_from_earlier: !self.sent.contains(&id) }
    }

    fn label(&self, message: &MessageRef) -> MessageLabel {
        MessageLabel::new(self.words, self.sim, message)
    }

    /// The label with the sender's name, because arrows can run close together.
    fn heading(&self, message: &MessageRef) -> String {
        let label = self.label(message);
        let name = t!("steps-message-from", message = label.name, node = self.names.of(message.from));
        MessageLabel { name, ..label }.to_string()
    }

    /// The reaction itself, and the messages that were lost in it.
    fn marks(&self, reaction: &Reaction) -> Vec<Mark> {
        let is_loss = reaction.is_loss(self.sim);
        let losses = reaction.events().filter_map(|event| {
            let EventKind::Lost { message, reason } = event.kind else { return None };
            let kind = self.sim.message_kinds().get(usize::from(message.kind));
            (is_loss || kind.is_some_and(|kind| !kind.is_routine(&message.values))).then(|| self.loss(&message, reason))
        });
        (!is_loss).then(|| self.event(reaction)).into_iter().chain(losses).collect()
    }

    fn loss(&self, message: &MessageRef, reason: LossReason) -> Mark {
        let node = self.names.of(message.to);
        let note = match reason {
            LossReason::ReceiverDown => t!("steps-lost-down", node),
            _ => t!("steps-lost-to", node),
        };
        let (kind, heading) = (MarkKind::Lost(self.message(message)), self.heading(message));
        Mark { kind, heading, note, sent: Vec::new(), unfinished: Vec::new() }
    }

    fn event(&self, reaction: &Reaction) -> Mark {
        let summary = reaction.summary(self.words, self.sim);
        let (kind, heading, note) = match (reaction.received(), reaction.process()) {
            (Some(message), _) => (MarkKind::Received(self.message(&message)), self.heading(&message), summary),
            (None, process) => {
                let (trigger, outcome) = summary.split_once("; ").unwrap_or((&summary, ""));
                (process.map_or(MarkKind::Network, MarkKind::Local), trigger.to_owned(), outcome.to_owned())
            }
        };
        let mut mark = Mark { kind, heading, note, sent: Vec::new(), unfinished: Vec::new() };
        let mut groups: Vec<(MessageRef, Fate, Vec<ProcessId>)> = Vec::new();
        for event in &reaction.effects {
            let EventKind::Sent { message, loss, .. } = event.kind else { continue };
            mark.sent.push(message.id());
            let is_waiting = |flight: &Flight| {
                flight.sent_event == event.id
                    && matches!(flight.state, FlightState::InFlight | FlightState::Stalled)
                    && !self.sim.is_routine(flight)
            };
            let fate = match loss {
                Some(_) if has_visible_effect(self.sim, event) => Fate::Lost,
                None if self.sim.undelivered_messages().any(is_waiting) => Fate::InFlight,
                _ => continue,
            };
            match groups.iter_mut().find(|(first, other, _)| (first.kind, *other) == (message.kind, fate)) {
                Some((.., receivers)) => receivers.push(message.to),
                None => groups.push((message, fate, vec![message.to])),
            }
        }
        for (message, fate, receivers) in groups {
            let node = self.names.apply(format_nodes(&receivers));
            let label = t!("steps-in-flight-to", message = self.label(&message).name, node);
            mark.unfinished.push((self.message(&message), fate, label));
        }
        mark
    }
}
