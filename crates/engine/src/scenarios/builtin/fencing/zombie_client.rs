//! A ZooKeeper client keeps leading while disconnected (the `ignore_disconnect` bug, as a setting). It is a stale
//! leader from its successor's election until it learns that its session expired. The web app and CLI show how long.

use crate::scenarios::builtin::builders::{with_workload, write};
use crate::scenarios::builtin::{ms, partition_off};
use crate::scenarios::{Condition, Entry, Scenario};
use crate::sim::{Fault, Job, Target, Value};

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
