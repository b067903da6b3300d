//! Builders for each kind of prediction question except `read`.

use super::error::PredictionError;
use super::fork::Fork;
use super::node_choices::{explain_loss, format_message, node_detail, pick_nodes};
use super::timeouts::{is_timeout_race, running_timeouts};
use super::{Choice, HORIZON, MAX_CHOICES, Question};
use crate::facts::{floor_to_ms, is_transition_to, nodes_with_role};
use conclave_engine::sim::cluster::term_and_role::{FencingToken, Role};
use conclave_engine::sim::{
    EventId, EventKind, Flight, MILLISECOND, Micros, ProcessId, QuorumCount, RequestId, Response, SECOND, ShortText,
    Simulation, Target, VoterStatus, WriteOutcome,
};
use conclave_formats::document::parse_duration;
use conclave_text::{format_duration, format_instant, format_nodes, message_kind, sentence_case, t};
use std::collections::BTreeSet;

pub(super) type QuestionResult = Result<Question, PredictionError>;

/// How long a simulated client waits for a response.
pub(super) const CLIENT_TIMEOUT: Micros = 20 * SECOND;

pub(super) fn choice(label: String, detail: String, feedback: String) -> Choice {
    Choice { label, detail, feedback }
}

/// Builds a prediction question about which node takes on `role` next in `fork`, a copy of the run. The choices are a
/// few nodes and "none".
fn which_node(mut fork: Fork, kind: &str, role: Role) -> QuestionResult {
    let shows_timeout = role == Role::Candidate || is_timeout_race(fork.sim.as_ref());
    let next_timeout = running_timeouts(fork.sim.as_ref()).into_iter().min_by_key(|timeout| timeout.remaining);
    let next_timeout = next_timeout.map(|timeout| timeout.node);
    let last_leader = fork.sim.facts().last_elected();
    let details: Vec<(ProcessId, String)> =
        fork.sim.topology().nodes().map(|node| (node, node_detail(&fork, node, shows_timeout))).collect();
    let from = fork.moment.events;
    fork.run_until(HORIZON, |sim| {
        let mut events = sim.history().events().rev().take_while(|event| event.id >= from && !event.starts_step);
        events.any(|event| is_transition_to(&event.kind, role))
    });
    let transition = first_transition(&fork, role);
    let nodes =
        pick_nodes(&fork, &[transition.map(|(process, ..)| process), next_timeout, last_leader], MAX_CHOICES - 1);
    let detail =
        |node: ProcessId| details.iter().find(|(other, _)| *other == node).map_or("", |(_, detail)| detail).to_owned();
    let horizon = || ("span", format_duration(HORIZON));
    let win_feedback = |process: ProcessId, at: Micros| {
        let id = if role == Role::Leader { "why.how_long" } else { "why.first" };
        let span = format_duration(floor_to_ms(at - fork.moment.at));
        format_message(id, &[("who", process.to_string()), ("at", format_instant(at)), ("span", span)])
    };
    let none_key = if role == Role::Leader { "why.no_leader" } else { "why.no_election" };
    let feedback = match transition {
        Some((process, _, at)) => win_feedback(process, at),
        None => format_message(none_key, &[horizon()]),
    };
    let node_choice = |&node: &ProcessId| {
        let has_won = transition.is_some_and(|(process, ..)| process == node);
        let loss = if has_won { None } else { explain_loss(&fork, node) };
        choice(node.to_string(), detail(node), loss.unwrap_or_else(|| feedback.clone()))
    };
    let mut choices: Vec<Choice> = nodes.iter().map(node_choice).collect();
    let none_label = format_message(&format!("choice.{kind}.none"), &[]);
    choices.push(choice(none_label, format_message(&format!("choice.{kind}.none.small"), &[horizon()]), feedback));
    let correct = match transition {
        Some((process, ..)) => nodes.iter().position(|&node| node == process),
        None => Some(nodes.len()),
    };
    let deciding_event = transition.map(|(_, event, _)| event);
    let prompt = format_message(&format!("ask.{kind}"), &[]);
    Ok(fork.into_question(prompt, choices, correct.unwrap_or(0), deciding_event))
}

fn first_transition(fork: &Fork, role: Role) -> Option<(ProcessId, EventId, Micros)> {
    let event = fork.new_events().find(|event| is_transition_to(&event.kind, role))?;
    Some((event.process, event.id, event.at))
}

/// Asks which node becomes leader next.
pub fn winner(fork: Fork) -> QuestionResult {
    which_node(fork, "winner", Role::Leader)
}

/// Asks which node starts an election first.
pub fn first(fork: Fork) -> QuestionResult {
    if nodes_with_role(fork.sim.as_ref(), Role::Candidate).next().is_some() {
        return Err(PredictionError::ElectionRunning);
    }
    which_node(fork, "first", Role::Candidate)
}

fn write_request_id(kind: &EventKind) -> Option<RequestId> {
    if let EventKind::ClientRequest { id, is_read: false, .. } = *kind { Some(id) } else { None }
}

fn is_response_to(kind: &EventKind, request_id: RequestId) -> bool {
    matches!(kind, EventKind::ClientResponse { id, .. } if *id == request_id)
}

/// Asks for the outcome of the pending write, or of the next write if none is pending.
pub fn write(mut fork: Fork) -> QuestionResult {
    let history = fork.sim.history();
    let last_write = history.events().rev().find_map(|event| write_request_id(&event.kind));
    let mut write_id = last_write.filter(|&id| !history.events().any(|event| is_response_to(&event.kind, id)));
    fork.run_until(CLIENT_TIMEOUT, |sim| {
        let history = sim.history();
        write_id = write_id.or_else(|| sim.last_step_events().find_map(|event| write_request_id(&event.kind)));
        write_id.is_some_and(|id| history.events().rev().take(64).any(|event| is_response_to(&event.kind, id)))
    });
    let Some(write_id) = write_id else { return Err(PredictionError::NoWrite) };
    let response = fork.sim.history().events().find_map(|event| match event.kind {
        EventKind::ClientResponse { id, response } if id == write_id => Some((event, response)),
        _ => None,
    });
    let value = fork.sim.clients().request(write_id).map(|write| ShortText::from_u64(write.value).to_string());
    let deciding_event = response.map(|(event, _)| event.id);
    let (correct, feedback) = match response {
        Some((event, response)) => {
            let (correct, id, reason) = match response {
                Response::Rejected(reason) => (1, "why.client_refused", Some(reason)),
                Response::Unknown(reason) => (2, "why.unknown", Some(reason)),
                _ => (0, "why.written", None),
            };
            let mut values = vec![("who", event.process.to_string()), ("at", format_instant(event.at))];
            values.extend(reason.map(|reason| ("reason", fork.words.name("reason", reason.0))));
            (correct, format_message(id, &values))
        }
        None => (2, format_message("why.silence", &[("span", format_duration(CLIENT_TIMEOUT))])),
    };
    let make_choice = |id: &str, detail: &str| {
        let label = format_message(&format!("choice.write.{id}"), &[]);
        choice(label, detail.into(), format_message(&format!("why.not.{id}"), &[]))
    };
    let unknown = make_choice("unknown", t!("predict-choice-write-unknown-small"));
    let mut choices = vec![make_choice("written", ""), make_choice("refused", ""), unknown];
    choices[correct].feedback = feedback;
    let prompt = format_message("ask.write", &[("value", value.unwrap_or_default())]);
    Ok(fork.into_question(prompt, choices, correct, deciding_event))
}

/// Asks how many votes the current candidate gets.
pub fn votes(mut fork: Fork) -> QuestionResult {
    let candidate = fork.sim.resolve(Target::Candidate).ok_or(PredictionError::NoCandidate)?;
    let inspection = fork.sim.inspect(candidate);
    let tally = inspection.quorum.filter(|tally| tally.binding).ok_or(PredictionError::NoVotes)?;
    let (term, needed) = (inspection.role_state.term, usize::from(tally.needed));
    let count_votes =
        |tally: &QuorumCount| tally.voters.iter().filter(|(_, vote)| *vote == VoterStatus::Counted).count();
    let mut max_votes = count_votes(&tally).max(1);
    let mut last_vote = None;
    fork.run_until(HORIZON, |sim| {
        let inspection = sim.inspect(candidate);
        let is_campaigning = inspection.role_state.role == Role::Candidate && inspection.role_state.term == term;
        if !is_campaigning {
            if inspection.role_state.role == Role::Leader && inspection.role_state.term == term {
                max_votes = needed.max(max_votes);
            }
            return true;
        }
        let count = inspection.quorum.as_ref().map_or(0, count_votes);
        if count > max_votes {
            max_votes = count;
            last_vote = Some(sim.last_step().first_event);
        }
        false
    });
    let feedback =
        format_message("why.votes", &[("at", format_instant(fork.sim.now())), ("count", max_votes.to_string())]);
    let make_choice = |id: &str, count: usize| {
        let values = [("count", count.to_string()), ("needed", needed.to_string())];
        choice(format_message(id, &values), format_message(&format!("{id}.small"), &values), feedback.clone())
    };
    // All winning counts share one choice, because a candidate stops counting once it has a quorum.
    let low = max_votes.min(needed.saturating_sub(MAX_CHOICES - 1)).max(1);
    let too_few = low..needed.min(low + MAX_CHOICES - 1);
    let correct = if max_votes < needed { max_votes - low } else { too_few.len() };
    let mut choices: Vec<Choice> = too_few.map(|count| make_choice("choice.votes.few", count)).collect();
    choices.push(make_choice("choice.votes.enough", needed));
    let prompt = format_message("ask.votes", &[("who", candidate.to_string())]);
    let win_event = first_transition(&fork, Role::Leader).map(|(_, event, _)| event);
    let deciding_event = if max_votes < needed { last_vote } else { win_event };
    Ok(fork.into_question(prompt, choices, correct, deciding_event))
}

/// The messages to offer as choices, in order of arrival. Only the first of each kind on each link is included.
pub(super) fn next_flights(sim: &dyn Simulation) -> Vec<Flight> {
    let mut flights: Vec<Flight> = sim.messages_in_flight().copied().collect();
    flights.sort_by_key(|flight| (flight.arrives_at, flight.sent_event));
    let mut seen = BTreeSet::new();
    flights.retain(|flight| seen.insert((flight.message.from, flight.message.to, flight.message.kind)));
    flights.truncate(MAX_CHOICES);
    flights
}

/// Asks which in-flight message is delivered first.
pub fn next(mut fork: Fork) -> QuestionResult {
    let flights = next_flights(fork.sim.as_ref());
    if flights.len() < 2 {
        return Err(PredictionError::TooFewMessages);
    }
    let keys: Vec<(ProcessId, ProcessId, u32)> =
        flights.iter().map(|flight| (flight.message.from, flight.message.to, flight.message.nth)).collect();
    let from = fork.moment.events;
    let arrival = |sim: &dyn Simulation| {
        sim.history().events().rev().take_while(|event| event.id >= from).find_map(|event| match event.kind {
            EventKind::Delivered { message } => {
                keys.iter().position(|&key| key == (message.from, message.to, message.nth)).map(|i| (i, event.id))
            }
            _ => None,
        })
    };
    fork.run_until(HORIZON, |sim| arrival(sim).is_some());
    let Some((index, event)) = arrival(fork.sim.as_ref()) else { return Err(PredictionError::NoDelivery) };
    let describe = |index: usize| {
        let message = flights[index].message;
        let name = message_kind(fork.sim.as_ref(), message.kind).map_or("", |kind| kind.id);
        (fork.words.name("message", name), message.from, message.to)
    };
    let at = fork.sim.history().event(event).map_or(0, |event| event.at);
    let (message, from, to) = describe(index);
    let values = [("at", format_instant(at)), ("message", message), ("from", from.to_string()), ("to", to.to_string())];
    let feedback = format_message("why.delivered", &values);
    let mut order: Vec<usize> = (0..flights.len()).collect();
    order.sort_by_key(|&index| keys[index]);
    let message_choice = |&index: &usize| {
        let (message, from, to) = describe(index);
        let label = t!("predict-choice-message-route", message = sentence_case(&message), from, to);
        let span = format_duration(floor_to_ms(flights[index].arrives_at - fork.moment.at));
        choice(label, t!("predict-choice-message-delay", span), feedback.clone())
    };
    let choices = order.iter().map(message_choice).collect();
    let correct = order.iter().position(|&other| other == index).unwrap_or(0);
    Ok(fork.into_question(format_message("ask.next", &[]), choices, correct, Some(event)))
}

/// Parses the duration in a question kind such as `leaders 500ms`. The default is one second.
pub(super) fn leaders_delay(text: &str) -> Result<Micros, PredictionError> {
    Ok(if text.is_empty() { SECOND } else { parse_duration(text)? })
}

/// Asks how many nodes act as leader once the duration `after` (default one second) has passed.
pub fn leaders(mut fork: Fork, after: &str) -> QuestionResult {
    let after = leaders_delay(after)?;
    fork.run_until(after, |_| false);
    let current_leaders: Vec<ProcessId> = fork.sim.facts().claimed_leaders().nodes().collect();
    let from = fork.moment.at;
    let tenures = fork.sim.facts().tenures();
    let changes = tenures.iter().flat_map(|t| [Some((t.from, t.process)), t.until.map(|until| (until, t.process))]);
    let last_change = changes.flatten().filter(|&(at, _)| at > from).max();
    let deciding_event = last_change.and_then(|(at, process)| {
        let mut events = fork.new_events().rev().filter(|event| event.at == at && event.process == process);
        Some(events.find(|event| matches!(event.kind, EventKind::RoleChanged(_) | EventKind::Crashed))?.id)
    });
    let (span, count) = (format_duration(after), current_leaders.len());
    let feedback = t!("predict-why-leaders", span, count, who = format_nodes(&current_leaders));
    let choices = (0..MAX_CHOICES).map(|count| choice(count.to_string(), String::new(), feedback.clone())).collect();
    let prompt = format_message("ask.leaders", &[("span", span)]);
    Ok(fork.into_question(prompt, choices, count.min(MAX_CHOICES - 1), deciding_event))
}

/// The highest fencing token that the store has seen, whether or not it enforces fencing.
pub(super) fn highest_token(sim: &dyn Simulation) -> Option<FencingToken> {
    let store = sim.store();
    store.ledger.iter().filter_map(|write| write.token).chain(store.highest_token).max()
}

/// Builds a question about whether the store accepts or rejects the next write that it receives.
pub fn store(mut fork: Fork) -> QuestionResult {
    let write_count = |sim: &dyn Simulation| {
        let stats = &sim.store().stats;
        stats.accepted + stats.rejected
    };
    let before = write_count(fork.sim.as_ref());
    if !fork.run_until(HORIZON, |sim| write_count(sim) > before) {
        return Err(PredictionError::NoStoreWrite);
    }
    let store = fork.sim.store();
    let Some(row) = store.ledger.back() else { return Err(PredictionError::StoreEmpty) };
    let (correct, id) = match row.outcome {
        WriteOutcome::Accepted | WriteOutcome::Duplicate => (0, "accepted"),
        WriteOutcome::Rejected => (1, "refused"),
        WriteOutcome::Stale | WriteOutcome::Overwrote => (2, "damage"),
    };
    let token = store.highest_token.map_or_else(String::new, |token| token.to_string());
    let values = [("at", format_instant(row.at)), ("who", row.writer.to_string()), ("token", token)];
    let feedback = format_message(&format!("why.store.{id}"), &values);
    let make_choice =
        |id: &str| choice(format_message(&format!("choice.store.{id}"), &[]), String::new(), feedback.clone());
    let choices = vec![make_choice("accepted"), make_choice("refused"), make_choice("damage")];
    let event = fork.sim.last_step().first_event;
    let prompt = match row.token {
        Some(token) => t!("predict-ask-store-token", who = row.writer, token = token.to_string()),
        None => t!("predict-ask-store", who = row.writer),
    };
    Ok(fork.into_question(prompt, choices, correct, Some(event)))
}

/// Boundaries of the duration ranges offered as choices when asking how long it takes to elect the next leader.
const BUCKET_BOUNDS: [Micros; 9] =
    [0, 30 * MILLISECOND, 100 * MILLISECOND, 300 * MILLISECOND, SECOND, 3 * SECOND, 10 * SECOND, 30 * SECOND, HORIZON];

fn bucket_of(elapsed: Micros) -> usize {
    BUCKET_BOUNDS[1..].partition_point(|&bound| bound <= elapsed).min(BUCKET_BOUNDS.len() - 2)
}

/// The (low, high) bounds of the correct choice in a "how long" question, if the next leader is elected after
/// `elapsed`.
pub(super) fn bucket_bounds(elapsed: Micros) -> (Micros, Micros) {
    let bucket = bucket_of(elapsed);
    (BUCKET_BOUNDS[bucket], BUCKET_BOUNDS[bucket + 1])
}

/// Asks how long it takes to elect the next leader.
pub fn how_long(mut fork: Fork) -> QuestionResult {
    let from = fork.moment.at;
    let seed = fork.sim.seed();
    let before = fork.sim.facts().tenures().len();
    fork.run_until(HORIZON, |sim| sim.facts().tenures().len() > before);
    let (process, event, at) = first_transition(&fork, Role::Leader).ok_or(PredictionError::NoLeader)?;
    let elapsed = at - from;
    let bucket = bucket_of(elapsed);
    // The seed varies the position of the correct answer among the four choices.
    let lowest = bucket.saturating_sub((seed % 4) as usize).min(BUCKET_BOUNDS.len() - 1 - MAX_CHOICES);
    let span = format_duration(floor_to_ms(elapsed));
    let feedback = format_message("why.how_long", &[("who", process.to_string()), ("span", span)]);
    let make_choice = |bucket: usize| {
        let values =
            [("low", format_duration(BUCKET_BOUNDS[bucket])), ("high", format_duration(BUCKET_BOUNDS[bucket + 1]))];
        let id = if bucket == 0 { "choice.how_long.under" } else { "choice.how_long.between" };
        choice(format_message(id, &values), String::new(), feedback.clone())
    };
    let choices = (lowest..lowest + MAX_CHOICES).map(make_choice).collect();
    Ok(fork.into_question(format_message("ask.how_long", &[]), choices, bucket - lowest, Some(event)))
}
