//! A leader pauses in the middle of a job, is replaced, and then resumes and finishes its write. This is the example
//! with tokens 33 and 34 in Kleppmann (2016).

use crate::scenarios::builtin::builders::{LAN_LATENCY, with_workload};
use crate::scenarios::{Condition, Entry, Scenario};
use crate::sim::{Fault, Job, ResumeOrder, Target};

fn pause_leader(algorithm: &str, job: Job) -> Scenario {
    let mut scenario = with_workload(algorithm, job);
    scenario.script = vec![
        Entry::when(Condition::Working(3), Fault::Pause(Target::Leader)),
        Entry::when(Condition::Working(5), Fault::Resume(Target::OldLeader, ResumeOrder::TimersFirst)),
    ];
    scenario
}

pub fn raft() -> Scenario {
    pause_leader("raft", Job::Database)
}

pub fn paxos() -> Scenario {
    pause_leader("paxos", Job::Database)
}

pub fn zab() -> Scenario {
    pause_leader("zab", Job::Database)
}

pub fn bully() -> Scenario {
    let mut scenario = pause_leader("bully", Job::Database);
    scenario.network.latency = LAN_LATENCY;
    scenario
}

pub fn zookeeper() -> Scenario {
    pause_leader("zookeeper", Job::Scheduler)
}

pub fn lease() -> Scenario {
    pause_leader("lease", Job::Scheduler)
}

pub fn appointed() -> Scenario {
    pause_leader("appointed", Job::Partition)
}
