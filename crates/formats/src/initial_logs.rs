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

/// Each node whose log breaks Log Matching together with an earlier node's log, and a warning that names the entries.
pub fn log_matching_warnings(scenario: &Scenario) -> Vec<(ProcessId, String)> {
    let topology = scenario.topology();
    let logs: Vec<_> = topology.nodes().filter_map(|node| Some((node, initial_log(scenario, node)?))).collect();
    let name = |node: ProcessId| scenario.labels.name(node, topology).unwrap_or_else(|| node.to_string());
    let warning = |(position, (node, log)): (usize, &(ProcessId, Vec<u64>))| {
        logs[..position].iter().find_map(|(other, other_log)| {
            let pairs = || other_log.iter().zip(log);
            let differs = pairs().position(|(a, b)| a != b)?;
            let shared = differs + pairs().skip(differs).position(|(a, b)| a == b)?;
            let (first, second, index, term) = (name(*other), name(*node), shared + 1, log[shared]);
            let (earlier, first_term, second_term) = (differs + 1, other_log[differs], log[differs]);
            Some((*node, t!("error-log-matching", first, second, index, term, earlier, first_term, second_term)))
        })
    };
    logs.iter().enumerate().filter_map(warning).collect()
}
