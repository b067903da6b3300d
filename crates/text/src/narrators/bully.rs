//! Says which Bully candidates can still win, and why a node became coordinator.

use super::{Narrator, Win};
use crate::connectivity::reachable_voters;
use crate::formatting::append_sentence;
use crate::{format_nodes, t};
use conclave_engine::sim::{ProcessId, Simulation, Value, field_by_id};

pub fn narrator() -> Narrator {
    Narrator { candidates, ..Narrator::new(|win| Some(win_reason(win))) }
}

fn win_reason(win: &Win<'_>) -> String {
    let (node, (higher, all_down)) = (win.node, win.higher_nodes());
    if is_enabled(win.sim, node, "standby") {
        let is_first = win.predecessor.is_none() && node.number() == 1 && win.sim.facts().tenures().len() == 1;
        return if is_first { t!("bully-won-listed-first", node) } else { t!("bully-won-silence", node) };
    }
    match (higher.len(), all_down) {
        (0, _) => t!("bully-won-highest", node),
        _ if is_enabled(win.sim, node, "zen_discovery") => t!("bully-won-discovery", node),
        (count, true) => t!("bully-won-highest-running", node, higher = format_nodes(&higher), count),
        (_, false) => t!("bully-won-unanswered", node, higher = format_nodes(&higher)),
    }
}

/// Separates the candidates that have received an OK from those that can still win. `None` in Zen discovery,
/// which has no OK.
fn candidates(sim: &dyn Simulation, nodes: &[ProcessId]) -> Option<String> {
    let (unanswered, answered): (Vec<ProcessId>, Vec<ProcessId>) =
        nodes.iter().partition(|&&node| sim.inspect(node).waits_for.is_empty());
    let quorum = match setting(sim, *nodes.first()?, "quorum") {
        Some(Value::Count(quorum)) => quorum as usize,
        _ => 0,
    };
    if nodes.iter().all(|&node| reachable_voters(sim, node) < quorum) {
        return Some(t!("bully-no-quorum", quorum));
    }
    if is_enabled(sim, nodes[0], "zen_discovery") {
        return None;
    }
    let how_to_win = if quorum > 1 { t!("bully-how-to-win-quorum", quorum) } else { t!("bully-how-to-win").into() };
    if answered.is_empty() {
        let candidates = t!("headline-candidates", nodes = format_nodes(nodes), count = nodes.len());
        return Some(format!("{candidates} {how_to_win}"));
    }
    let mut text = t!("bully-answered", nodes = format_nodes(&answered), count = answered.len());
    if !unanswered.is_empty() {
        append_sentence(
            &mut text,
            &t!("bully-unanswered", nodes = format_nodes(&unanswered), count = unanswered.len()),
        );
    }
    append_sentence(&mut text, &how_to_win);
    Some(text)
}

fn setting(sim: &dyn Simulation, node: ProcessId, id: &str) -> Option<Value> {
    field_by_id(sim.setting_fields(), id).map(|field| sim.setting(node, field.key))
}

fn is_enabled(sim: &dyn Simulation, node: ProcessId, id: &str) -> bool {
    setting(sim, node, id) == Some(Value::Bool(true))
}
