//! Bully under a partition: each side elects its highest ID, and both coordinators write.

use crate::scenarios::builtin::builders::{LAN_LATENCY, partition, with_workload};
use crate::scenarios::builtin::ms;
use crate::scenarios::{Condition, Entry, Scenario};
use crate::sim::{Fault, Job};

pub fn scenario() -> Scenario {
    let mut scenario = with_workload("bully", Job::Database);
    scenario.network.latency = LAN_LATENCY;
    scenario.script =
        vec![Entry::when(Condition::Working(3), partition(&[1, 2], &[3, 4, 5])), Entry::after(ms(5_000), Fault::Heal)];
    scenario
}
