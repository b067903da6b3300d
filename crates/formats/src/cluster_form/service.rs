//! Converts the form's count of service members in each region to numbered members.

use super::{ClusterForm, FormInput, FormProblem};
use crate::name_rules::max_service_members;
use conclave_engine::sim::{Field, FieldKind, MAX_SERVICE_MEMBERS, NodeSet, Value};
use conclave_text::t;

pub(super) static MEMBER_COUNT: Field = Field {
    key: 0,
    id: "members",
    kind: FieldKind::Count { low: 0, high: MAX_SERVICE_MEMBERS as u64 },
    min_nonzero: 0,
};

impl ClusterForm {
    pub(super) fn member_count(&self, region: usize) -> u8 {
        if let Some(Value::Count(count)) = self.value(FormInput::ServiceMembers(region)) { count as u8 } else { 0 }
    }

    /// The members in each region. They keep their numbers unless a count has changed.
    pub(super) fn service_members(&self, problems: &mut Vec<FormProblem>) -> Vec<NodeSet> {
        let regions = || 0..self.regions.len();
        let before = self.base.scenario.labels.regions.iter().map(|region| region.members);
        if before.clone().map(NodeSet::len).eq(regions().map(|region| usize::from(self.member_count(region)))) {
            return before.collect();
        }
        let (limit, mut used) = (max_service_members(self.topology()), 0);
        let next = |region| {
            let first = used;
            used = (first + self.member_count(region)).min(limit);
            if used - first < self.member_count(region) {
                let message = t!("cluster-too-many-members", limit);
                problems.push(FormProblem { input: FormInput::ServiceMembers(region), message });
            }
            NodeSet::up_to(used) - NodeSet::up_to(first)
        };
        regions().map(next).collect()
    }
}
