//! Events as JSON Lines: one object per event, with the same field names for every protocol. See `docs/cli-output.md`.

use super::json_types::{AsString, ProcessField, ProcessJson, RoleStateJson, read_result};
use conclave_engine::playback::Recording;
use conclave_engine::scenarios::algorithm_registry::Algorithm;
use conclave_engine::sim::network::message::ABSENT;
use conclave_engine::sim::{
    ClusterLabels, Event, EventId, EventKind, Initiator, LossReason, MessageRef, Micros, RequestId, RequestOutcome,
    Response, Rule, ShortText, Simulation,
};
use conclave_formats::document::action_with_original_names;
use conclave_formats::syntax::parser::Json;
use serde::ser::SerializeMap;
use serde::{Serialize, Serializer};
use serde_json::value::RawValue;

/// The JSON line that lists a run's disabled protocol rules, printed before its events.
#[derive(Serialize)]
pub struct DisabledRulesLine {
    kind: &'static str,
    algorithm: &'static str,
    without: Vec<&'static str>,
}

impl DisabledRulesLine {
    /// Builds the output line that lists a run's disabled rules, or returns `None` if there are none.
    pub fn from_recording(recording: &Recording) -> Option<DisabledRulesLine> {
        let without = recording.disabled_rules();
        let algorithm = recording.scenario.algorithm.id();
        (!without.is_empty()).then_some(DisabledRulesLine { kind: "modified", algorithm, without })
    }
}

/// The JSON form of one event.
#[derive(Serialize)]
pub struct EventLine {
    at_us: Micros,
    kind: &'static str,
    event: EventId,
    #[serde(flatten)]
    process: ProcessField,
    #[serde(flatten)]
    details: EventDetails,
    cause: Option<EventId>,
    rule: Option<AsString<Rule>>,
    #[serde(skip_serializing_if = "Option::is_none")]
    reason: Option<&'static str>,
}

impl EventLine {
    pub fn new(event: &Event, simulation: &dyn Simulation, algorithm: Algorithm) -> EventLine {
        EventLine {
            at_us: event.at,
            kind: event_kind_id(&event.kind),
            event: event.id,
            process: event.process.into(),
            details: event_details(event.kind, simulation, algorithm),
            cause: event.cause,
            rule: event.rule.map(AsString),
            reason: event.reason.map(|reason| reason.0),
        }
    }
}

fn event_kind_id(kind: &EventKind) -> &'static str {
    match kind {
        EventKind::Started { .. } => "booted",
        EventKind::Crashed => "crashed",
        EventKind::Wiped => "wiped",
        EventKind::Paused { .. } => "paused",
        EventKind::Resumed { .. } => "resumed",
        EventKind::Sent { .. } => "sent",
        EventKind::Delivered { .. } => "delivered",
        EventKind::Queued { .. } => "waits",
        EventKind::Lost { .. } => "lost",
        EventKind::TimerFired { .. } => "timer",
        EventKind::Persisted { .. } => "saved",
        EventKind::LinkChanged { .. } => "link",
        EventKind::RoleChanged(_) => "became",
        EventKind::Note(_) => "told",
        EventKind::StoreApplied => "applies",
        EventKind::WorkloadStep { .. } => "works",
        EventKind::ClientRequest { .. } => "asked",
        EventKind::ClientResponse { .. } => "answered",
        EventKind::WriteLost { .. } => "write_lost",
        EventKind::WriteRecovered { .. } => "write_found",
        EventKind::Action { .. } => "acted",
        EventKind::ActionFailed => "not_acted",
    }
}

/// The fields that depend on the kind of event.
#[derive(Serialize)]
#[serde(untagged)]
enum EventDetails {
    Started {
        #[serde(rename = "life")]
        incarnation: u32,
    },
    Paused {
        #[serde(rename = "by_chance")]
        is_random: bool,
    },
    Resumed {
        order: &'static str,
    },
    Sent {
        message: MessageJson,
        arrives_us: Option<Micros>,
        #[serde(skip_serializing_if = "Option::is_none")]
        lost: Option<&'static str>,
    },
    Arrived {
        message: MessageJson,
    },
    Lost {
        message: MessageJson,
        lost: &'static str,
    },
    Timer {
        timer: &'static str,
    },
    Persisted {
        ticket: u32,
    },
    Link {
        peer: ProcessJson,
        up: bool,
    },
    RoleChanged(RoleStateJson),
    ProtocolEvent {
        #[serde(rename = "tale")]
        id: &'static str,
        numbers: [NumberOrText; 3],
        /// A log line or an error from custom code.
        #[serde(skip_serializing_if = "Option::is_none")]
        text: Option<String>,
    },
    WorkloadStep {
        number: u64,
    },
    Request {
        request: RequestId,
        read: bool,
        value: AsString<ShortText>,
    },
    Response {
        request: RequestId,
        #[serde(flatten)]
        response: ResponseJson,
        #[serde(skip_serializing_if = "Option::is_none")]
        found: Option<Option<AsString<ShortText>>>,
    },
    Write {
        request: RequestId,
        value: AsString<ShortText>,
    },
    Action {
        by: &'static str,
        #[serde(rename = "act")]
        action: Json,
        target: Option<ProcessJson>,
    },
    Empty {},
}

fn event_details(kind: EventKind, simulation: &dyn Simulation, algorithm: Algorithm) -> EventDetails {
    let to_json = |inner: MessageRef| {
        let [.., text_id] = inner.values;
        MessageJson { inner, algorithm, body: simulation.text(text_id).as_deref().and_then(parse_message_body) }
    };
    let to_text = |value| AsString(ShortText::from_u64(value));
    match kind {
        EventKind::Started { incarnation } => EventDetails::Started { incarnation },
        EventKind::Paused { random: is_random } => EventDetails::Paused { is_random },
        EventKind::Resumed { timers_first } => {
            EventDetails::Resumed { order: if timers_first { "timers first" } else { "inbox first" } }
        }
        EventKind::Sent { message, arrives_at, loss } => {
            EventDetails::Sent { message: to_json(message), arrives_us: arrives_at, lost: loss.map(loss_id) }
        }
        EventKind::Delivered { message } | EventKind::Queued { message } => {
            EventDetails::Arrived { message: to_json(message) }
        }
        EventKind::Lost { message, reason } => EventDetails::Lost { message: to_json(message), lost: loss_id(reason) },
        EventKind::TimerFired { timer } => {
            EventDetails::Timer { timer: simulation.timer_names().get(usize::from(timer)).copied().unwrap_or("") }
        }
        EventKind::Persisted { write_id: ticket } => EventDetails::Persisted { ticket },
        EventKind::LinkChanged { peer, up } => EventDetails::Link { peer: ProcessJson(peer), up },
        EventKind::RoleChanged(role_state) => EventDetails::RoleChanged(role_state.into()),
        EventKind::Note(note) => EventDetails::ProtocolEvent {
            id: note.id(),
            numbers: note.numbers().map(NumberOrText),
            text: note.script_text().and_then(|id| simulation.text(id)),
        },
        EventKind::WorkloadStep { number, .. } => EventDetails::WorkloadStep { number },
        EventKind::ClientRequest { id, is_read, value } => {
            EventDetails::Request { request: id, read: is_read, value: to_text(value) }
        }
        EventKind::ClientResponse { id, response } => {
            let found = match simulation.clients().request(id).map(|request| request.outcome) {
                Some(RequestOutcome::Read { found }) => found.map(read_result),
                _ => None,
            };
            EventDetails::Response { request: id, response: response.into(), found }
        }
        EventKind::WriteLost { id, value, .. } | EventKind::WriteRecovered { id, value } => {
            EventDetails::Write { request: id, value: to_text(value) }
        }
        EventKind::Action { index } => match simulation.history().actions.get(index as usize) {
            Some(action) => EventDetails::Action {
                by: if action.initiator == Initiator::Script { "script" } else { "visitor" },
                action: action_with_original_names(&action.fault, algorithm, &ClusterLabels::default()).into(),
                target: action.target.map(ProcessJson),
            },
            None => EventDetails::Empty {},
        },
        EventKind::Crashed | EventKind::Wiped | EventKind::StoreApplied | EventKind::ActionFailed => {
            EventDetails::Empty {}
        }
    }
}

struct MessageJson {
    inner: MessageRef,
    algorithm: Algorithm,
    /// The whole message, if custom code sent it.
    body: Option<Box<RawValue>>,
}

/// Converts a message's text back to JSON. `Simulation::text` writes unprintable characters as `\u{7f}`.
fn parse_message_body(text: &str) -> Option<Box<RawValue>> {
    let (mut json, mut rest) = (String::new(), text);
    while let Some((before, escape)) = rest.split_once('\\') {
        let (escape, after) = match escape.strip_prefix("u{").and_then(|digits| digits.split_once('}')) {
            Some((digits, after)) => (format!("u{digits:0>4}"), after),
            None => escape.split_at_checked(1).map(|(character, after)| (character.into(), after))?,
        };
        json.extend([before, "\\", &escape]);
        rest = after;
    }
    RawValue::from_string(json + rest).ok()
}

impl Serialize for MessageJson {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let kind = self.algorithm.message_kind(self.inner.kind);
        let mut map = serializer.serialize_map(None)?;
        map.serialize_entry("kind", kind.map_or("", |kind| kind.id))?;
        map.serialize_entry("from", &ProcessJson(self.inner.from))?;
        map.serialize_entry("to", &ProcessJson(self.inner.to))?;
        map.serialize_entry("nth", &self.inner.nth)?;
        for (name, &value) in kind.map_or(&[] as &[_], |kind| kind.fields).iter().zip(&self.inner.values) {
            let is_empty = *name == "value" && value == 0;
            map.serialize_entry(name, &NumberOrText(if is_empty { ABSENT } else { value }))?;
        }
        if let Some(body) = &self.body {
            map.serialize_entry("body", body)?;
        }
        map.end()
    }
}

/// A `u64` that holds either a number or, if its top byte is nonzero, a client's value as packed text. Packed values
/// are written as strings, because JSON parsers would round them.
struct NumberOrText(u64);

impl Serialize for NumberOrText {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        match self.0 {
            ABSENT => serializer.serialize_none(),
            packed if packed >> 56 > 0 => serializer.collect_str(&ShortText::from_u64(packed)),
            number => serializer.serialize_u64(number),
        }
    }
}

fn loss_id(reason: LossReason) -> &'static str {
    match reason {
        LossReason::LinkCut => "cut",
        LossReason::Random => "chance",
        LossReason::Dropped => "dropped",
        LossReason::ReceiverDown => "receiver_down",
        LossReason::ConnectionReset => "connection_broke",
    }
}

#[derive(Serialize)]
#[serde(tag = "answer", rename_all = "snake_case")]
enum ResponseJson {
    Written {
        index: u64,
    },
    Read {
        as_of: u64,
    },
    Refused {
        #[serde(rename = "why")]
        reason: &'static str,
    },
    Unknown {
        #[serde(rename = "why")]
        reason: &'static str,
    },
}

impl From<Response> for ResponseJson {
    fn from(response: Response) -> ResponseJson {
        match response {
            Response::Written { index } => ResponseJson::Written { index },
            Response::Read { as_of } => ResponseJson::Read { as_of },
            Response::Rejected(reason) => ResponseJson::Refused { reason: reason.0 },
            Response::Unknown(reason) => ResponseJson::Unknown { reason: reason.0 },
        }
    }
}
