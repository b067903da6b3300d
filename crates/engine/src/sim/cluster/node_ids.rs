//! The IDs that Ring and Bully compare to choose a leader.

use super::process_id::ProcessId;

/// The highest ID that a scenario can give a node.
pub const MAX_NODE_ID: u32 = 999_999;

/// The nodes' IDs, starting with node 1. If the list is empty, each node's ID is its number.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct NodeIds(pub Vec<u32>);

impl NodeIds {
    /// The ID that the scenario gives `process`, if any.
    pub fn given(&self, process: ProcessId) -> Option<u32> {
        self.0.get(usize::from(process.number()).wrapping_sub(1)).copied().filter(|_| process.is_node())
    }

    pub fn of(&self, node: ProcessId) -> u32 {
        self.given(node).unwrap_or(node.number().into())
    }

    /// The ID of the node whose number is in a message's field.
    pub fn of_number(&self, number: u64) -> u64 {
        u8::try_from(number).map_or(number, |number| self.of(ProcessId::Node(number)).into())
    }

    /// Whether `node` has a higher ID than `other`.
    pub fn is_higher(&self, node: ProcessId, other: ProcessId) -> bool {
        self.of(node) > self.of(other)
    }

    pub fn highest(&self, nodes: impl IntoIterator<Item = ProcessId>) -> Option<ProcessId> {
        nodes.into_iter().max_by_key(|&node| self.of(node))
    }

    /// Fits a list to `count` nodes. A new node gets the next ID above the highest, or else the lowest unused one.
    pub fn resize(&mut self, count: u8) {
        self.0.truncate(count.into());
        while let Some(&highest) = self.0.iter().max().filter(|_| self.0.len() < count.into()) {
            let next =
                if highest < MAX_NODE_ID { Some(highest + 1) } else { (1..highest).find(|id| !self.0.contains(id)) };
            self.0.push(next.unwrap_or_default());
        }
    }
}
