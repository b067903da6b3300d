//! An entry from an earlier term is not committed just because a majority stores it (Raft paper, Figure 8).

use crate::scenarios::builtin::builders::{node, raft};
use crate::scenarios::builtin::ms;
use crate::scenarios::{Entry, Scenario};
use crate::sim::Fault;

pub fn scenario() -> Scenario {
    let mut scenario = raft();
    scenario.nodes = 3;
    scenario.set_raft_disk(1, 3, &[1]);
    scenario.set_raft_disk(2, 3, &[1]);
    scenario.set_raft_disk(3, 3, &[2]);
    scenario.initial_state(1).down = true;
    scenario.script = vec![Entry::at(ms(2_000), Fault::Restart(node(1)))];
    scenario
}
