//! Reads the clients' requests, the shared store and each leader's work on it.

use super::Node;
use crate::sim::cluster::term_and_role::FencingToken;
use crate::sim::fencing::workload::LeaderWorker;
use crate::sim::{ClientHistory, FencingMode, Job, Simulation, Store, StoreMessage, WorkerStage, WorkloadConfig};

/// # Clients and the store
impl dyn Simulation {
    /// The reads and writes that clients sent to the nodes, with their responses.
    pub fn clients(&self) -> &ClientHistory {
        &self.kernel().clients
    }

    /// Whether an action has named the client of the script's requests, which then takes the store's place.
    pub fn is_client_targeted(&self) -> bool {
        self.kernel().client_cuts.is_some() && self.kernel().is_store_unused()
    }

    /// The shared resource that leaders write to, with its ledger of recent writes.
    pub fn store(&self) -> &Store {
        &self.kernel().store
    }

    /// The job that leaders do on the store, and its timing.
    pub fn workload(&self) -> WorkloadConfig {
        self.kernel().workload
    }

    /// Whether leaders use the store at all.
    pub fn has_workload(&self) -> bool {
        self.kernel().workload.job != Job::None
    }

    /// Whether the run has an app, invoices or payments.
    pub fn has_system(&self) -> bool {
        self.kernel().system.is_some()
    }

    /// Whether the election itself gives each leader a fencing token.
    pub fn election_issues_tokens(&self) -> bool {
        self.kernel().has_fencing_tokens
    }

    /// Whether the tokens come from the store, because the writers have none of their own.
    pub fn store_issues_tokens(&self) -> bool {
        let store = self.store();
        store.supplies_tokens || store.config.grants_tokens && !self.election_issues_tokens()
    }

    /// Whether leaders get fencing tokens, from the election or from the store.
    pub fn leaders_have_tokens(&self) -> bool {
        self.election_issues_tokens() || self.store_issues_tokens()
    }

    /// Whether leaders have fencing tokens and the store checks them.
    pub fn is_store_fenced(&self) -> bool {
        self.leaders_have_tokens() && self.store().config.fencing != FencingMode::Off
    }
}

/// A node's progress in the workload. A task that it began as leader goes on after it steps down.
#[derive(Clone, Copy)]
pub struct Work<'a> {
    pub(super) node: Node<'a>,
}

impl Work<'_> {
    pub(in crate::sim) fn worker(self) -> LeaderWorker {
        self.node.kernel().workers.get(self.node.slot).copied().unwrap_or_default()
    }

    /// Where the node is in its cycle of reading, working and writing.
    pub fn stage(self) -> WorkerStage {
        self.worker().stage
    }

    /// The fencing token that its writes carry.
    pub fn token(self) -> Option<FencingToken> {
        self.worker().token
    }

    /// The row version, job number or log offset that it is working on and has not written yet.
    pub fn task(self) -> Option<u64> {
        self.node.kernel().current_task(self.node.id())
    }

    /// The write that will complete the node's current task.
    pub fn next_write(self) -> Option<StoreMessage> {
        let worker = self.worker();
        let WorkerStage::Processing { number, finishes } = worker.stage else { return None };
        Some(StoreMessage::Write { request: worker.request + 1, token: worker.token, number, finishes })
    }

    /// Whether it has decided on a write but hasn't sent it. A write that only marks a scheduler job as finished
    /// doesn't count, because it can't conflict with another leader's work.
    pub fn is_about_to_write(self) -> bool {
        match self.stage() {
            WorkerStage::Billing { .. } => self.node.kernel().workload.job == Job::Payments,
            stage => matches!(stage, WorkerStage::Processing { finishes: false, .. }),
        }
    }

    /// Whether it is in the middle of a task, or its write or the store's verdict is still on the way.
    pub fn has_open_write(self) -> bool {
        self.node.kernel().has_open_write(self.node.id())
    }
}
