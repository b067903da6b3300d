//! The rules for the IDs that a scenario gives the nodes of a ring or of Bully.

use conclave_engine::protocols::STANDBY_PRESET;
use conclave_engine::scenarios::Scenario;
use conclave_engine::sim::{MAX_NODE_ID, ProcessId};
use conclave_text::t;

#[derive(Clone, PartialEq, Eq, Debug, thiserror::Error)]
pub enum IdError {
    #[error("{}", t!("error-ids-algorithm"))]
    Algorithm,
    #[error("{}", t!("error-ids-count", count = .count, nodes = .nodes))]
    Count { count: usize, nodes: u8 },
    #[error("{}", t!("error-ids-duplicate", id = .0.to_string()))]
    Duplicate(u32),
}

/// Whether IDs decide the scenario's elections. The naive standby holds none.
pub(crate) fn takes_ids(scenario: &Scenario) -> bool {
    scenario.algorithm.compares_ids() && scenario.preset != STANDBY_PRESET
}

/// Checks that `ids` suit `scenario`, with a distinct one for each node.
pub(crate) fn check_ids(ids: &[u32], scenario: &Scenario) -> Result<(), IdError> {
    if !takes_ids(scenario) {
        return Err(IdError::Algorithm);
    }
    if ids.len() != usize::from(scenario.nodes) {
        return Err(IdError::Count { count: ids.len(), nodes: scenario.nodes });
    }
    repeated_id(ids).map_or(Ok(()), |id| Err(IdError::Duplicate(id)))
}

fn repeated_id(ids: &[u32]) -> Option<u32> {
    (0..ids.len()).find(|&index| ids[..index].contains(&ids[index])).map(|index| ids[index])
}

/// The numbers in the nodes' names, such as P7 and P90, if they look like IDs but rank the nodes differently than the
/// run does. `None` if the scenario has IDs.
pub(crate) fn ids_suggested_by_names(scenario: &Scenario) -> Option<Vec<u32>> {
    let (labels, topology) = (&scenario.labels, scenario.topology());
    if !takes_ids(scenario) || !labels.ids.0.is_empty() {
        return None;
    }
    let number = |node: ProcessId| {
        let name = labels.name(node, topology).unwrap_or_else(|| node.to_string());
        let digits = name.rsplit(|c: char| !c.is_ascii_digit()).find(|digits| !digits.is_empty())?;
        digits.parse().ok().filter(|&id| id <= MAX_NODE_ID)
    };
    let ids: Vec<u32> = topology.nodes().map(number).collect::<Option<_>>()?;
    (!ids.is_sorted() && repeated_id(&ids).is_none()).then_some(ids)
}

/// Formats numbers with a separator between them.
pub(crate) fn join_numbers<T: ToString>(numbers: &[T], separator: &str) -> String {
    numbers.iter().map(T::to_string).collect::<Vec<_>>().join(separator)
}
