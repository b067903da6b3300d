//! Leadership transfer succeeds even though PreVote and CheckQuorum make voters stick to the current leader.

use crate::scenarios::builtin::builders::{ms, node, raft};
use crate::scenarios::scenario::Scenario;
use crate::scenarios::script::Entry;
use crate::sim::config::settings::Value;
use crate::sim::faults::{Fault, Target};

pub fn scenario() -> Scenario {
    let mut scenario = raft();
    scenario.preset = "wide";
    scenario.elect_n1_first();
    scenario.set("pre_vote", Value::Bool(true));
    scenario.set("check_quorum", Value::Bool(true));
    scenario.script = vec![Entry::at(ms(2_000), Fault::Transfer { from: Target::Leader, to: Some(node(3)) })];
    scenario
}
