//! The faults that the account of a failover names.

use super::Mark;
use crate::sim::facts::Step;
use crate::sim::faults::descriptions::FieldRef;
use crate::sim::{Action, Fault, MessageSelector, Simulation, Target};
use std::sync::Arc;

/// A fault, repair or command that took effect. Roles such as `leader` are replaced by the nodes that held them.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct InjectedFault {
    pub mark: Mark,
    /// Its position among the history's actions.
    pub index: usize,
    pub action: Action,
}

impl InjectedFault {
    pub(super) fn cuts_one_link(&self) -> bool {
        matches!(self.action.fault, Fault::CutLink { .. })
    }
}

/// A set of faults, in the order in which they were injected.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Faults(pub(super) Vec<Arc<InjectedFault>>);

impl Faults {
    pub fn all(&self) -> &[Arc<InjectedFault>] {
        &self.0
    }

    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    pub(super) fn of(fault: Option<&Arc<InjectedFault>>) -> Faults {
        Faults(Vec::from_iter(fault.cloned()))
    }

    pub(super) fn add(&mut self, fault: Option<&Arc<InjectedFault>>) {
        if let Some(fault) = fault
            && let Err(position) = self.0.binary_search_by_key(&fault.mark, |known| known.mark)
        {
            self.0.insert(position, fault.clone());
        }
    }

    pub fn merge(&mut self, other: &Faults) {
        other.0.iter().for_each(|fault| self.add(Some(fault)));
    }

    /// The faults that `other` doesn't have.
    pub fn without(&self, other: &Faults) -> Faults {
        let is_new = |fault: &&Arc<InjectedFault>| other.0.iter().all(|known| known.mark != fault.mark);
        Faults(self.0.iter().filter(is_new).cloned().collect())
    }
}

pub(super) fn injected(sim: &dyn Simulation, step: &Step) -> Option<InjectedFault> {
    let actions = &sim.history().actions;
    let took_effect = |action: &&Action| step.is_action() && !step.has_failed && !action.fault.is_client_request();
    let mut action = actions.last().filter(took_effect)?.clone();
    action.resolve_roles(sim);
    Some(InjectedFault { mark: Mark::now(sim), index: actions.len() - 1, action })
}

impl Action {
    /// Replaces the roles that `target` doesn't cover, such as a link's far end, with the nodes that hold them. The
    /// action must be the simulation's latest step.
    pub fn resolve_roles(&mut self, sim: &dyn Simulation) {
        let resolve = |target: &mut Target| *target = sim.resolve(*target).map_or(*target, Target::Process);
        // A leader that steps down as it begins a transfer changes who holds the roles.
        let has_same_roles = sim.leader() == self.target;
        for field in self.fault.describe().fields {
            match field.value {
                FieldRef::Endpoints(from, to, _) => {
                    resolve(to);
                    if sim.resolve(*from) != sim.resolve(*to) {
                        resolve(from);
                    }
                }
                FieldRef::Successor(Some(to)) if has_same_roles => resolve(to),
                FieldRef::Groups(groups) => groups.iter_mut().flatten().for_each(resolve),
                FieldRef::Messages(
                    MessageSelector::Matching { from, to, .. } | MessageSelector::All { from, to, .. },
                    _,
                ) => {
                    from.iter_mut().chain(to).for_each(resolve);
                }
                _ => {}
            }
        }
    }
}
