//! The faults that an account names.

use crate::sim::journal::InjectedFault;
use std::sync::Arc;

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

    pub(crate) fn of<'a>(faults: impl IntoIterator<Item = &'a Arc<InjectedFault>>) -> Faults {
        let mut set = Faults::default();
        faults.into_iter().for_each(|fault| set.add(fault));
        set
    }

    fn add(&mut self, fault: &Arc<InjectedFault>) {
        if let Err(position) = self.0.binary_search_by_key(&fault.mark, |known| known.mark) {
            self.0.insert(position, fault.clone());
        }
    }

    pub(crate) fn contains(&self, fault: &InjectedFault) -> bool {
        self.0.binary_search_by_key(&fault.mark, |known| known.mark).is_ok()
    }

    pub(super) fn is_subset(&self, other: &Faults) -> bool {
        self.0.iter().all(|fault| other.contains(fault))
    }

    pub(crate) fn intersects(&self, other: &Faults) -> bool {
        self.0.iter().any(|fault| other.contains(fault))
    }

    pub fn merge(&mut self, other: &Faults) {
        other.0.iter().for_each(|fault| self.add(fault));
    }

    pub(crate) fn filter(&self, keeps: impl Fn(&InjectedFault) -> bool) -> Faults {
        Faults(self.0.iter().filter(|fault| keeps(fault)).cloned().collect())
    }

    /// The faults that `other` doesn't have.
    pub fn without(&self, other: &Faults) -> Faults {
        self.filter(|fault| !other.contains(fault))
    }
}
