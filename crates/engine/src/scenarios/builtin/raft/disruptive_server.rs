//! An isolated node rejoins with a high term and deposes a healthy leader.

use crate::scenarios::builtin::builders::{ms, raft};
use crate::scenarios::scenario::Scenario;
use crate::scenarios::script::Entry;
use crate::sim::faults::{Fault, Target};

pub fn scenario() -> Scenario {
    let mut scenario = raft();
    scenario.seed = 2;
    scenario.script = vec![Entry::at(ms(1_000), Fault::Isolate(Target::Follower)), Entry::at(ms(4_000), Fault::Heal)];
    scenario
}
