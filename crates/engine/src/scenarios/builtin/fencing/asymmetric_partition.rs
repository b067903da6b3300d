//! The leader can receive but not send, so the other nodes replace it.

use crate::scenarios::builtin::builders::{LAN_LATENCY, cut_one_way, node, with_workload};
use crate::scenarios::builtin::ms;
use crate::scenarios::{Condition, Entry, Scenario, Trigger};
use crate::sim::{Fault, Job, Target};

pub fn bully() -> Scenario {
    let mut scenario = with_workload("bully", Job::Scheduler);
    scenario.network.latency = LAN_LATENCY;
    scenario.script = cut_outbound(5, 1..=4);
    scenario
}

/// A scenario that cuts the Raft leader's outbound links. It steps down as soon as it receives a higher term.
pub fn raft() -> Scenario {
    let mut scenario = with_workload("raft", Job::Database);
    scenario.elect_n1_first();
    scenario.script = cut_outbound(1, 2..=5);
    scenario
}

/// A scenario that cuts the Paxos leader's outbound links. It still receives the Prepare for a higher ballot, which
/// goes to every node.
pub fn paxos() -> Scenario {
    mute_leader("paxos")
}

/// A scenario that cuts the Zab leader's outbound links. Followers time out and close their connections, but the leader
/// only checks its quorum at the next full tick (Z-23).
pub fn zab() -> Scenario {
    let mut scenario = mute_leader("zab");
    scenario.preset = "zookeeper";
    scenario
}

fn mute_leader(algorithm: &str) -> Scenario {
    let mut scenario = with_workload(algorithm, Job::Database);
    let cut = |to| Fault::CutLink { from: Target::Leader, to: node(to), both: false };
    scenario.script = (1..=scenario.nodes).map(|to| Entry::after(0, cut(to))).collect();
    scenario.script[0] = Entry::when(Condition::Working(4), cut(1));
    scenario
}

/// A script that cuts the links from node `from` to `others` in that direction only, and heals them after 4 s.
fn cut_outbound(from: u8, others: std::ops::RangeInclusive<u8>) -> Vec<Entry> {
    let mut script: Vec<Entry> = others.map(|to| Entry::after(0, cut_one_way(from, to))).collect();
    script[0].trigger = Trigger::When(Condition::Working(4));
    script.push(Entry::after(ms(4_000), Fault::Heal));
    script
}
