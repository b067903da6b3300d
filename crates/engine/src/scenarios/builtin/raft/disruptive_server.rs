//! An isolated node rejoins with a high term and deposes a healthy leader.

use crate::scenarios::builtin::builders::raft;
use crate::scenarios::builtin::ms;
use crate::scenarios::{Entry, Scenario};
use crate::sim::{Fault, Target};

pub fn scenario() -> Scenario {
    let mut scenario = raft();
    scenario.seed = 2;
    scenario.script = vec![Entry::at(ms(1_000), Fault::Isolate(Target::Follower)), Entry::at(ms(4_000), Fault::Heal)];
    scenario
}
