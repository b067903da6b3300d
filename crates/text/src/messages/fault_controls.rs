//! Text for the fault controls.

use crate::t;
use conclave_engine::sim::MembershipChange;

/// The menu label of a membership change.
pub fn membership_change(step: MembershipChange) -> &'static str {
    match step {
        MembershipChange::Add => t!("faults-add-voter"),
        MembershipChange::AddLearner => t!("faults-add-learner"),
        MembershipChange::Promote => t!("faults-promote"),
        MembershipChange::Remove => t!("faults-remove-member"),
        MembershipChange::Replace | MembershipChange::ForceReplace => t!("faults-sole-voter"),
    }
}
