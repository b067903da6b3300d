//! Describes single-decree Paxos, which has no leader, by what its acceptors accept and which value is chosen.

use super::election_rows::describe_counts;
use conclave_engine::sim::cluster::term_and_role::Term;
use conclave_engine::sim::{AcceptorState, ProcessId, Simulation};
use conclave_text::{Words, format_nodes};
use std::collections::BTreeMap;

#[derive(Default)]
pub(super) struct Acceptances {
    /// The ballot and the value that each acceptor accepted last.
    latest: BTreeMap<ProcessId, (Term, String)>,
    is_chosen: bool,
}

impl Acceptances {
    /// The timeline's lines for what has changed since the last call.
    pub fn describe_changes(&mut self, simulation: &dyn Simulation) -> Vec<String> {
        let acceptors = acceptors(simulation);
        let is_up = |node| simulation.node(node).is_up();
        let chosen = chosen_value(&acceptors).filter(|_| !std::mem::replace(&mut self.is_chosen, true));
        let chosen = chosen.map(|(ballot, value)| {
            format!("\"{value}\" is chosen, because a majority has accepted it in ballot {ballot}.")
        });
        let changes = acceptors.into_iter().filter_map(|(node, acceptor)| {
            // A crash can undo an acceptance that wasn't on disk yet, which is no new acceptance.
            self.describe_change(node, acceptor).filter(|_| is_up(node))
        });
        changes.chain(chosen).collect()
    }

    fn describe_change(&mut self, node: ProcessId, acceptor: AcceptorState) -> Option<String> {
        let (ballot, value) = acceptor.accepted.zip(acceptor.accepted_value)?;
        let line = format!("{node} accepts \"{value}\" in ballot {ballot}");
        match self.latest.insert(node, (ballot, value.clone())) {
            Some((_, previous)) if previous != value => Some(format!("{line}, in place of \"{previous}\".")),
            Some((previous, _)) if previous == ballot => None,
            _ => Some(line + "."),
        }
    }
}

fn acceptors(simulation: &dyn Simulation) -> Vec<(ProcessId, AcceptorState)> {
    let nodes = simulation.topology().nodes();
    nodes.filter_map(|node| Some((node, simulation.inspect(node).acceptor?))).collect()
}

fn chosen_value(acceptors: &[(ProcessId, AcceptorState)]) -> Option<(Term, String)> {
    acceptors.first()?.1.truly_chosen.clone()
}

/// The outcome's rows: the chosen value, and what each acceptor holds.
pub(super) fn decree_rows(simulation: &dyn Simulation) -> Vec<(&'static str, String)> {
    let acceptors = acceptors(simulation);
    let chosen = chosen_value(&acceptors);
    let chosen = chosen.map_or("none".into(), |(ballot, value)| format!("\"{value}\", in ballot {ballot}"));
    let mut holders: BTreeMap<(Term, String), Vec<ProcessId>> = BTreeMap::new();
    for (node, acceptor) in acceptors {
        if let Some(acceptance) = acceptor.accepted.zip(acceptor.accepted_value) {
            holders.entry(acceptance).or_default().push(node);
        }
    }
    let accepted = holders.into_iter().map(|((ballot, value), nodes)| {
        ("Last accepted", format!("\"{value}\" in ballot {ballot}, by {}", format_nodes(&nodes)))
    });
    [("Chosen value", chosen)].into_iter().chain(accepted).collect()
}

/// Counts the messages of the whole run. `None` if there were none.
pub(super) fn describe_messages(words: &Words, simulation: &dyn Simulation) -> Option<String> {
    let kinds = (0..).zip(simulation.message_kinds());
    let counts = kinds.map(|(number, kind)| (kind.id, simulation.message_counts(number).sent));
    let counts: Vec<_> = counts.filter(|&(_, sent)| sent > 0).collect();
    (!counts.is_empty()).then(|| describe_counts(words, &counts))
}
