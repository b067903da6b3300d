//! Names several faults in one clause.

use super::{service_kind, service_name};
use crate::action_text::describe_fault;
use crate::formatting::{format_list, format_node_set};
use crate::lookup::Words;
use crate::t;
use conclave_engine::accounts::failover::Faults;
use conclave_engine::sim::{Action, Fault, Initiator, MessageSelector, Micros, NodeSet, ProcessId, Simulation, Target};

/// More kinds of fault than this are only counted. Details lists them.
const MAX_CLAUSES: usize = 3;

pub(crate) struct FaultNamer<'a> {
    pub words: &'a Words,
    pub sim: &'a dyn Simulation,
    /// The leader that the account is about.
    pub leader: Option<ProcessId>,
}

impl FaultNamer<'_> {
    /// Such as "You crashed N2 and paused N3 and N4", without a period. `None` if there are no faults.
    pub fn name(&self, faults: &Faults) -> Option<String> {
        let mut parts = Vec::new();
        for initiator in [Initiator::Script, Initiator::User] {
            let actions: Vec<&Action> =
                faults.all().iter().map(|fault| &fault.action).filter(|it| it.initiator == initiator).collect();
            // Say "leader" only once, as in "paused leader N1 and crashed N1".
            let first = actions.iter().find(|it| has_only_target(it) && it.target == self.leader);
            let clause = |group: &[&Action]| {
                let is_repeat = has_only_target(group[0]) && first.is_some_and(|it| it.at < group[0].at);
                FaultNamer { leader: self.leader.filter(|_| !is_repeat), ..*self }.clause(group)
            };
            let clauses: Vec<String> = actions.chunk_by(|a, b| share_clause(a, b)).map(clause).collect();
            let did = match clauses.len() {
                0 => continue,
                1..=MAX_CLAUSES => format_list(&clauses),
                _ => t!("failover-many-faults", count = actions.len()),
            };
            parts.push(t!("failover-faults", by_user = initiator == Initiator::User, is_first = parts.is_empty(), did));
        }
        (!parts.is_empty()).then(|| parts.join(", "))
    }

    pub fn clause(&self, actions: &[&Action]) -> String {
        let action = actions[0];
        if has_only_target(action) {
            // "Leader" comes last, so that it can't be read as a title of the other nodes.
            let (leaders, others): (Vec<&Action>, Vec<&Action>) =
                actions.iter().partition(|it| it.target == self.leader);
            let names: Vec<String> = [others, leaders]
                .concat()
                .iter()
                .filter_map(|action| action.target.map(|process| (process, action.at)))
                .map(|(process, at)| match process {
                    _ if Some(process) == self.leader
                        && !matches!(action.fault, Fault::Restart(_))
                        && was_leader(self.sim, process, at) =>
                    {
                        t!("failover-the-leader", node = process, service = service_kind(self.sim))
                    }
                    ProcessId::Store => t!("failover-store-object").into(),
                    _ if self.sim.topology().servers == 1 && !process.is_node() => {
                        t!("failover-service-object", service = service_kind(self.sim))
                    }
                    _ => process.to_string(),
                })
                .collect();
            return self.words.sentence("action", action.fault.id(), |_| Some(format_list(&names)));
        }
        match &action.fault {
            Fault::Drop(_) if actions.len() > 1 => t!("failover-dropped-messages", count = actions.len()),
            Fault::CutLink { .. } if let Some(node) = self.cut_from_service(actions) => {
                t!("failover-cut-from-service", node, service = service_name(self.sim))
            }
            Fault::CutLink { .. } if actions.len() > 1 => t!("failover-cut-links", count = actions.len()),
            Fault::Partition(groups) if groups.len() > 2 => t!("failover-split-network", count = groups.len()),
            Fault::Partition(groups) if let Some(nodes) = self.smaller_side(groups) => {
                let region = self.sim.labels().region_with(nodes).map(|region| region.name.clone());
                t!("failover-cut-off", nodes = region.unwrap_or_else(|| format_node_set(nodes)))
            }
            fault => describe_fault(self.words, self.sim, fault, action.target.map(Target::Process)),
        }
    }

    /// The node that these actions cut from all servers of an ensemble. The picture draws those links as one.
    fn cut_from_service(&self, actions: &[&Action]) -> Option<ProcessId> {
        let topology = self.sim.topology();
        let is_cut = |node, server| {
            let ends = [node, server].map(Target::Process);
            actions.iter().any(
                |it| matches!(it.fault, Fault::CutLink { from, to, .. } if ends == [from, to] || ends == [to, from]),
            )
        };
        let has_one_each = topology.servers > 1 && actions.len() == usize::from(topology.servers);
        topology.nodes().find(|&node| has_one_each && topology.servers().all(|server| is_cut(node, server)))
    }

    /// The nodes that a partition in two separates from the service, or else from most other nodes.
    fn smaller_side(&self, groups: &[Vec<Target>]) -> Option<NodeSet> {
        let mut second = NodeSet::default();
        let mut servers = 0;
        for &target in groups.get(1)? {
            match target {
                Target::Region(nodes) => second = second | nodes,
                Target::Process(process) if process.is_node() => second = second | process.into(),
                Target::Process(process) => servers += u8::from(process.number() > 0),
                _ => return None,
            }
        }
        let topology = self.sim.topology();
        let first = NodeSet::up_to(topology.nodes) - second;
        let is_first = match self.leader.filter(|_| self.sim.has_service()) {
            Some(leader) if self.sim.service_quorum().is_some() => first.contains(leader),
            _ if self.sim.has_service() => 2 * servers > topology.servers,
            _ => first.len() < second.len(),
        };
        Some(if is_first { first } else { second }).filter(|nodes| !nodes.is_empty())
    }
}

pub(crate) fn was_leader(sim: &dyn Simulation, node: ProcessId, at: Micros) -> bool {
    let tenure = sim.facts().tenures().iter().rfind(|it| it.process == node && it.from <= at);
    tenure.is_some_and(|it| it.until.is_none_or(|until| until >= at))
}

fn has_only_target(action: &Action) -> bool {
    let is_simple = matches!(
        action.fault,
        Fault::Crash(_)
            | Fault::PowerOff(_)
            | Fault::Pause(_)
            | Fault::Isolate(_)
            | Fault::Restart(_)
            | Fault::Resume(..)
            | Fault::TimeoutNow(_)
    );
    is_simple && action.target.is_some()
}

fn share_clause(a: &Action, b: &Action) -> bool {
    let is_countable =
        |action: &Action| matches!(action.fault, Fault::CutLink { .. } | Fault::Drop(MessageSelector::One(_)));
    a.fault.id() == b.fault.id() && [a, b].into_iter().all(|action| has_only_target(action) || is_countable(action))
}
