//! Leadership transfer succeeds even though PreVote and CheckQuorum make voters stick to the current leader.

use crate::scenarios::builtin::builders::{node, raft};
use crate::scenarios::builtin::ms;
use crate::scenarios::{Entry, Scenario};
use crate::sim::{Fault, Target, Value};

pub fn scenario() -> Scenario {
    let mut scenario = raft();
    scenario.preset = "wide";
    scenario.elect_n1_first();
    scenario.set("pre_vote", Value::Bool(true));
    scenario.set("check_quorum", Value::Bool(true));
    scenario.script = vec![Entry::at(ms(2_000), Fault::Transfer { from: Target::Leader, to: Some(node(3)) })];
    scenario
}
