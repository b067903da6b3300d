//! The leader crashes and another node takes over.

use crate::scenarios::builtin::builders::{raft, write};
use crate::scenarios::builtin::ms;
use crate::scenarios::{Condition, Entry, Scenario};
use crate::sim::{Fault, Target};

pub fn scenario() -> Scenario {
    let mut scenario = raft();
    scenario.seed = 3;
    scenario.script = vec![
        Entry::when(Condition::QuorumFollows, write("first", Target::Leader)),
        Entry::after(ms(1_000), Fault::Crash(Target::Leader)),
    ];
    scenario
}
