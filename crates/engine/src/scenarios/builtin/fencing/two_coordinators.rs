//! Bully under a partition: each side elects its highest ID, and both coordinators write.

use crate::scenarios::builtin::builders::{LAN_LATENCY, ms, partition, with_workload};
use crate::scenarios::condition::Condition;
use crate::scenarios::scenario::Scenario;
use crate::scenarios::script::Entry;
use crate::sim::faults::Fault;
use crate::sim::fencing::store::Job;

pub fn scenario() -> Scenario {
    let mut scenario = with_workload("bully", Job::Database);
    scenario.network.latency = LAN_LATENCY;
    scenario.script =
        vec![Entry::when(Condition::Working(3), partition(&[1, 2], &[3, 4, 5])), Entry::after(ms(5_000), Fault::Heal)];
    scenario
}
