//! Whether a node that acts as leader can do harm, given every safeguard of the run.

use super::availability::leads_quorum;
use super::{Facts, Standing};
use crate::sim::{Job, ProcessId, Safeguard, WorkerStage};

/// # Harmful and harmless leaders
impl Facts<'_> {
    /// Whether `node` acts as leader, and nothing stops its writes: neither a quorum, nor its replicas, nor a
    /// [safeguard](Self::safeguard_against).
    pub fn can_write(self, node: ProcessId) -> bool {
        let sim = self.sim;
        if !self.acting_leaders().contains(node) || !sim.node(node).is_working() {
            return false;
        }
        let safeguard = self.safeguard_against(node);
        let reaches_store = sim.has_workload() && !sim.network().is_cut(node, ProcessId::Store);
        let commits = self.would_confirm(node).unwrap_or_else(|| {
            if sim.has_node_quorums() {
                leads_quorum(sim, node)
            } else if sim.has_service() {
                let has_own_data = !sim.has_workload() || sim.replication().is_some();
                sim.node(node).standing() != Standing::ReplacedLeader
                    || has_own_data && sim.failover_rules().commits_alone
            } else {
                // Rivals without a service take turns with the store's tokens, so only a key keeps them apart.
                safeguard.is_none_or(|it| it == Safeguard::FencingToken)
            }
        });
        commits || reaches_store && safeguard.is_none()
    }

    /// What keeps the work of `node` from repeating or overwriting that of a newer leader.
    pub fn safeguard_against(self, node: ProcessId) -> Option<Safeguard> {
        let work = self.sim.workload();
        let stage = self.sim.node(node).work().stage();
        let is_fenced = self.sim.has_workload() && self.sim.is_store_fenced();
        // Neither the table's key nor its tokens can stop a call for a run that is already claimed.
        let may_claim = work.job == Job::Invoices && !matches!(stage, WorkerStage::Billing { .. });
        match work.job {
            Job::Invoices if may_claim && work.has_unique_key => Some(Safeguard::UniqueKey),
            Job::Invoices if may_claim && is_fenced => Some(Safeguard::FencingToken),
            Job::Invoices => work.has_idempotency_key.then_some(Safeguard::IdempotencyKey),
            // A worker charges the provider before the ledger can reject its token.
            _ if work.has_provider && !work.has_idempotency_key && stage != WorkerStage::Fenced => None,
            _ => is_fenced.then_some(Safeguard::FencingToken),
        }
    }

    /// Whether several leaders [can write](Self::can_write). An old leader that can't is harmless.
    pub fn has_split_brain(self) -> bool {
        self.has_rival_claims() && self.acting_leaders().nodes().filter(|&node| self.can_write(node)).count() > 1
    }
}
