//! A vote must survive a crash, or two leaders could be elected in the same term.

use crate::scenarios::builtin::builders::{cut_one_way, node, raft};
use crate::scenarios::builtin::ms;
use crate::scenarios::{Entry, Scenario};
use crate::sim::{Fault, HOUR, Value};

pub fn scenario() -> Scenario {
    let mut scenario = raft();
    scenario.nodes = 3;
    scenario.network.latency = (ms(10), ms(10));
    // Only the script starts elections.
    scenario.set("election_timeout", Value::Range(HOUR, HOUR));
    scenario.script = vec![
        Entry::at(ms(50), Fault::CutLink { from: node(1), to: node(3), both: true }),
        Entry::at(ms(100), Fault::TimeoutNow(node(1))),
        // N2 has sent its vote but will not hear from the new leader.
        Entry::at(ms(115), cut_one_way(1, 2)),
        Entry::at(ms(200), Fault::Crash(node(2))),
        Entry::at(ms(250), Fault::Restart(node(2))),
        Entry::at(ms(300), Fault::TimeoutNow(node(3))),
    ];
    scenario
}
