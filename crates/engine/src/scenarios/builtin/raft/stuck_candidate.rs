//! With CheckQuorum, voters ignore a rejoining candidate. It stays stuck until the leader's heartbeat reaches it.

use crate::scenarios::builtin::builders::{ms, raft};
use crate::scenarios::scenario::Scenario;
use crate::scenarios::script::Entry;
use crate::sim::config::settings::Value;
use crate::sim::faults::{Fault, Target};

pub fn scenario() -> Scenario {
    let mut scenario = raft();
    scenario.seed = 2;
    scenario.set("check_quorum", Value::Bool(true));
    scenario.script = vec![Entry::at(ms(1_000), Fault::Isolate(Target::Follower)), Entry::at(ms(3_000), Fault::Heal)];
    scenario
}
