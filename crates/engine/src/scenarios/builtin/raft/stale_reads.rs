//! Stale reads from a leader that does not confirm its leadership before answering (docs/protocols/raft.md, R-16).

use crate::protocols::raft::READS;
use crate::scenarios::builtin::builders::{node, partition, raft, write};
use crate::scenarios::builtin::ms;
use crate::scenarios::{Condition, Entry, Scenario};
use crate::sim::{Fault, SettingScope, ShortText, Target, Value};

/// The option of Raft's `READS` setting in which the leader confirms its leadership with a quorum before serving a
/// read. The other options serve reads under a lease or from local state.
const QUORUM_READS: Value = Value::Choice(0);
const LEASE_READS: Value = Value::Choice(1);
const LOCAL_READS: Value = Value::Choice(2);

fn read_from_n1() -> Fault {
    Fault::Read(ShortText::new("x").unwrap_or_default(), node(1))
}

/// A minority leader serves a stale read from local state. The read is then repeated with quorum reads enabled.
pub fn local_read() -> Scenario {
    let mut scenario = raft();
    scenario.preset = "wide";
    scenario.settings = vec![(READS, LOCAL_READS)];
    scenario.elect_n1_first();
    scenario.script = vec![
        Entry::at(ms(1_000), write("x=1", Target::Leader)),
        Entry::at(ms(1_500), partition(&[1, 2], &[3, 4, 5])),
        Entry::when(Condition::Elected, write("x=2", Target::Leader)),
        Entry::after(ms(400), read_from_n1()),
        Entry::after(ms(1_000), Fault::ChangeSetting(SettingScope::Protocol, READS, QUORUM_READS)),
        Entry::after(0, read_from_n1()),
        Entry::after(ms(1_500), Fault::Heal),
    ];
    scenario
}

/// The old leader's slow clock keeps its lease valid after a new leader has been elected.
pub fn lease_with_slow_clock() -> Scenario {
    let mut scenario = raft();
    scenario.nodes = 3;
    scenario.network.latency = (ms(2), ms(2));
    scenario.set("election_timeout", Value::Range(ms(200), ms(400)));
    scenario.set("heartbeat", Value::Duration(ms(100)));
    scenario.set("pre_vote", Value::Bool(true));
    scenario.set("check_quorum", Value::Bool(true));
    scenario.settings.push((READS, LEASE_READS));
    for (number, timeout) in [(1, 190), (2, 210), (3, 400)] {
        scenario.set_election_timeout(number, ms(timeout), ms(timeout));
    }
    scenario.script = vec![
        Entry::at(ms(1), Fault::Drift(node(1), -300_000)),
        Entry::at(ms(1_000), write("x=1", Target::Leader)),
        Entry::at(ms(1_500), partition(&[1], &[2, 3])),
        Entry::when(Condition::Elected, write("x=2", node(2))),
        Entry::after(ms(15), read_from_n1()),
        Entry::after(ms(2_000), Fault::Heal),
    ];
    scenario
}
