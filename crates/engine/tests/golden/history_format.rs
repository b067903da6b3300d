//! Formats a history as text, one event per line. Events within a step are indented below the event that started it.

use conclave_engine::sim::network::message::{ABSENT, MessageKind};
use conclave_engine::sim::{
    Event, EventKind, Fault, Initiator, LossReason, MessageRef, Micros, Response, ShortText, Simulation,
};
use std::fmt::{Debug, Write};

pub fn format_history(world: &dyn Simulation) -> String {
    let mut text = String::new();
    for event in world.history().events() {
        let indent = if event.starts_step { "" } else { "  " };
        let _ = write!(text, "{}  {indent}{} {}", format_time(event.at), event.process, format_event(event, world));
        if let Some(rule) = event.rule {
            let _ = write!(text, "  [{rule}]");
        }
        if let Some(reason) = event.reason {
            let _ = write!(text, "  ({reason})");
        }
        text.push('\n');
    }
    let _ = writeln!(text, "digest {:016x}", world.history().digest());
    text
}

/// Formats a time as milliseconds with three decimals.
fn format_time(at: Micros) -> String {
    format!("{:>5}.{:03}", at / 1_000, at % 1_000)
}

fn format_event(event: &Event, world: &dyn Simulation) -> String {
    let name = |message: &MessageRef| format_message(message, world.message_kinds());
    let timer = |timer: u8| world.timer_names()[usize::from(timer)];
    match event.kind {
        EventKind::Started { incarnation } => format!("starts, life {incarnation}"),
        EventKind::Crashed => "crashes".into(),
        EventKind::Wiped => "loses its disk".into(),
        EventKind::Paused { random: is_random } => if is_random { "freezes by chance" } else { "freezes" }.into(),
        EventKind::Resumed { timers_first } => {
            if timers_first { "wakes, timers first" } else { "wakes, inbox first" }.into()
        }
        EventKind::Sent { message, arrives_at: Some(at), .. } => {
            format!("sends {} to {}, arrives {}", name(&message), message.to, format_time(at).trim_start())
        }
        EventKind::Sent { message, loss: lost, .. } => {
            format!("sends {} to {}, {}", name(&message), message.to, format_loss(lost))
        }
        EventKind::Delivered { message } => format!("gets {} from {}", name(&message), message.from),
        EventKind::Queued { message } => format!("frozen, {} from {} waits", name(&message), message.from),
        EventKind::Lost { message, reason } => {
            format!("{} from {} {}", name(&message), message.from, format_loss(Some(reason)))
        }
        EventKind::TimerFired { timer: fired } => format!("timer {} runs out", timer(fired)),
        EventKind::Persisted { write_id } => format!("write {write_id} is durable"),
        EventKind::LinkChanged { peer, up } => format!("connection to {peer} {}", if up { "up" } else { "down" }),
        EventKind::RoleChanged(role_state) => {
            let term = role_state.term.map_or("-".to_string(), |term| term.to_string());
            let follows = role_state.leader.map_or("nobody".to_string(), |process| process.to_string());
            format!("is {} in reign {term}, follows {follows}", role_state.label_id)
        }
        EventKind::Note(note) => format!("tells {} {:?}", note.id(), note.numbers()),
        EventKind::ClientRequest { id, is_read: read, value } => {
            let verb = if read { "to read" } else { "to write" };
            format!("is asked {verb} \"{}\", request {id}", ShortText::from_u64(value))
        }
        EventKind::ClientResponse { id, response } => match response {
            Response::Written { index } => format!("answers request {id}: written at {index}"),
            Response::Read { as_of } => format!("answers request {id}: read as of {as_of}"),
            Response::Rejected(reason) => format!("answers request {id}: refused, {reason}"),
            Response::Unknown(reason) => format!("answers request {id}: unknown, {reason}"),
        },
        EventKind::Action { index: action } => {
            let action = &world.history().actions[action as usize];
            let initiator = if action.initiator == Initiator::Script { "script" } else { "visitor" };
            match &action.fault {
                Fault::Write(value, target) => format!("{initiator}: write \"{value}\" at {}", recorded_debug(target)),
                fault => format!("{initiator}: {}", recorded_debug(fault)),
            }
        }
        ref other => recorded_debug(other),
    }
}

fn format_message(message: &MessageRef, kinds: &[MessageKind]) -> String {
    let Some(kind) = kinds.get(usize::from(message.kind)) else { return format!("kind {}", message.kind) };
    let fields = kind.fields.iter().zip(message.values).filter(|&(_, value)| value != ABSENT);
    let fields: Vec<String> = fields.map(|(field, value)| format!("{field} {value}")).collect();
    format!("{}({})", kind.id, fields.join(", "))
}

fn format_loss(lost: Option<LossReason>) -> &'static str {
    match lost {
        Some(LossReason::LinkCut) => "lost: the link is cut",
        Some(LossReason::Random) => "lost by chance",
        Some(LossReason::Dropped) => "dropped",
        Some(LossReason::ReceiverDown) => "lost: the receiver is down",
        Some(LossReason::ConnectionReset) => "lost: the connection broke",
        None => "waits for the connection",
    }
}

/// The `Debug` form of a value, with the type and variant names that the golden files were recorded with.
fn recorded_debug(value: &dyn Debug) -> String {
    let names = [
        ("Process", "At"),
        ("ChangeMember", "Member"),
        ("SetVoters", "Voters"),
        ("Random", "Either"),
        ("ShortText", "Word"),
        ("ActionFailed", "NotActed"),
    ];
    names.iter().fold(format!("{value:?}"), |text, (current, recorded)| text.replace(current, recorded))
}
