//! The prediction question about a client read.

use super::Choice;
use super::error::PredictionError;
use super::fork::Fork;
use super::node_choices::format_message;
use super::questions::{CLIENT_TIMEOUT, QuestionResult, choice};
use conclave_engine::sim::{
    ClientHistory, EventId, EventKind, Reason, RequestId, RequestOutcome, Response, ShortText, check_linearizability,
};
use conclave_text::{describe_stale_read, format_duration, format_instant, read_value, t};

/// How many values are offered as choices.
const MAX_VALUES: usize = 2;

/// Asks what the pending read returns, or the next read if none is pending.
pub fn read(mut fork: Fork) -> QuestionResult {
    let clients = fork.sim.clients();
    let before = clients.count();
    let pending =
        clients.all().filter(|(_, request)| request.is_read && request.outcome == RequestOutcome::Pending).last();
    let pending = pending.map(|(id, _)| id);
    let find_read = |clients: &ClientHistory| {
        let next = || clients.all().find(|&(id, request)| id > before && request.is_read).map(|(id, _)| id);
        pending.or_else(next)
    };
    fork.run_until(CLIENT_TIMEOUT, |sim| {
        let clients = sim.clients();
        find_read(clients).and_then(|id| clients.request(id)).is_some_and(|request| request.completed.is_some())
    });
    let clients = fork.sim.clients();
    let id = find_read(clients).ok_or(PredictionError::NoRead)?;
    let request = *clients.request(id).ok_or(PredictionError::NoRead)?;
    let returned = read_value(&request);
    let found_nothing = request.outcome == RequestOutcome::Read { found: Some(0) };
    let values = candidate_values(clients, ShortText::from_u64(request.value), returned.as_deref(), found_nothing);
    let at = request.completed.map_or_else(String::new, |(at, _)| format_instant(at));
    let response_args = [("who", request.process.to_string()), ("at", at)];
    let (correct, feedback) = match &returned {
        Some(returned) => {
            let violation = check_linearizability(clients).stale_reads.into_iter().find(|stale| stale.read == id);
            let fresh_feedback =
                || format_message("why.read", &[response_args.as_slice(), &[("value", returned.clone())]].concat());
            let correct = values.iter().position(|value| value == returned);
            (correct.unwrap_or(0), violation.map_or_else(fresh_feedback, |stale| describe_stale_read(clients, &stale)))
        }
        None if request.completed.is_some() => {
            let reason = failure_reason(&fork, id).map(|reason| fork.words.name("reason", reason.0));
            let args = [response_args.as_slice(), &[("reason", reason.unwrap_or_default())]].concat();
            (values.len(), format_message("why.client_refused", &args))
        }
        None => (values.len(), format_message("why.silence", &[("span", format_duration(CLIENT_TIMEOUT))])),
    };
    let value = |(index, value): (usize, &String)| {
        let detail = match index + 1 == values.len() {
            _ if found_nothing && index == 0 => "",
            true => t!("predict-choice-read-latest"),
            false => t!("predict-choice-read-earlier"),
        };
        choice(value.clone(), detail.into(), feedback.clone())
    };
    let mut choices: Vec<Choice> = values.iter().enumerate().map(value).collect();
    let (label, detail) = (t!("predict-choice-read-refused"), t!("predict-choice-read-refused-small"));
    choices.push(choice(label.into(), detail.into(), feedback.clone()));
    let prompt = format_message("ask.read", &[("who", request.process.to_string())]);
    let deciding_event: Option<EventId> = request.completed.map(|(_, event)| event);
    Ok(fork.into_question(prompt, choices, correct, deciding_event))
}

/// Answer choices for a read, oldest first: the last two written, or `returned` and the last one.
fn candidate_values(
    clients: &ClientHistory,
    key: ShortText,
    returned: Option<&str>,
    found_nothing: bool,
) -> Vec<String> {
    let writes =
        clients.all().filter(|(_, request)| !request.is_read && ShortText::from_u64(request.value).is_visible_to(key));
    let mut values: Vec<String> = writes.map(|(_, request)| ShortText::from_u64(request.value).to_string()).collect();
    if found_nothing {
        values.insert(0, t!("read-no-value").into());
    }
    while values.len() > MAX_VALUES {
        let oldest = values[0].as_str();
        values.remove(usize::from(returned == Some(oldest)));
    }
    values
}

fn failure_reason(fork: &Fork, request_id: RequestId) -> Option<Reason> {
    fork.sim.history().events().find_map(|event| match event.kind {
        EventKind::ClientResponse { id, response: Response::Rejected(reason) | Response::Unknown(reason) } => {
            (id == request_id).then_some(reason)
        }
        _ => None,
    })
}
