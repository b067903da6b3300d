//! The leader crashes and another node takes over.

use crate::scenarios::builtin::builders::{ms, raft, write};
use crate::scenarios::condition::Condition;
use crate::scenarios::scenario::Scenario;
use crate::scenarios::script::Entry;
use crate::sim::faults::{Fault, Target};

pub fn scenario() -> Scenario {
    let mut scenario = raft();
    scenario.seed = 3;
    scenario.script = vec![
        Entry::when(Condition::QuorumFollows, write("first", Target::Leader)),
        Entry::after(ms(1_000), Fault::Crash(Target::Leader)),
    ];
    scenario
}
