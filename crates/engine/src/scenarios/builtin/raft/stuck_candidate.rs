//! With CheckQuorum, voters ignore a rejoining candidate. It stays stuck until the leader's heartbeat reaches it.

use crate::scenarios::builtin::builders::raft;
use crate::scenarios::builtin::ms;
use crate::scenarios::{Entry, Scenario};
use crate::sim::{Fault, Target, Value};

pub fn scenario() -> Scenario {
    let mut scenario = raft();
    scenario.seed = 2;
    scenario.set("check_quorum", Value::Bool(true));
    scenario.script = vec![Entry::at(ms(1_000), Fault::Isolate(Target::Follower)), Entry::at(ms(3_000), Fault::Heal)];
    scenario
}
