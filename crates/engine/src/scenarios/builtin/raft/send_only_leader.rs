//! A leader that can send but not receive suppresses elections with its heartbeats but cannot commit.

use crate::scenarios::builtin::builders::{cut_one_way, node, raft, write};
use crate::scenarios::builtin::ms;
use crate::scenarios::{Entry, Scenario};
use crate::sim::Fault;

pub fn scenario() -> Scenario {
    let mut scenario = raft();
    scenario.preset = "wide";
    scenario.elect_n1_first();
    scenario.script = (2..=5).map(|from| Entry::at(ms(1_000), cut_one_way(from, 1))).collect();
    scenario.script.push(Entry::at(ms(1_200), write("stuck", node(1))));
    scenario.script.push(Entry::at(ms(8_000), Fault::Heal));
    scenario
}
