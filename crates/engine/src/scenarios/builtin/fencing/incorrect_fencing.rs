//! Stores and tokens that implement fencing incorrectly (F-1).

use super::paused_leader;
use crate::scenarios::builtin::builders::node;
use crate::scenarios::builtin::ms;
use crate::scenarios::{Condition, Entry, Scenario};
use crate::sim::{Fault, FencingMode, ProcessId, ResumeOrder, Target, Value};

/// A scenario in which the store restarts and forgets its highest fencing token, so it accepts a stale leader's write.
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

/// A scenario in which the store wrongly rejects a fencing token equal to its highest, blocking the current leader.
pub fn strict() -> Scenario {
    let mut scenario = paused_leader::raft();
    scenario.store.fencing = FencingMode::Strict;
    scenario.script.clear();
    scenario
}

/// A scenario in which the store checks a fencing token and applies the write later, so a stale write can slip through.
pub fn check_then_apply() -> Scenario {
    let mut scenario = super::minority_leader::raft();
    scenario.store.fencing = FencingMode::CheckThenApply;
    scenario.seed = 3;
    scenario
}

/// A scenario in which leaders use their local time as the fencing token, so a stale leader with a fast clock outranks
/// its successor.
pub fn clock_token() -> Scenario {
    let mut scenario = paused_leader::raft();
    scenario.store.fencing = FencingMode::Auto;
    scenario.workload.clock_token = true;
    // N1 is elected after one second, which its fast clock measures as ten.
    scenario.set("election_timeout", Value::Range(ms(2_000), ms(2_500)));
    scenario.set_election_timeout(1, ms(1_000), ms(1_000));
    scenario.script[1] = Entry::after(ms(5_000), Fault::Resume(node(1), ResumeOrder::TimersFirst));
    scenario.script.insert(0, Entry::at(ms(100), Fault::Drift(node(1), 9_000_000)));
    scenario
}
