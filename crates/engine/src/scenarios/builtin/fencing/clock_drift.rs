//! The lease holder's clock runs slow, so it keeps using a lease that the other nodes consider expired.

use crate::scenarios::builtin::builders::with_workload;
use crate::scenarios::builtin::{ms, partition_off};
use crate::scenarios::{Condition, Entry, Scenario};
use crate::sim::{Fault, Job, Target};

pub fn scenario() -> Scenario {
    let mut scenario = with_workload("lease", Job::Scheduler);
    scenario.script = vec![
        Entry::when(Condition::Working(2), Fault::Drift(Target::Leader, -500_000)),
        Entry::after(ms(500), partition_off(Target::Leader)),
        Entry::after(ms(9_000), Fault::Heal),
    ];
    scenario
}
