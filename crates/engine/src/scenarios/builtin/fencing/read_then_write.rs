//! A delayed write is legal if it arrives before the store has seen a newer token (F-5). It only harms a new leader
//! whose write depends on an earlier read. Registering the token before reading prevents this (F-4).

use crate::scenarios::builtin::builders::with_workload;
use crate::scenarios::builtin::ms;
use crate::scenarios::{Condition, Entry, Scenario};
use crate::sim::{
    FIRST_STORE_KIND, Fault, FencingMode, Job, LinkConfig, MessageSelector, Micros, ProcessId, SECOND, Target,
};

/// A scenario that delays the leader's next write to the store by 60 s and then crashes the leader.
fn delayed_write(algorithm: &str) -> Scenario {
    let mut scenario = with_workload(algorithm, Job::Database);
    scenario.store.fencing = FencingMode::Auto;
    scenario.workload.raise_fence = false;
    scenario.script = vec![
        Entry::when(Condition::Working(3), set_store_latency(60 * SECOND)),
        Entry::after(ms(400), Fault::Crash(Target::Leader)),
    ];
    scenario
}

fn set_store_latency(latency: Micros) -> Fault {
    let link = LinkConfig { latency: Some((latency, latency)), loss: None };
    Fault::ConfigureLink { from: Target::Leader, to: Target::Process(ProcessId::Store), both: false, config: link }
}

fn deliver_delayed_write() -> Fault {
    Fault::Deliver(MessageSelector::Matching { kind: Some(FIRST_STORE_KIND + 2), from: None, to: None })
}

pub fn raft() -> Scenario {
    race("raft")
}

pub fn paxos() -> Scenario {
    race("paxos")
}

pub fn zab() -> Scenario {
    race("zab")
}

pub fn zookeeper() -> Scenario {
    race("zookeeper")
}

pub fn appointed() -> Scenario {
    race("appointed")
}

/// A scenario in which a crashed leader's delayed write reaches the store between the new leader's read and its write.
fn race(algorithm: &str) -> Scenario {
    let mut scenario = delayed_write(algorithm);
    scenario.script.push(Entry::when(Condition::Working(3), deliver_delayed_write()));
    scenario
}

pub fn late_but_legal() -> Scenario {
    let mut scenario = delayed_write("raft");
    // Delay the new leader's first request to the store.
    scenario.script.push(Entry::when(Condition::Elected, set_store_latency(ms(250))));
    scenario.script.push(Entry::after(ms(200), deliver_delayed_write()));
    scenario.script.push(Entry::when(Condition::Working(4), set_store_latency(ms(35))));
    scenario
}
