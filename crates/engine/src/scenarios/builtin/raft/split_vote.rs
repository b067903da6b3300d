//! Identical election timeouts cause repeated split votes until the timeouts are randomized.

use crate::scenarios::builtin::builders::raft;
use crate::scenarios::builtin::ms;
use crate::scenarios::{Entry, Scenario};
use crate::sim::Value;

pub fn scenario() -> Scenario {
    let mut scenario = raft();
    scenario.set("election_timeout", Value::Range(ms(150), ms(150)));
    let wider = scenario.tune("election_timeout", Value::Range(ms(150), ms(300)));
    scenario.script = vec![Entry::at(ms(3_000), wider)];
    scenario
}
