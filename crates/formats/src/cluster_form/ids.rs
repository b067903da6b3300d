//! The form's fields for the IDs of a ring's or Bully's nodes.

use super::{ClusterForm, FormInput, FormProblem};
use crate::id_rules::{ids_suggested_by_names, join_numbers, takes_ids};
use conclave_engine::scenarios::Scenario;
use conclave_engine::sim::{MAX_NODE_ID, NodeIds, ProcessId};
use conclave_text::t;

impl ClusterForm {
    pub fn has_ids(&self) -> bool {
        takes_ids(&self.base.scenario)
    }

    pub(super) fn read_ids(&mut self, ids: &NodeIds) {
        for (node, id) in self.topology().nodes().zip(&ids.0) {
            self.set(FormInput::Id(node), &id.to_string());
        }
    }

    /// Gives IDs to the nodes after the first `count`, if the others have them.
    pub(super) fn add_ids_after(&mut self, count: u8) {
        let earlier = || self.topology().nodes().take(count.into());
        let ids = earlier().map(|node| self.id(node)).collect::<Option<_>>();
        let mut ids = NodeIds(ids.filter(|_| earlier().any(|node| self.has_own_id(node))).unwrap_or_default());
        ids.resize(self.topology().nodes);
        for (node, id) in self.topology().nodes().zip(ids.0).skip(count.into()) {
            self.set(FormInput::Id(node), &id.to_string());
        }
    }

    fn has_own_id(&self, node: ProcessId) -> bool {
        !self.text(FormInput::Id(node)).trim().is_empty()
    }

    /// An empty field stands for the node's number. `None` if the field is invalid.
    fn id(&self, node: ProcessId) -> Option<u32> {
        match self.text(FormInput::Id(node)).trim() {
            "" => Some(node.number().into()),
            text => text.parse().ok().filter(|&id| id <= MAX_NODE_ID),
        }
    }

    pub(super) fn ids(&self, problems: &mut Vec<FormProblem>) -> NodeIds {
        let nodes = || self.topology().nodes();
        if !self.has_ids() || !nodes().any(|node| self.has_own_id(node)) {
            return NodeIds::default();
        }
        for node in nodes().filter(|&node| self.has_own_id(node)) {
            let is_twin =
                |&other: &ProcessId| (other < node || !self.has_own_id(other)) && self.id(other) == self.id(node);
            let message = match self.id(node) {
                None => Some(t!("cluster-invalid-count", low = 0, high = MAX_NODE_ID)),
                Some(_) => nodes().find(is_twin).map(|other| t!("cluster-id-taken", node = self.name(other))),
            };
            problems.extend(message.map(|message| FormProblem { input: FormInput::Id(node), message }));
        }
        NodeIds(nodes().filter_map(|node| self.id(node)).collect())
    }
}

pub(super) fn id_warning(scenario: &Scenario) -> Option<String> {
    ids_suggested_by_names(scenario).map(|ids| t!("cluster-names-are-not-ids", ids = join_numbers(&ids, ", ")))
}
