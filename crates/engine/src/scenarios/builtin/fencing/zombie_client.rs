//! A ZooKeeper client keeps leading while disconnected (the `ignore_disconnect` bug, as a setting). It is a stale
//! leader from its successor's election until it learns that its session expired. The web app and CLI show how long.

use crate::scenarios::builtin::builders::{ms, partition_off, with_workload, write};
use crate::scenarios::condition::Condition;
use crate::scenarios::scenario::Scenario;
use crate::scenarios::script::Entry;
use crate::sim::config::settings::Value;
use crate::sim::faults::{Fault, Target};
use crate::sim::fencing::store::Job;

pub fn scenario() -> Scenario {
    let mut scenario = with_workload("zookeeper", Job::Scheduler);
    scenario.set("lead_until_lost", Value::Bool(true));
    scenario.script = vec![
        Entry::when(Condition::Working(3), partition_off(Target::Leader)),
        Entry::when(Condition::TwoLeaders, write("late", Target::OldLeader)),
        Entry::after(ms(1_500), Fault::Heal),
    ];
    scenario
}
