//! Queries the state of a run by path, such as `leader`, `N3.term`, `store.refused` or `sent.vote_request`. Claims and
//! captions both use these facts, which keeps lesson text consistent with the simulation.

mod claim;
mod process_facts;
mod status_ids;
mod system_facts;

pub use claim::Claim;
pub(crate) use claim::{claims, compare};
pub(crate) use process_facts::resolve_name;

use conclave_engine::sim::cluster::term_and_role::{Role, Term};
use conclave_engine::sim::{
    ClientHistory, Event, EventKind, Field, FieldKind, LedgerEntry, MILLISECOND, MessageCounts, Micros, Node,
    ProcessId, Reason, Response, Settings, Simulation, Value, WriteOutcome, check_linearizability,
};
use conclave_text::{format_duration, format_nodes, format_number, format_percent, message_kind, read_value, t};
use process_facts::process_fact;

/// A value of a run that lessons look up by a path such as `leader` or `N3.term`, to show in a caption or to assert on.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Fact {
    Number(u64),
    /// A non-numeric value, such as a node name, spelled as in a lesson's assertions (claims).
    Text(String),
    /// The path is valid but has no value now, such as `leader` during an election.
    Empty,
}

impl Fact {
    /// Formats the value for display in a lesson's caption, in the user's language.
    pub(crate) fn to_display_text(&self) -> String {
        match self {
            Fact::Number(number) => format_number(*number),
            Fact::Text(text) => text.clone(),
            Fact::Empty => t!("number-no-nodes").into(),
        }
    }

    /// Formats the value for comparison in a lesson's assertions (claims).
    pub(crate) fn to_claim_text(&self) -> String {
        match self {
            Fact::Number(number) => number.to_string(),
            Fact::Text(text) => text.clone(),
            Fact::Empty => "none".into(),
        }
    }
}

/// The run's current value at `path`, such as `leader` or `N3.term`, or `None` if the path is unknown.
pub fn lookup(sim: &dyn Simulation, path: &str) -> Option<Fact> {
    let (head, rest) = path.split_once('.').unwrap_or((path, ""));
    let facts = sim.facts();
    match (head, rest) {
        ("now", "") => number(sim.now() / MILLISECOND),
        ("nodes", "") => number(u64::from(sim.topology().nodes)),
        ("quorum", "") => number(sim.members().quorum() as u64),
        ("up", "") => count(sim.nodes_where(Node::is_up).nodes()),
        ("down", "") => count(sim.nodes_where(Node::is_down).nodes()),
        ("down", "list") => list(sim.nodes_where(Node::is_down).nodes()),
        ("leaders", _) => count_or_list(rest, facts.claimed_leaders().nodes()),
        ("candidates", _) => count_or_list(rest, nodes_with_role(sim, Role::Candidate)),
        ("followers", _) => count_or_list(rest, followers(sim)),
        ("reign", "") => term(nodes(sim).filter_map(|node| sim.inspect(node).role_state.term).max()),
        ("chosen", "") => {
            let chosen = sim.inspect(ProcessId::Node(1)).acceptor?.truly_chosen;
            Some(chosen.map_or(Fact::Empty, |(_, value)| Fact::Text(value)))
        }
        ("tenures", "") => number(facts.tenures().len() as u64),
        ("leaderless", "") => text(format_duration(floor_to_ms(facts.time_without_running_leader()))),
        ("two_leaders", "") => text(format_duration(floor_to_ms(facts.time_with_rival_claims()))),
        ("two_leaders", "ms") => number(facts.time_with_rival_claims() / MILLISECOND),
        ("since_fault", "") => text(format_duration(floor_to_ms(sim.now() - sim.history().actions.last()?.at))),
        ("acts", "") => number(sim.history().actions.len() as u64),
        ("elections", "") => number(facts.candidate_transitions()),
        ("cost", key) => election_fact(sim, key),
        ("answers", "stale") => number(check_linearizability(sim.clients()).stale_reads.len() as u64),
        ("answers", "found") => Some(last_read_value(sim.clients()).map_or(Fact::Empty, Fact::Text)),
        ("answers", id) => count_events(
            sim,
            |kind| matches!(kind, EventKind::ClientResponse { response, .. } if response_id(response) == id),
        ),
        ("told", id) => count_events(sim, |kind| matches!(kind, EventKind::Note(note) if note.id() == id)),
        ("sent", kind) => message_count(sim, kind, |counts| counts.sent),
        ("lost", kind) => message_count(sim, kind, |counts| counts.lost),
        ("delivered", kind) => message_count(sim, kind, |counts| counts.delivered),
        ("flying", kind) => number(in_flight_count(sim, kind)),
        ("step", key) => step_fact(sim, key),
        ("store", key) => store_fact(sim, key),
        ("app", key) => system_facts::app_fact(sim, key),
        ("charges", key) => system_facts::charge_fact(sim, key),
        ("promise", id) => status_ids::invariant_status_id(sim, id).map(|status_id| Fact::Text(status_id.into())),
        ("broken", "") => number(status_ids::violation_count(sim)),
        ("setting", key) => protocol_setting(sim, key),
        ("wires", key) => setting(&sim.network().config, key),
        ("work", key) => setting(&sim.workload(), key),
        _ => process_fact(sim, head, rest),
    }
}

/// The messages of the latest election alone: all of them, those to crashed nodes, or those of the kind `key`.
fn election_fact(sim: &dyn Simulation, key: &str) -> Option<Fact> {
    let election = sim.facts().elections().all().next_back().cloned().unwrap_or_default();
    match key {
        "messages" => number(election.messages.total()),
        "to_crashed" => number(election.to_crashed.total()),
        kind => number(election.messages.of(sim.message_kinds().iter().find(|it| it.id == kind)?.id)),
    }
}

fn number(number: u64) -> Option<Fact> {
    Some(Fact::Number(number))
}

fn text(text: String) -> Option<Fact> {
    Some(Fact::Text(text))
}

fn process(process: Option<ProcessId>) -> Fact {
    process.map_or(Fact::Empty, |process| Fact::Text(process.to_string()))
}

fn term(term: Option<Term>) -> Option<Fact> {
    Some(match term {
        None => Fact::Empty,
        Some(Term { number, node: 0 }) => Fact::Number(number),
        Some(term) => Fact::Text(term.to_string()),
    })
}

fn count(processes: impl Iterator<Item = ProcessId>) -> Option<Fact> {
    number(processes.count() as u64)
}

fn list(processes: impl Iterator<Item = ProcessId>) -> Option<Fact> {
    let processes: Vec<ProcessId> = processes.collect();
    if processes.is_empty() { Some(Fact::Empty) } else { text(format_nodes(&processes)) }
}

/// Counts the processes if the path suffix `rest` is empty (`leaders`), or lists them if it is `list` (`leaders.list`).
fn count_or_list(rest: &str, processes: impl Iterator<Item = ProcessId>) -> Option<Fact> {
    match rest {
        "" => count(processes),
        "list" => list(processes),
        _ => None,
    }
}

fn nodes(sim: &dyn Simulation) -> impl Iterator<Item = ProcessId> + use<> {
    sim.topology().nodes()
}

pub fn nodes_with_role(sim: &dyn Simulation, role: Role) -> impl Iterator<Item = ProcessId> {
    sim.nodes_where(|node| !node.is_down() && node.role() == role).nodes()
}

/// Live nodes that follow the most recent leader.
fn followers(sim: &dyn Simulation) -> impl Iterator<Item = ProcessId> {
    let leader = sim.leader();
    sim.nodes_where(|node| leader.is_some_and(|leader| leader != node.id()) && node.known_leader() == leader).nodes()
}

pub fn floor_to_ms(duration: Micros) -> Micros {
    duration / MILLISECOND * MILLISECOND
}

fn count_events(sim: &dyn Simulation, is_match: impl Fn(&EventKind) -> bool) -> Option<Fact> {
    number(sim.history().events().filter(|event| is_match(&event.kind)).count() as u64)
}

/// The value returned by the most recent read.
fn last_read_value(clients: &ClientHistory) -> Option<String> {
    let reads = clients.all().filter_map(|(_, request)| Some((request.completed?, read_value(request)?)));
    reads.max().map(|(_, value)| value)
}

/// The id by which lesson assertions refer to a response to a client, such as `written` or `refused`.
pub fn response_id(response: &Response) -> &'static str {
    match response {
        Response::Written { .. } => "written",
        Response::Read { .. } => "read",
        Response::Rejected(_) => "refused",
        Response::Unknown(_) => "unknown",
    }
}

pub fn is_transition_to(kind: &EventKind, role: Role) -> bool {
    matches!(kind, EventKind::RoleChanged(role_state) if role_state.role == role)
}

/// The total of one statistic (`counter`) for the message kinds in `kind`: an id, ids joined by `+`, or `all`.
fn message_count(sim: &dyn Simulation, kind: &str, counter: fn(&MessageCounts) -> u64) -> Option<Fact> {
    let count_kind = |index: u8| counter(&sim.message_counts(index));
    if kind == "all" {
        return number(counter(&sim.total_message_counts()));
    }
    number(kind.split('+').map(|id| kind_index(sim, id).map(count_kind)).sum::<Option<u64>>()?)
}

fn kind_index(sim: &dyn Simulation, id: &str) -> Option<u8> {
    (0..=u8::MAX).find(|&number| message_kind(sim, number).is_some_and(|kind| kind.id == id))
}

/// Number of in-flight messages of this kind, or of any kind for `all`.
fn in_flight_count(sim: &dyn Simulation, kind: &str) -> u64 {
    let index = kind_index(sim, kind);
    let flights = sim.messages_in_flight();
    flights.filter(|flight| kind == "all" || Some(flight.message.kind) == index).count() as u64
}

/// Looks up a property of the most recent simulation step, for paths such as `step.delivered` or `step.reason`.
fn step_fact(sim: &dyn Simulation, key: &str) -> Option<Fact> {
    let history = sim.history();
    let first = history.event(sim.last_step().first_event)?;
    let mut events = (first.id..history.end()).filter_map(|id| history.event(id));
    let response = |event: &Event| match event.kind {
        EventKind::ClientResponse { response, .. } => Some(response_id(&response)),
        _ => None,
    };
    Some(match (key, first.kind) {
        ("at", _) => process(Some(first.process)),
        ("delivered", EventKind::Delivered { message }) => Fact::Text(message_kind(sim, message.kind)?.id.into()),
        ("from", EventKind::Delivered { message }) => process(Some(message.from)),
        ("timer", EventKind::TimerFired { timer }) => {
            Fact::Text(sim.timer_names().get(usize::from(timer)).copied().unwrap_or("timer").into())
        }
        ("delivered" | "from" | "timer", _) => Fact::Empty,
        ("rule", _) => first.rule.map_or(Fact::Empty, |rule| Fact::Text(rule.to_string())),
        ("reason", _) => first.reason.map_or(Fact::Empty, |Reason(id)| Fact::Text(id.into())),
        ("told", _) => events.find_map(Event::note).map_or(Fact::Empty, |note| Fact::Text(note.id().into())),
        ("number", _) => events.find_map(Event::note).map_or(Fact::Empty, |note| Fact::Number(note.numbers()[0])),
        ("answered", _) => events.find_map(response).map_or(Fact::Empty, |id| Fact::Text(id.into())),
        _ => return None,
    })
}

fn store_fact(sim: &dyn Simulation, key: &str) -> Option<Fact> {
    let store = sim.store();
    let stats = &store.stats;
    let last = store.ledger.back();
    match key {
        "highest" => term(store.highest_token),
        "fencing" if sim.is_store_fenced() && !store.config.fencing.is_faulty() => Some(Fact::Text("on".into())),
        "fencing" => setting(&store.config, "fencing"),
        "accepted" => number(stats.accepted),
        "refused" => number(stats.rejected),
        "corrupted" => number(stats.corrupted),
        "lost_updates" => number(stats.lost_updates),
        "double_runs" => number(stats.duplicate_runs),
        "missed_runs" => number(sim.facts().missed_runs()),
        "half_runs" => number(stats.unfinished_runs),
        "diverged" => number(stats.diverged),
        "rows" => number(store.ledger.len() as u64),
        "last" => Some(last.map_or(Fact::Empty, |row| Fact::Text(outcome_id(row.outcome).into()))),
        "last.writer" => Some(process(last.map(|row| row.writer))),
        "last.number" => number(last.map_or(0, |row| row.number)),
        "last.token" => last.map_or(Some(Fact::Empty), |row| term(row.token)),
        "last.victim" => Some(process(last.and_then(|row| row.conflict).map(|conflict| conflict.writer))),
        _ => writer_fact(sim, key),
    }
}

/// Counts the writes to the store with a given writer and outcome, for paths such as `store.N1.accepted`.
fn writer_fact(sim: &dyn Simulation, key: &str) -> Option<Fact> {
    let (name, outcome) = key.split_once('.')?;
    let writer = resolve_name(sim, name)??;
    let is_match = |row: &&LedgerEntry| row.writer == writer && outcome_id(row.outcome) == outcome;
    number(sim.store().ledger.iter().filter(is_match).count() as u64)
}

/// The id by which lesson assertions refer to the outcome of a write to the store, such as `accepted`.
pub fn outcome_id(outcome: WriteOutcome) -> &'static str {
    match outcome {
        WriteOutcome::Accepted => "accepted",
        WriteOutcome::Duplicate => "repeated",
        WriteOutcome::Rejected => "refused",
        WriteOutcome::Stale => "stale",
        WriteOutcome::Overwrote => "overwrote",
    }
}

fn protocol_setting(sim: &dyn Simulation, key: &str) -> Option<Fact> {
    let (id, suffix) = key.split_once('.').unwrap_or((key, ""));
    let field = sim.setting_fields().iter().find(|field| field.id == id)?;
    value(sim.setting(ProcessId::Node(1), field.key), field, suffix)
}

fn setting<S: Settings>(settings: &S, key: &str) -> Option<Fact> {
    let (id, suffix) = key.split_once('.').unwrap_or((key, ""));
    let field = S::FIELDS.iter().find(|field| field.id == id)?;
    value(settings.value(field.key), field, suffix)
}

/// Converts the value of the setting `field` for use in lesson captions and assertions. `suffix` selects `low` or
/// `high` of a range, or `ms` for a duration as a number. `None` if the suffix does not apply.
fn value(value: Value, field: &Field, suffix: &str) -> Option<Fact> {
    match (value, suffix) {
        (Value::Bool(on), "") => text(if on { t!("action-value-on") } else { t!("action-value-off") }.into()),
        (Value::Duration(time), "") => text(format_duration(time)),
        (Value::Duration(time), "ms") => number(time / MILLISECOND),
        (Value::Range(low, high), "") if low == high => text(format_duration(low)),
        (Value::Range(low, high), "") => {
            text(t!("action-value-range", low = format_duration(low), high = format_duration(high)))
        }
        (Value::Range(low, _), "low") => text(format_duration(low)),
        (Value::Range(_, high), "high") => text(format_duration(high)),
        (Value::Count(count), "") => number(count),
        (Value::Probability(probability), "") => text(format_percent(probability)),
        (Value::Choice(choice), "") => match field.kind {
            FieldKind::Choice(choices) => choices.get(usize::from(choice)).map(|id| Fact::Text((*id).into())),
            _ => None,
        },
        _ => None,
    }
}
