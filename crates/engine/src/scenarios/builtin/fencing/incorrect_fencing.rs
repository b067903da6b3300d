//! Stores and tokens that implement fencing incorrectly (F-1).

use super::paused_leader;
use crate::scenarios::builtin::builders::node;
use crate::scenarios::builtin::ms;
use crate::scenarios::{Condition, Entry, Scenario};
use crate::sim::{Fault, FencingMode, ProcessId, ResumeOrder, Target, Value};

/// The store loses its highest token when it restarts.
pub fn in_memory() -> Scenario {
    let mut scenario = paused_leader::raft();
    scenario.store.fencing = FencingMode::InMemory;
    let store = Target::Process(ProcessId::Store);
    scenario.script.truncate(1);
    scenario.script.extend([
        Entry::when(Condition::Working(5), Fault::Crash(store)),
        Entry::after(1, Fault::Restart(store)),
        Entry::after(1, Fault::Resume(Target::OldLeader, ResumeOrder::TimersFirst)),
    ]);
    scenario
}

/// The store also rejects an equal token.
pub fn strict() -> Scenario {
    let mut scenario = paused_leader::raft();
    scenario.store.fencing = FencingMode::Strict;
    scenario.script.clear();
    scenario
}

/// The store checks the token and applies the write in separate steps.
pub fn check_then_apply() -> Scenario {
    let mut scenario = super::minority_leader::raft();
    scenario.store.fencing = FencingMode::CheckThenApply;
    scenario.seed = 3;
    scenario
}

/// Leaders use their local time as the token.
pub fn clock_token() -> Scenario {
    let mut scenario = paused_leader::raft();
    scenario.store.fencing = FencingMode::On;
    scenario.workload.clock_token = true;
    // N1 is elected after one second, which its fast clock measures as ten.
    scenario.set("election_timeout", Value::Range(ms(2_000), ms(2_500)));
    scenario.set_election_timeout(1, ms(1_000), ms(1_000));
    scenario.script[1] = Entry::after(ms(5_000), Fault::Resume(node(1), ResumeOrder::TimersFirst));
    scenario.script.insert(0, Entry::at(ms(100), Fault::Drift(node(1), 9_000_000)));
    scenario
}
