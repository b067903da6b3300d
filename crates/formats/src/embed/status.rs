//! The status that an embedded player reports to its host page, for a simulated run or for the logs of a real cluster.

use conclave_engine::sim::{LedgerEntry, Micros, ProcessId, Simulation, WriteOutcome};

/// A read-only view of a run at the current playback position.
pub trait RunStatus {
    /// Time since the start of the run.
    fn now(&self) -> Micros;

    /// Every node that considers itself leader, even if paused. `None` if a real cluster's logs don't say.
    fn leaders(&self) -> Option<Vec<Leader>>;

    /// False if the cluster is sharded, so that several leaders, one per data partition, are normal.
    fn expects_single_leader(&self) -> bool {
        true
    }

    /// The last write that the store rejected. `None` if there is none or a real cluster's logs don't say.
    fn last_rejected_write(&self) -> Option<RejectedWrite>;
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Leader {
    pub name: String,
    /// The leader's term as display text. `None` if the protocol has no terms or the term is unknown.
    pub term: Option<String>,
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct RejectedWrite {
    /// The number of rejected writes so far, including this one.
    pub count: u64,
    pub writer: String,
    pub token: Option<String>,
    /// The highest fencing token that the store had seen.
    pub highest_token: Option<String>,
    pub at: Micros,
}

impl RunStatus for dyn Simulation {
    fn now(&self) -> Micros {
        Simulation::now(self)
    }

    fn leaders(&self) -> Option<Vec<Leader>> {
        let to_leader = |node: ProcessId| Leader {
            name: node.to_string(),
            term: self.node(node).term().map(|term| term.to_string()),
        };
        Some(self.facts().claimed_leaders().nodes().map(to_leader).collect())
    }

    fn last_rejected_write(&self) -> Option<RejectedWrite> {
        let store = self.store();
        let is_rejected = |row: &&LedgerEntry| row.outcome == WriteOutcome::Rejected;
        store.ledger.iter().rev().find(is_rejected).map(|row| RejectedWrite {
            count: store.stats.rejected,
            writer: row.writer.to_string(),
            token: row.token.map(|token| token.to_string()),
            highest_token: store.highest_token.map(|token| token.to_string()),
            at: row.at,
        })
    }
}
