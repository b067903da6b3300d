//! A leader in a minority partition accepts a write that it can never commit.

use crate::scenarios::builtin::builders::{node, partition, raft, write};
use crate::scenarios::builtin::ms;
use crate::scenarios::{Entry, Scenario};
use crate::sim::{Fault, Target};

pub fn scenario() -> Scenario {
    let mut scenario = raft();
    scenario.preset = "wide";
    scenario.elect_n1_first();
    scenario.script = vec![
        Entry::at(ms(1_000), partition(&[1, 2], &[3, 4, 5])),
        Entry::at(ms(1_300), write("lost", node(1))),
        Entry::at(ms(3_000), write("kept", Target::Leader)),
        Entry::at(ms(5_000), Fault::Heal),
    ];
    scenario
}
