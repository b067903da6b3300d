//! The facts that a run with a history records after each step. Only script triggers let them affect the run.

use super::availability::Availability;
use super::step::Step;
use super::transitions::TransitionTracker;
use super::writability::WriteOutages;
use super::{Candidacies, Commits, Elections, Facts, Lendable, StepDown};
use crate::sim::cluster::term_and_role::{Role, RoleState};
use crate::sim::journal::{Journal, Reader};
use crate::sim::network::message::MessageKind;
use crate::sim::{Event, InvariantStatus, Kernel, LedgerEntry, Micros, Simulation, Status, WriteOutcome};

/// # Elections and violations
///
/// These need a history.
impl<'a> Facts<'a> {
    /// Each election, with its winner and its messages.
    pub fn elections(self) -> &'a Elections {
        &self.kernel.facts.elections
    }

    /// The latest attempts to become leader, with their motives, votes and refusals.
    pub fn candidacies(self) -> &'a Candidacies {
        &self.kernel.facts.candidacies
    }

    /// How often a node has become a candidate, or moved to another term or phase as one. One election can have many.
    pub fn candidate_transitions(self) -> u64 {
        self.kernel.facts.candidate_transitions
    }

    /// Each time that a leader gave up its role without crashing, and why.
    pub fn step_downs(self) -> &'a [StepDown] {
        &self.kernel.facts.step_downs
    }

    /// The step-down that the role change `event` stands for, if it is one.
    pub fn step_down_in(self, event: &Event) -> Option<&'a StepDown> {
        let latest = self.step_downs().iter().rfind(|one| one.node == event.process && one.step <= event.id);
        latest.filter(|one| Some(one.step) == event.cause)
    }

    /// The log entries that nodes knew to be committed when they crashed or stepped down.
    pub fn commits(self) -> &'a Commits {
        &self.kernel.facts.commits
    }

    /// Each violated invariant as it was at its first violation, earliest first, even if it holds again.
    pub fn violations(self) -> &'a [InvariantStatus] {
        &self.kernel.facts.violations
    }

    /// When the latest fault, repair or command took effect, or 0 if none has. Client requests don't count.
    pub fn last_fault_at(self) -> Micros {
        self.kernel.last_fault_at
    }
}

#[derive(Clone, Debug, Default)]
pub(crate) struct RecordedFacts {
    pub(in crate::sim) availability: Availability,
    pub(in crate::sim) write_outages: Lendable<WriteOutages>,
    pub(in crate::sim) journal: Journal,
    pub(crate) reader: Lendable<Option<Box<dyn Reader>>>,
    /// Whether the reader wants to see routine steps too.
    pub(in crate::sim) is_reader_attentive: bool,
    /// The reader that the first action has brought in, and whether it wants to see routine steps too.
    pub(crate) action_reader: Lendable<Option<Box<dyn Reader>>>,
    pub(in crate::sim) is_action_reader_attentive: bool,
    elections: Elections,
    candidacies: Candidacies,
    candidate_transitions: u64,
    pub(super) step_downs: Vec<StepDown>,
    pub(in crate::sim) transitions: Lendable<Option<Box<TransitionTracker>>>,
    pub(in crate::sim) commits: Commits,
    violations: Vec<InvariantStatus>,
    pub(crate) step: Step,
    /// Each node's role before the current step.
    roles: Vec<RoleState>,
}

impl RecordedFacts {
    /// Whether `update` has anything to record about the step that has just finished. Most steps are routine, such as
    /// a heartbeat between elections.
    #[inline]
    pub(in crate::sim) fn needs_update(&self, kernel: &Kernel, kinds: &[MessageKind]) -> bool {
        kernel.changes.role_states
            || kernel.changes.verdicts
            || self.step.is_action()
            || self.step.acknowledged.is_some()
            || self.elections.is_active(kernel)
            || self.step.has_failover_note()
            || kernel.harmful_write().is_some()
            || kernel.topology.servers > 0 && kernel.leadership.running().is_empty()
            || self.step.has_election_traffic(kinds)
    }

    /// Accounts for the step or action that `sim` has just finished.
    pub(in crate::sim) fn update(&mut self, sim: &dyn Simulation) {
        let kernel = sim.kernel();
        self.candidacies.record_delivery(sim, &self.step);
        if kernel.changes.role_states || self.step.is_action() || self.step.asks_for_votes(sim) {
            self.update_roles(sim);
            self.availability.update(sim);
        }
        if let Some(request) = self.step.acknowledged {
            self.availability.record_acknowledgment(sim, request);
        }
        self.elections.update(sim, &self.step, &mut self.candidacies, &self.availability.outages);
        if sim.has_service() {
            self.journal.record_service(sim, &self.step);
        }
        if kernel.changes.verdicts {
            self.record_violations(sim);
        }
    }

    /// Whether a routine step can matter too. Any message may end a write outage.
    #[inline]
    pub(in crate::sim) fn is_attentive(&self) -> bool {
        self.is_reader_attentive || self.write_outages.is_ongoing()
    }

    /// Whether the latest step was routine, and no account is waiting for one.
    pub(crate) fn is_steady(&self, kernel: &Kernel, kinds: &[MessageKind]) -> bool {
        let is_watched = self.is_attentive() || self.is_action_reader_attentive;
        !is_watched && self.step.notes.is_empty() && !self.needs_update(kernel, kinds)
    }

    fn record_violations(&mut self, sim: &dyn Simulation) {
        for status in sim.invariants().iter().filter(|status| status.verdict.violation().is_some()) {
            if self.violations.iter().all(|known| known.invariant.id != status.invariant.id) {
                self.violations.push(*status);
            }
        }
    }

    fn update_roles(&mut self, sim: &dyn Simulation) {
        let kernel = sim.kernel();
        self.roles.resize(kernel.topology.nodes.into(), RoleState::default());
        for (slot, node) in kernel.topology.nodes().enumerate() {
            let after = kernel.role_states[slot];
            let before = std::mem::replace(&mut self.roles[slot], after);
            let earlier_step_downs = self.step_downs.len();
            if before.role == Role::Leader && after.role != Role::Leader && kernel.statuses[slot] != Status::Down {
                self.step_downs.push(StepDown::new(sim, &self.step, node, before.term));
                if let Some(log) = sim.node(node).log() {
                    self.commits.remember(log);
                }
            }
            self.candidate_transitions += u64::from(before != after && after.role == Role::Candidate);
            if before != after || self.step.process == Some(node) {
                self.candidacies.record_role(sim, &self.step, node, before, after);
                let step_down = self.step_downs.get(earlier_step_downs).map(|one| one.cause);
                self.journal.record_role(sim, &self.step, node, before, step_down);
            }
        }
    }
}

impl Kernel {
    /// The write that has corrupted the store in the current step, or that was fenced because it was stale.
    #[inline]
    pub(crate) fn harmful_write(&self) -> Option<&LedgerEntry> {
        self.store.ledger.back().filter(|write| {
            write.event >= self.step_event()
                && match write.outcome {
                    WriteOutcome::Rejected => write.token < write.newer_token,
                    outcome => matches!(outcome, WriteOutcome::Stale | WriteOutcome::Overwrote),
                }
        })
    }
}
