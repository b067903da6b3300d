//! The tour's detour during a partition: write on both sides, then heal and see which value survives.

use crate::suggestion::is_partitioned;
use conclave_engine::accounts::writes::ClientStatus;
use conclave_engine::sim::{Fault, ProcessId, ShortText, Simulation};

/// How far the user has come.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum PartitionWrites {
    /// The sides that have had no write yet, each with the node to send one to. The leader's side is last.
    Offered(Vec<ProcessId>),
    /// Both sides have accepted a write.
    Competing,
}

/// The value of the next write from the user: `x=1`, `x=2` and so on.
pub fn next_write_value(sim: &dyn Simulation) -> ShortText {
    write_value(sim.history().actions.iter().filter(|action| matches!(action.fault, Fault::Write(..))).count())
}

/// The value of the write that follows `earlier` others.
pub fn write_value(earlier: usize) -> ShortText {
    ShortText::new(&format!("x={}", earlier + 1)).unwrap_or_default()
}

/// `None` unless a partition separates the leader from a running node. The detour also ends if a side refuses its write.
pub fn partition_writes(sim: &dyn Simulation) -> Option<PartitionWrites> {
    if !sim.replicates_writes() || sim.has_workload() || sim.has_system() || !is_partitioned(sim) {
        return None;
    }
    let leader = sim.leader().filter(|&leader| sim.node(leader).is_up())?;
    let is_across = |node: ProcessId| sim.network().is_cut(leader, node);
    let former_leaders = sim.facts().tenures().iter().rev().map(|tenure| tenure.process);
    let other = former_leaders.chain(sim.topology().nodes()).find(|&node| is_across(node) && sim.node(node).is_up())?;
    let is_cut = |fault: &Fault| matches!(fault, Fault::Partition(_) | Fault::Isolate(_) | Fault::CutLink { .. });
    let cut_at = sim.history().actions.iter().rfind(|action| is_cut(&action.fault))?.at;
    let mut unwritten = Vec::new();
    let mut is_refused = false;
    for node in [other, leader] {
        let mut recent = sim.accounts().writes().rev().take_while(|write| write.sent.at >= cut_at);
        match recent.find(|write| is_across(write.receiver) == is_across(node)) {
            Some(write) => is_refused |= write.status(sim) == ClientStatus::Refused,
            None => unwritten.push(node),
        }
    }
    if unwritten.is_empty() {
        (!is_refused).then_some(PartitionWrites::Competing)
    } else {
        Some(PartitionWrites::Offered(unwritten))
    }
}
