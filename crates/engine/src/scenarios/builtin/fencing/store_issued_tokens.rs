//! If the algorithm has no fencing token, the store can issue one. The store then effectively decides who leads.

use super::{paused_leader, two_coordinators};
use crate::scenarios::Scenario;
use crate::sim::FencingMode;

fn with_store_tokens(mut scenario: Scenario) -> Scenario {
    scenario.store.grants_tokens = true;
    scenario.store.fencing = FencingMode::Auto;
    scenario
}

pub fn bully() -> Scenario {
    with_store_tokens(two_coordinators::scenario())
}

pub fn lease() -> Scenario {
    with_store_tokens(paused_leader::lease())
}
