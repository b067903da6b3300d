//! Explains why a node or the store rejected a request: the request, the rule, and the event that made it apply.

use super::explainer::{Explainer, message_of};
use crate::event_text::format_field_value;
use crate::formatting::format_number;
use crate::lookup::sentence_case;
use crate::message_kinds::message_kind;
use crate::t;
use conclave_engine::sim::cluster::term_and_role::Role;
use conclave_engine::sim::network::message::Purpose;
use conclave_engine::sim::{Event, EventId, EventKind, FIRST_STORE_KIND, MessageRef, ProcessId, is_store_rejection};

impl<'a> Explainer<'a> {
    /// Whether a message is a negative reply from a node or the store.
    pub(super) fn is_rejection(&self, message: &MessageRef) -> bool {
        let granted = self.message_field(message, "granted").or_else(|| self.message_field(message, "success"));
        is_store_rejection(message.kind) || granted == Some(0) || self.has_purpose(message, Purpose::Rejection)
    }

    /// If `event` involves a rejected request or write, explains the rejection and returns `true`.
    pub(super) fn try_explain_rejection(&mut self, event: &'a Event) -> bool {
        let Some(message) = message_of(event) else { return false };
        if is_store_rejection(message.kind) {
            self.explain_fenced_write(event, &message);
            return true;
        }
        if self.is_rejection(&message) {
            let sent = if matches!(event.kind, EventKind::Sent { .. }) { Some(event.id) } else { event.cause };
            let trigger = sent.and_then(|sent| self.event(sent)).and_then(|sent| self.trigger_of(sent));
            self.add_event(event.id);
            match trigger {
                Some(trigger) => self.explain_rejection(trigger),
                None => self.note_truncated_history(),
            }
            return true;
        }
        if self.is_rejected_request(event) {
            self.explain_rejection(event);
            return true;
        }
        false
    }

    /// Whether the event delivers a request that the receiver rejected.
    pub(super) fn is_rejected_request(&self, arrival: &Event) -> bool {
        let is_request = message_of(arrival).is_some_and(|message| {
            self.has_purpose(&message, Purpose::Candidacy) || self.has_purpose(&message, Purpose::Request)
        });
        matches!(arrival.kind, EventKind::Delivered { .. }) && is_request && arrival.reason.is_some()
    }

    /// The last request that this process rejected.
    pub(super) fn last_rejection(&self, process: ProcessId) -> Option<&'a Event> {
        self.find_last(|event| event.process == process && self.is_rejected_request(event))
    }

    /// Explains why a process rejected a request. `request` is the event that it was handling when it sent the
    /// rejection: the request's arrival, or a disk write that the reply had to wait for.
    pub(super) fn explain_rejection(&mut self, request: &'a Event) {
        // If the reply had to wait for a disk write, the request is the cause of that write.
        let request = match request.kind {
            EventKind::Persisted { .. } => self.cause_of(request).unwrap_or(request),
            _ => request,
        };
        let remark = message_of(request).map(|message| self.describe_fields(&message)).unwrap_or_default();
        self.add_event_with_remark(request.id, remark);
        if let Some(earlier) = self.rejection_cause(request) {
            self.add_event(earlier);
        }
        self.trace_causes(self.cause_of(request).and_then(|sent| sent.cause));
    }

    /// Lists the fields of a request in a sentence. Empty if it has none.
    fn describe_fields(&self, message: &MessageRef) -> String {
        let Some(kind) = message_kind(self.sim, message.kind) else { return String::new() };
        let fields = kind.fields.iter().filter(|field| **field != "force");
        let values = fields
            .filter_map(|field| Some((field, format_field_value(kind, field, self.message_field(message, field)?))));
        let values: Vec<_> =
            values.map(|(field, value)| format!("{} {value}", self.words.name("field", field))).collect();
        if values.is_empty() { String::new() } else { t!("why-message-fields", fields = values.join(", ")) }
    }

    /// The earlier event that made the receiver of `request` reject it, such as its vote for another candidate.
    fn rejection_cause(&self, request: &Event) -> Option<EventId> {
        let message = message_of(request)?;
        let process = request.process;
        let sent_message = |event: &Event| match event.kind {
            EventKind::Sent { message, .. } if event.process == process => Some(message),
            _ => None,
        };
        let found = match request.reason?.0 {
            "voted_already" => {
                let term = self.message_field(&message, "term");
                let is_grant = |event: &Event| {
                    sent_message(event).is_some_and(|sent| {
                        self.message_field(&sent, "granted") == Some(1)
                            && self.has_purpose(&sent, Purpose::DurableVote)
                            && self.message_field(&sent, "term") == term
                    })
                };
                // A candidate votes for itself when it starts an election.
                self.find_last_before(request.id, is_grant).or_else(|| self.last_role_change(process, request.id, Role::Candidate))
            }
            "hears_a_leader" | "lease_granted" | "not_following" => {
                let leader = self.role_state(process).leader.filter(|&leader| leader != process);
                let leader = self.last_followed_leader(process, request.id).or(leader)?;
                self.find_last_before(request.id, |event| {
                    event.process == process
                        && matches!(event.kind, EventKind::Delivered { message } if message.from == leader)
                })
            }
            "promised_a_higher_ballot" | "promised_a_newer_epoch" => self.find_last_before(request.id, |event| {
                sent_message(event).is_some_and(|sent| self.has_purpose(&sent, Purpose::DurableVote))
            }),
            "log_not_up_to_date" => self.find_last_before(request.id, |event| {
                event.process == process
                    && matches!(event.kind, EventKind::Delivered { message } if self.message_field(&message, "entries").unwrap_or(0) > 0)
            }),
            "old_term" => {
                self.find_last_before(request.id, |event| event.process == process && matches!(event.kind, EventKind::RoleChanged(_)))
            }
            _ => None,
        };
        found.map(|event| event.id)
    }

    /// Explains why the store rejected a write: which leader had sent a newer token, and why the writer kept writing.
    fn explain_fenced_write(&mut self, event: &'a Event, rejection: &MessageRef) {
        let sent = if matches!(event.kind, EventKind::Sent { .. }) { Some(event) } else { self.cause_of(event) };
        let Some(sent) = sent else { return self.note_truncated_history() };
        let (writer, highest_token) = (rejection.to, rejection.values[1]);
        if event.id != sent.id {
            self.add_event(event.id);
        }
        self.add_event(sent.id);
        let Some(write) = self.trigger_of(sent) else { return self.note_truncated_history() };
        self.add_event(write.id);
        if let Some(first_seen) = self.first_with_token(highest_token, write.id) {
            self.add_event_with_remark(first_seen.id, t!("why-store-saw-token", token = format_number(highest_token)));
            if let Some(new_leader) = message_of(first_seen).map(|message| message.from) {
                self.add_tenure_start(new_leader, first_seen.id);
            }
        }
        self.add_tenure_start(writer, write.id);
        if let Some(win) = self.last_role_change(writer, write.id, Role::Leader) {
            let own_events = self.events_between(win.id, write.id).filter(|event| event.process == writer);
            let own_events: Vec<&Event> = own_events.collect();
            if !own_events.iter().any(|event| matches!(event.kind, EventKind::RoleChanged(_))) {
                self.add_note(t!("why-writer-unaware", node = writer));
                self.add_if_found(own_events.into_iter().rfind(|event| matches!(event.kind, EventKind::Paused { .. })));
            }
        }
        self.add_if_found(self.last_partition_around(writer, write.id));
    }

    fn add_tenure_start(&mut self, process: ProcessId, end: EventId) {
        self.add_if_found(self.last_role_change(process, end, Role::Leader));
    }

    /// The first event before `end` in which the store received a message with this fencing token.
    fn first_with_token(&self, token: u64, end: EventId) -> Option<&'a Event> {
        self.events_between(0, end).find(|event| {
            event.process == ProcessId::Store
                && matches!(event.kind, EventKind::Delivered { message }
                    if message.kind >= FIRST_STORE_KIND && self.message_field(&message, "token") == Some(token))
        })
    }

    /// The last rejection that the store sent to this writer.
    pub(super) fn last_fenced_write(&self, writer: ProcessId) -> Option<&'a Event> {
        self.find_last(|event| matches!(event.kind, EventKind::Sent { message, .. } if is_store_rejection(message.kind) && message.to == writer))
    }

    /// The reason that the protocol recorded for `event`, as a sentence. Empty if it recorded none.
    pub(super) fn reason_sentence(&self, event: &Event) -> String {
        event.reason.map_or_else(String::new, |reason| sentence_case(&self.words.name("reason", reason.0)) + ".")
    }
}
