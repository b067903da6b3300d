//! Selects the nodes to offer as choices, and writes the text shown for each before and after the answer.

use super::fork::Fork;
use super::node_table::{deciding_rows, format_row};
use super::timeouts::{is_timeout_race, running_timeouts};
use crate::facts::{floor_to_ms, is_transition_to};
use conclave_engine::sim::cluster::term_and_role::Role;
use conclave_engine::sim::network::message::Purpose;
use conclave_engine::sim::{EventKind, ProcessId, Status};
use conclave_text::{catalog, format_duration, format_instant, format_number, message_kind, t};

/// Looks up the localized text `id` for a prediction question and fills in its variables from the (name, value) pairs
/// in `values`. The id `ask.winner` selects the translation `predict-ask-winner`.
pub fn format_message(id: &str, values: &[(&str, String)]) -> String {
    let id = format!("predict-{}", id.replace('.', "-"));
    let value = |key: &str| values.iter().find(|(name, _)| *name == key).map(|(_, value)| value.clone());
    catalog::find(&id).map_or(id, |message| message.format(value))
}

/// Summarizes a node's state for the line under its name: its timeout and log length if `shows_timeout`, and otherwise
/// the values by which the algorithm ranks it.
pub fn node_detail(fork: &Fork, node: ProcessId, shows_timeout: bool) -> String {
    let sim = fork.sim.as_ref();
    match sim.node(node).status() {
        Status::Down => return format_message("choice.node.down", &[]),
        Status::Paused => return format_message("choice.node.paused", &[]),
        Status::Up => {}
    }
    let inspection = sim.inspect(node);
    if inspection.role_state.role == Role::Leader {
        return format_message("choice.node.leads", &[]);
    }
    if !shows_timeout {
        let describe = |id: &&str| {
            let value = format_row(&fork.words, &inspection, id)?;
            Some(t!("predict-fact-value", name = fork.words.name("row", id), value))
        };
        return deciding_rows(std::slice::from_ref(&inspection))
            .iter()
            .filter_map(describe)
            .collect::<Vec<_>>()
            .join(" ");
    }
    let mut parts = Vec::new();
    if let Some(timeout) = running_timeouts(sim).iter().find(|timeout| timeout.node == node) {
        parts.push(format_message("choice.node.timer", &[("span", format_duration(floor_to_ms(timeout.remaining)))]));
    }
    if let Some(end) = inspection.log_end {
        parts.push(format_message("choice.node.log", &[("count", format_number(end.length as u64))]));
    }
    parts.join(" ")
}

/// Picks up to `max` nodes as choices: first the `preferred` ones, then the highest-numbered node (learners often
/// expect it to win), then the rest in order.
pub fn pick_nodes(fork: &Fork, preferred: &[Option<ProcessId>], max: usize) -> Vec<ProcessId> {
    let mut chosen: Vec<ProcessId> = Vec::new();
    let nodes = || fork.sim.topology().nodes();
    for process in preferred.iter().flatten().copied().chain(nodes().last()).chain(nodes()) {
        if chosen.len() < max && process.is_node() && !chosen.contains(&process) {
            chosen.push(process);
        }
    }
    chosen.sort_unstable();
    chosen
}

/// Explains why `node` did not become leader, based on the events after the moment that the question is asked. `None`
/// if the node is running and the algorithm ranks nodes, so that it makes no difference who started an election.
pub fn explain_loss(fork: &Fork, node: ProcessId) -> Option<String> {
    let name = node.to_string();
    let candidacy =
        fork.new_events().find(|event| event.process == node && is_transition_to(&event.kind, Role::Candidate));
    let refusal = fork.new_events().find_map(|event| match event.kind {
        EventKind::Delivered { message }
            if message.from == node && event.process != node && is_vote_request(fork, message.kind) =>
        {
            event.reason.filter(|_| candidacy.is_some()).map(|reason| (event.process, reason))
        }
        _ => None,
    });
    let is_down = fork.sim.node(node).status() == Status::Down;
    Some(match (is_down, refusal, candidacy) {
        (true, _, None) => format_message("why.down", &[("who", name)]),
        _ if !is_timeout_race(fork.sim.as_ref()) => return None,
        (_, Some((voter, reason)), _) => format_message(
            "why.refused",
            &[("who", name), ("by", voter.to_string()), ("reason", fork.words.name("reason", reason.0))],
        ),
        (_, None, Some(event)) => format_message("why.lost", &[("who", name), ("at", format_instant(event.at))]),
        _ => format_message("why.not_candidate", &[("who", name)]),
    })
}

/// Whether messages of this kind request a vote, as Raft's RequestVote does.
fn is_vote_request(fork: &Fork, kind: u8) -> bool {
    message_kind(fork.sim.as_ref(), kind).is_some_and(|kind| kind.has_purpose(Purpose::Candidacy))
}
