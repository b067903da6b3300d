//! Describes each simulation event in one sentence, for the event log.

use crate::action_text::{describe_action, describe_refusal};
use crate::client_reads::read_value;
use crate::failover::service_kind;
use crate::formatting::format_number;
use crate::lookup::{Words, fallback_name, sentence_case};
use crate::message_kinds::{message_kind, with_article};
use crate::names::with_names;
use crate::step_down::step_down_line;
use crate::store_writes::{display_number, item_name};
use crate::t;
use crate::user_text::printable;
use conclave_engine::sim::cluster::term_and_role::{Role, RoleState};
use conclave_engine::sim::journal::{Detection, Mark, Means};
use conclave_engine::sim::network::message::{ABSENT, MessageKind};
use conclave_engine::sim::{
    Event, EventId, EventKind, Fault, LossReason, MessageRef, Micros, Note, ProcessId, Reason, Response, ShortText,
    Simulation, WorkerStage,
};

/// The category of an event, used to filter the event log.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum Topic {
    /// The event log category for user and scripted actions, and for process boots, crashes and pauses.
    Actions,
    /// The event log category for role changes and elections.
    Leadership,
    /// The event log category for client requests, responses and commits.
    Clients,
    Messages,
    /// The event log category for timers, disk writes and connection changes.
    Internal,
}

/// One line of the event log.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct EventLine {
    pub event: EventId,
    pub at: Micros,
    pub topic: Topic,
    /// Whether the event is common in a healthy cluster. The condensed log omits such events.
    pub routine: bool,
    pub text: String,
}

pub fn describe_event(words: &Words, sim: &dyn Simulation, event: &Event) -> EventLine {
    let (topic, routine, text) = topic_and_text(words, sim, event);
    let routine = routine || sim.facts().is_app_traffic(event);
    EventLine { event: event.id, at: event.at, topic, routine, text: with_names(sim, text) }
}

/// The topic of an event, whether it is routine, and its description.
fn topic_and_text(words: &Words, sim: &dyn Simulation, event: &Event) -> (Topic, bool, String) {
    let process = event.process;
    let simple = |id: &str| words.sentence("event", id, |key| (key == "at").then(|| process.to_string()));
    let request = |id: &str, value: u64| (Topic::Clients, false, describe_request(words, process, id, value));
    match event.kind {
        EventKind::Started { incarnation } => {
            let has_state = incarnation > 1 && !follows_wipe(sim, event);
            (Topic::Actions, incarnation <= 1, simple(if has_state { "booted_again" } else { "booted" }))
        }
        EventKind::Crashed => (Topic::Actions, is_caused_by_action(sim, event), simple("crashed")),
        EventKind::Wiped => (Topic::Actions, is_caused_by_action(sim, event), simple("wiped")),
        EventKind::Paused { random: true } => (Topic::Actions, false, simple("paused_by_chance")),
        EventKind::Paused { .. } => (Topic::Actions, true, simple("paused")),
        EventKind::Resumed { timers_first: true } => (Topic::Actions, false, simple("resumed.timers_first")),
        EventKind::Resumed { .. } => (Topic::Actions, false, simple("resumed.inbox_first")),
        EventKind::Sent { message, loss, .. } => {
            let mut text = describe_message(words, sim, &message, "sent");
            if let Some(reason) = loss {
                text.pop();
                text += &format!("; {}.", words.name("loss", loss_id(reason)));
            }
            (Topic::Messages, loss.is_none() || is_routine(sim, &message), text)
        }
        EventKind::Delivered { message } => {
            (Topic::Messages, is_routine(sim, &message), describe_message(words, sim, &message, "delivered"))
        }
        EventKind::Queued { message } => (Topic::Messages, true, describe_message(words, sim, &message, "waits")),
        EventKind::Lost { message, reason } => {
            let verb = format!("lost.{}", loss_id(reason));
            (Topic::Messages, is_routine(sim, &message), describe_message(words, sim, &message, &verb))
        }
        EventKind::TimerFired { timer } => describe_timer(words, sim, event, timer),
        EventKind::Persisted { .. } => (Topic::Internal, true, simple("saved")),
        EventKind::LinkChanged { peer, up } => {
            let text = words.sentence("event", if up { "link_up" } else { "link_down" }, |key| match key {
                "at" => Some(process.to_string()),
                "peer" => Some(peer.to_string()),
                _ => None,
            });
            (Topic::Internal, true, text)
        }
        EventKind::RoleChanged(role_state) => describe_role_change(words, sim, event, role_state),
        EventKind::Note(
            note @ (Note::Retransmitted { peer }
            | Note::RetransmissionLost { peer }
            | Note::ConnectionTimedOut { peer }),
        ) => {
            let is_routine = matches!(note, Note::RetransmissionLost { .. });
            (Topic::Messages, is_routine, t!("event-tcp", outcome = note.id(), node = process, peer))
        }
        EventKind::Note(note) => {
            let script_text = note.script_text().and_then(|id| sim.text(id));
            let value = |key: &str| numbered_argument(process, &note.numbers(), key).or_else(|| script_text.clone());
            let is_routine = script_text.is_none() && !is_leaders_report(sim, event, note);
            let topic = if script_text.is_some() { Topic::Leadership } else { Topic::Clients };
            (topic, is_routine, words.sentence("report", note.id(), value))
        }
        EventKind::StoreApplied => (Topic::Clients, true, simple("applies")),
        EventKind::WorkloadStep { number, stage } => {
            (Topic::Clients, true, describe_work(words, sim, process, number, stage))
        }
        EventKind::ClientRequest { is_read: true, value: 0, .. } => request("asked_read_any", 0),
        EventKind::ClientRequest { is_read: true, value, .. } => request("asked_read", value),
        EventKind::ClientRequest { value, .. } => request("asked_write", value),
        EventKind::ClientResponse { id, response } => {
            let result = sim.clients().request(id).and_then(read_value);
            (Topic::Clients, false, describe_response(words, process, response, result))
        }
        EventKind::WriteLost { id, value, .. } if !sim.facts().reaches_client(id) => {
            (Topic::Clients, true, request("write_discarded", value).2)
        }
        EventKind::WriteLost { value, is_leader: true, .. } => request("write_lost.led", value),
        EventKind::WriteLost { value, .. } => request("write_lost", value),
        EventKind::WriteRecovered { value, .. } => request("write_found", value),
        EventKind::Action { index } => match sim.history().actions.get(index as usize) {
            Some(action) => (Topic::Actions, false, describe_action(words, sim, action)),
            None => (Topic::Actions, false, t!("event-line-unknown-action").into()),
        },
        EventKind::ActionFailed => {
            let target = Some(process).filter(|&process| process != ProcessId::Store);
            (Topic::Actions, false, describe_refusal(words, sim, target, refusal_reason(sim, event)))
        }
    }
}

/// Whether a leader reports `note`. Followers' reports only repeat the leader's, so they count as routine. A commit
/// belongs to the leader of its time, and other notes, such as those of an election, to the current one.
fn is_leaders_report(sim: &dyn Simulation, event: &Event, note: Note) -> bool {
    let is_commit = matches!(
        note,
        Note::Committed { .. } | Note::Chosen { .. } | Note::TransactionCommitted { .. } | Note::StandbyAcknowledged
    );
    if !is_commit || !sim.elects_leader() {
        return sim.node(event.process).is_leader();
    }
    let mut tenures = sim.facts().tenures().iter().rev().filter(|tenure| tenure.process == event.process);
    tenures
        .find(|tenure| tenure.from <= event.at)
        .is_some_and(|tenure| tenure.until.is_none_or(|until| event.at <= until))
}

/// Whether an action on the same process caused the event, in which case the action's line already describes it.
fn is_caused_by_action(sim: &dyn Simulation, event: &Event) -> bool {
    let cause = event.cause.and_then(|cause| sim.history().event(cause));
    cause.is_some_and(|cause| matches!(cause.kind, EventKind::Action { .. }) && cause.process == event.process)
}

/// Whether the process last went down with the loss of its disk.
fn follows_wipe(sim: &dyn Simulation, event: &Event) -> bool {
    let last_stop = sim
        .history()
        .actions
        .iter()
        .rfind(|action| action.fault.crashes() && action.at <= event.at && action.applies_to(event.process));
    last_stop.is_some_and(|action| matches!(action.fault, Fault::Wipe(_)))
}

/// Whether a message is background traffic: a heartbeat, or another periodic message that carries no log entries.
fn is_routine(sim: &dyn Simulation, message: &MessageRef) -> bool {
    message_kind(sim, message.kind).is_some_and(|kind| kind.is_routine(&message.values))
}

fn describe_timer(words: &Words, sim: &dyn Simulation, event: &Event, timer: u8) -> (Topic, bool, String) {
    let process = event.process;
    let id = sim.timer_names().get(usize::from(timer)).copied().unwrap_or("timer");
    let failover = sim.accounts().failover_during(Mark { at: event.at, event: event.id });
    let is_expiry = |it: Detection| it.mark.event == event.id && matches!(it.means, Means::Expired(_));
    let expired = failover.filter(|it| it.detection.is_some_and(is_expiry)).and_then(|it| it.previous);
    // The other services report an expiry themselves.
    if let Some(leader) = expired.filter(|_| service_kind(sim) == "partition") {
        return (Topic::Leadership, false, t!("failover-means-expired", service = "partition", leader));
    }
    let has_quorum = event.reason.is_some_and(|reason| reason.0 == "quorum_heard");
    let routine = has_quorum || sim.routine_timers().contains(&id);
    let value = |key: &str| match key {
        "at" => Some(process.to_string()),
        "timer" => Some(words.name("timer", id)),
        _ => None,
    };
    let text = match words.message(&format!("timer.{id}.fired")) {
        Some(message) => message.format(value),
        None => words.sentence("event", "timer", value),
    };
    (Topic::Internal, routine, text)
}

fn describe_role_change(words: &Words, sim: &dyn Simulation, event: &Event, state: RoleState) -> (Topic, bool, String) {
    let process = event.process;
    let id = match state.role {
        Role::Leader if state.label_id == "in_jeopardy" => "in_jeopardy",
        Role::Leader if was_leading(sim, event) => "still_leader",
        Role::Leader => "leader",
        Role::Follower if state.leader.is_some_and(|leader| leader != process) => "follows",
        // Zab: elected, but the new epoch is not established yet.
        Role::Candidate if state.label_id == "leading" => "elected",
        _ => "became",
    };
    let text = words.sentence("event", id, |key| match key {
        "at" => Some(process.to_string()),
        "leader" => state.leader.map(|leader| leader.to_string()),
        "title" => Some(role_title(words, &state)),
        "in_term" => Some(words.in_term(state.term)),
        _ => None,
    });
    let Some(step_down) = sim.facts().step_down_in(event) else {
        return (Topic::Leadership, state.role == Role::Follower, text);
    };
    let line = step_down_line(words, sim, step_down);
    // The role that a service's client takes next says nothing new.
    (Topic::Leadership, false, if sim.has_service() { line } else { format!("{line} {text}") })
}

/// Whether a service's client was the latest leader right up to `event`, as when it renews an expired lease.
fn was_leading(sim: &dyn Simulation, event: &Event) -> bool {
    let previous = sim.facts().tenures().iter().rfind(|tenure| tenure.from < event.at);
    sim.has_service()
        && previous
            .is_some_and(|tenure| tenure.process == event.process && tenure.until.is_none_or(|end| end >= event.at))
}

fn stage_id(stage: WorkerStage) -> &'static str {
    match stage {
        WorkerStage::Idle => "idle",
        WorkerStage::RaisingFence => "raising_fence",
        WorkerStage::Reading => "reading",
        WorkerStage::Ready => "ready",
        WorkerStage::Processing { .. } => "acting",
        WorkerStage::AwaitingAck { .. } => "waiting",
        WorkerStage::Billing { .. } => "billing",
        WorkerStage::Fenced => "refused",
    }
}

/// The display name of a node's role: the protocol's own name, or else follower, candidate or leader.
pub fn role_title(words: &Words, role_state: &RoleState) -> String {
    let common = match role_state.role {
        Role::Follower => "follower",
        Role::Candidate => "candidate",
        Role::Leader => "leader",
    };
    let id = if role_state.label_id.is_empty() { common } else { role_state.label_id };
    words.find(&format!("title.{id}")).map_or_else(|| fallback_name(id), Into::into)
}

fn describe_work(words: &Words, sim: &dyn Simulation, process: ProcessId, number: u64, stage: WorkerStage) -> String {
    let job = sim.workload().job;
    // `number` is the latest item that the leader knew of, and it works on the next one.
    let next = if let WorkerStage::Processing { number, .. } | WorkerStage::AwaitingAck { number, .. } = stage {
        display_number(job, number)
    } else {
        number + 1
    };
    words.sentence("works", stage_id(stage), |key| match key {
        "at" => Some(process.to_string()),
        "item" => Some(item_name(job, next)),
        _ => None,
    })
}

/// Describes a client request to `process` for the event log, using the catalog message `event.<id>`. `value` is the
/// request's text, a `ShortText` packed into an integer.
fn describe_request(words: &Words, process: ProcessId, id: &str, value: u64) -> String {
    words.sentence("event", id, |key| match key {
        "at" => Some(process.to_string()),
        "value" => Some(ShortText::from_u64(value).to_string()),
        _ => None,
    })
}

/// Describes the response to a client request in the event log. `result` is the value that a read returned, if known.
fn describe_response(words: &Words, process: ProcessId, response: Response, result: Option<String>) -> String {
    let (id, index, reason_text) = match response {
        Response::Written { index } => ("written", index, None),
        Response::Read { as_of } => (if result.is_some() { "found" } else { "read" }, as_of, None),
        Response::Rejected(reason) => ("refused", 0, Some(words.name("reason", reason.0))),
        Response::Unknown(reason) => ("unknown", 0, Some(words.name("reason", reason.0))),
    };
    words.sentence("event", id, |key| match key {
        "at" => Some(process.to_string()),
        "index" => Some(format_number(index)),
        "why" => reason_text.clone(),
        "found" => result.clone(),
        _ => None,
    })
}

/// The text for the placeholder `key` in the description of a protocol event or violation. `at` yields the name of
/// `process`, and `0` to `2` yield that element of `numbers`. `None` for any other key.
pub fn numbered_argument(process: ProcessId, numbers: &[u64; 3], key: &str) -> Option<String> {
    match key {
        "at" => Some(process.to_string()),
        "0" | "1" | "2" => key.parse::<usize>().ok().map(|index| format_number(numbers[index])),
        _ => None,
    }
}

fn describe_message(words: &Words, sim: &dyn Simulation, message: &MessageRef, verb: &str) -> String {
    let Some(kind) = message_kind(sim, message.kind) else { return String::new() };
    let field = |key: &str| format_field(kind, &message.values, key);
    // If ballots aren't unique to a proposer, their proposer field is 0, which is not a node.
    let ballot = |round: &str, proposer: &str| match kind.field(&message.values, proposer) {
        None | Some(0 | ABSENT) => field(round),
        Some(proposer) => Some(format!("{}·N{proposer}", field(round)?)),
    };
    let value = |key: &str| match key {
        "from" => Some(message.from.to_string()),
        "to" => Some(message.to.to_string()),
        "message" => Some(with_article(&words.name("message", kind.id))),
        "name" => Some(words.name("message", kind.id)),
        // The field holds a node's number, but the ring's Election message carries that node's ID.
        "candidate" if kind.fields.first() == Some(&key) => {
            Some(sim.labels().ids.of_number(message.values[0]).to_string())
        }
        // A Paxos token is a whole ballot: the round and the proposer.
        "ballot" | "token" | "seen" => ballot(key, "by"),
        "accepted_ballot" => ballot(key, "accepted_by"),
        "promised" => ballot(key, "promised_by"),
        _ => field(key),
    };
    let lacks_token = kind.fields.contains(&"token") && value("token").is_none();
    // A leader field of 0 means no leader.
    let lacks_leader = field("leader").is_some_and(|leader| leader == "0");
    let special = match field("leased").as_deref() {
        Some("1") => Some("leased"),
        _ => (lacks_token || lacks_leader).then_some("without"),
    };
    let special = special.and_then(|special| words.message(&format!("message.{}.{verb}.{special}", kind.id)));
    match special.or_else(|| words.message(&format!("message.{}.{verb}", kind.id))) {
        Some(template) => template.format(value),
        None => sentence_case(&words.sentence("event", verb, value)),
    }
}

fn format_field(kind: &MessageKind, values: &[u64], key: &str) -> Option<String> {
    let index = kind.fields.iter().position(|field| *field == key)?;
    let number = *values.get(index)?;
    (number != ABSENT).then(|| format_field_value(kind, key, number))
}

/// Formats one field of a message. The value in a Paxos message is a client's text, packed into the number.
pub fn format_field_value(kind: &MessageKind, field: &str, number: u64) -> String {
    let is_text = field == "value" && number != 0 && kind.fields.contains(&"ballot");
    if is_text { printable(&ShortText::from_u64(number).to_string()) } else { format_number(number) }
}

/// Why an action had no effect, given its `ActionFailed` event.
fn refusal_reason(sim: &dyn Simulation, event: &Event) -> Reason {
    event.cause.and_then(|cause| sim.history().event(cause)?.reason).unwrap_or(Reason("nothing_to_do"))
}

/// The id under which the translation catalog describes why a message was lost, such as `cut`.
pub fn loss_id(loss: LossReason) -> &'static str {
    match loss {
        LossReason::LinkCut => "cut",
        LossReason::Random => "chance",
        LossReason::Dropped => "dropped",
        LossReason::ReceiverDown => "receiver_down",
        LossReason::ConnectionReset => "connection_broke",
    }
}
