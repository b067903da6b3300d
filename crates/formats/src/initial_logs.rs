//! The Raft logs that a scenario's nodes start with, and whether a real run could have produced them.

use conclave_engine::scenarios::Scenario;
use conclave_engine::sim::{DataValue, ProcessId};
use conclave_text::t;

/// The value of one field of a node's initial disk.
fn disk_field<'a>(scenario: &'a Scenario, node: ProcessId, field: &str) -> Option<&'a DataValue> {
    let initial = scenario.initial.iter().find(|initial| initial.process == node)?;
    initial.disk.iter().find(|(name, _)| name == field).map(|(_, value)| value)
}

/// The term of each entry that `node` starts with. `None` if the algorithm isn't Raft, or a snapshot hides some entries.
pub(crate) fn initial_log(scenario: &Scenario, node: ProcessId) -> Option<Vec<u64>> {
    if !scenario.algorithm.compares_logs() || disk_field(scenario, node, "snapshot").is_some() {
        return None;
    }
    disk_field(scenario, node, "log").map_or(Some(Vec::new()), |log| log.as_numbers().ok())
}

/// Each node whose log can't exist together with an earlier node's log, and a warning that names the entries.
pub fn log_matching_warnings(scenario: &Scenario) -> Vec<(ProcessId, String)> {
    let topology = scenario.topology();
    let logs: Vec<_> = topology.nodes().filter_map(|node| Some((node, initial_log(scenario, node)?))).collect();
    let name = |node: ProcessId| scenario.labels.name(node, topology).unwrap_or_else(|| node.to_string());
    let warning = |(position, (node, log)): (usize, &(ProcessId, Vec<u64>))| {
        let breaks_matching = |(other, other_log): &(ProcessId, Vec<u64>)| {
            let pairs = || other_log.iter().zip(log);
            let differs = pairs().position(|(a, b)| a != b)?;
            let shared = differs + pairs().skip(differs).position(|(a, b)| a == b)?;
            let (first, second, index, term) = (name(*other), name(*node), shared + 1, log[shared]);
            let (earlier, first_term, second_term) = (differs + 1, other_log[differs], log[differs]);
            Some((*node, t!("error-log-matching", first, second, index, term, earlier, first_term, second_term)))
        };
        // A term's only leader appended its first entry at one index.
        let moves_term = |(other, other_log): &(ProcessId, Vec<u64>)| {
            let start = |log: &[u64], term: u64| log.iter().position(|&entry| entry == term).map(|index| index + 1);
            let starts = |term| Some((term, start(other_log, term)?, start(log, term)?));
            let (term, first_index, second_index) = log.iter().copied().filter_map(starts).find(|(_, a, b)| a != b)?;
            let (first, second) = (name(*other), name(*node));
            Some((*node, t!("error-log-term-start", first, second, term, first_index, second_index)))
        };
        let earlier = || logs[..position].iter();
        earlier().find_map(breaks_matching).or_else(|| earlier().find_map(moves_term))
    };
    logs.iter().enumerate().filter_map(warning).collect()
}
