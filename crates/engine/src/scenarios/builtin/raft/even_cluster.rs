//! Four nodes tolerate no more failures than three, and neither side of an even split can elect a leader.

use crate::scenarios::builtin::builders::{node, partition, raft};
use crate::scenarios::builtin::ms;
use crate::scenarios::{Entry, Scenario};
use crate::sim::Fault;

pub fn scenario() -> Scenario {
    let mut scenario = raft();
    scenario.nodes = 4;
    scenario.script = vec![
        Entry::at(ms(1_000), partition(&[1, 2], &[3, 4])),
        Entry::at(ms(4_000), Fault::Heal),
        Entry::at(ms(6_000), Fault::Crash(node(1))),
        Entry::at(ms(8_000), Fault::Crash(node(2))),
    ];
    scenario
}
