//! A leader that is partitioned from the majority can still reach the store and keeps writing to it.

use crate::scenarios::builtin::builders::{partition, with_workload};
use crate::scenarios::builtin::{ms, partition_off};
use crate::scenarios::{Condition, Entry, Scenario};
use crate::sim::{Fault, Job, Target};

fn isolated_leader(algorithm: &str, job: Job) -> Scenario {
    let mut scenario = with_workload(algorithm, job);
    scenario.script = vec![
        Entry::when(Condition::Working(3), partition_off(Target::Leader)),
        Entry::when(Condition::Working(14), Fault::Heal),
    ];
    scenario
}

/// A scenario that partitions the Raft leader into a minority: N1 and N2 are cut off from the other three nodes.
pub fn raft() -> Scenario {
    let mut scenario = with_workload("raft", Job::Database);
    scenario.elect_n1_first();
    scenario.script = vec![
        Entry::when(Condition::Working(3), partition(&[1, 2], &[3, 4, 5])),
        Entry::when(Condition::Working(14), Fault::Heal),
    ];
    scenario
}

pub fn paxos() -> Scenario {
    isolated_leader("paxos", Job::Partition)
}

/// A scenario that partitions the Zab leader into a minority, using the production tick of 2 s.
///
/// Followers time out to the millisecond and elect a new leader within a few round trips, while the old leader waits
/// for its next full tick (Z-23). With short ticks it would step down first.
pub fn zab() -> Scenario {
    let mut scenario = with_workload("zab", Job::Database);
    scenario.preset = "zookeeper";
    scenario.script =
        vec![Entry::when(Condition::Working(3), partition(&[4, 5], &[1, 2, 3])), Entry::after(ms(15_000), Fault::Heal)];
    scenario
}

pub fn appointed() -> Scenario {
    isolated_leader("appointed", Job::Partition)
}
