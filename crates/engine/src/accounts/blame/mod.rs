//! Finds faults in the journal. The aim is a set that deposes the leader by itself, without any needless fault.
//!
//! - If the leader is stopped or cut off, `breaks` keeps the crashes, pauses and cuts without which it wouldn't be.
//! - Otherwise, some process gave up on it. `doubts` finds out whether that process obeyed an action, or timed out.
//! - For a timeout, `silence` weighs what happened to the messages that the process was waiting for.

mod breaks;
mod doubts;
mod silence;

pub(super) use breaks::{Only, breaks_since, needed, repairs_since, separating, stopping};
pub(super) use doubts::{explain_doubt, tenure_start};
pub(super) use silence::{Blame, Wait};

use crate::sim::journal::InjectedFault;
use std::sync::Arc;

/// A set of faults, in the order in which they were injected.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Faults(Vec<Arc<InjectedFault>>);

impl Faults {
    pub fn all(&self) -> &[Arc<InjectedFault>] {
        &self.0
    }

    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    pub(super) fn of<'a>(faults: impl IntoIterator<Item = &'a Arc<InjectedFault>>) -> Faults {
        let mut set = Faults::default();
        faults.into_iter().for_each(|fault| set.add(fault));
        set
    }

    fn add(&mut self, fault: &Arc<InjectedFault>) {
        if let Err(position) = self.0.binary_search_by_key(&fault.mark, |known| known.mark) {
            self.0.insert(position, fault.clone());
        }
    }

    fn contains(&self, fault: &InjectedFault) -> bool {
        self.0.binary_search_by_key(&fault.mark, |known| known.mark).is_ok()
    }

    pub fn merge(&mut self, other: &Faults) {
        other.0.iter().for_each(|fault| self.add(fault));
    }

    pub(super) fn filter(&self, keeps: impl Fn(&InjectedFault) -> bool) -> Faults {
        Faults(self.0.iter().filter(|fault| keeps(fault)).cloned().collect())
    }

    /// The faults that `other` doesn't have.
    pub fn without(&self, other: &Faults) -> Faults {
        self.filter(|fault| !other.contains(fault))
    }
}
