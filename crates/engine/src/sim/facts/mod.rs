//! What happened in a run, worked out once for every summary: elections, step-downs, outages, overlapping leaders,
//! violations and the fate of each write.
//!
//! Facts are part of the kernel, so they rewind with it and outlast the bounded history. A run without a history skips
//! them, and they never affect a run.

mod availability;
mod candidacies;
mod commits;
mod elections;
mod periods;
mod step;
mod step_downs;
mod writes;

pub use availability::Availability;
pub use candidacies::{Candidacies, Candidacy, CandidacyAnswer, Motive};
pub use commits::Commits;
pub use elections::{Election, Elections, Winner};
pub use periods::{Period, Periods};
pub use step_downs::{StepDown, StepDownCause};
pub use writes::{Fate, UncommittedEntry, Write, Writes};

use super::cluster::term_and_role::{Role, RoleState};
use super::network::message::MessageKind;
use super::{Event, InvariantStatus, Kernel, Simulation, Status};
use step::Step;

#[derive(Clone, Debug, Default)]
pub struct Facts {
    pub availability: Availability,
    pub elections: Elections,
    pub candidacies: Candidacies,
    pub step_downs: Vec<StepDown>,
    pub commits: Commits,
    /// Each violated invariant as it was at its first violation, earliest first. A suspended invariant's own verdict
    /// forgets the violation once its assumptions hold again.
    pub violations: Vec<InvariantStatus>,
    pub(super) step: Step,
    /// Each node's role before the current step.
    roles: Vec<RoleState>,
}

impl Facts {
    /// The step-down that the role change `event` stands for, if it is one.
    pub fn step_down_in(&self, event: &Event) -> Option<&StepDown> {
        let latest = self.step_downs.iter().rfind(|one| one.node == event.process && one.step <= event.id);
        latest.filter(|one| Some(one.step) == event.cause)
    }

    /// Whether `update` has anything to record about the step that has just finished. Most steps are routine, such as
    /// a heartbeat between elections.
    #[inline]
    pub(super) fn needs_update(&self, kernel: &Kernel, kinds: &[MessageKind]) -> bool {
        kernel.changes.role_states
            || kernel.changes.verdicts
            || self.step.is_action()
            || self.step.acknowledged.is_some()
            || self.elections.is_active(kernel)
            || self.step.has_election_traffic(kinds)
    }

    /// Accounts for the step or action that `sim` has just finished.
    pub(super) fn update(&mut self, sim: &dyn Simulation) {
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
        if kernel.changes.verdicts {
            self.record_violations(sim);
        }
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
            if before.role == Role::Leader && after.role != Role::Leader && kernel.statuses[slot] != Status::Down {
                self.step_downs.push(StepDown::new(sim, &self.step, node, before.term, &self.candidacies));
                self.commits.remember(sim.inspect(node).replica.as_ref());
            }
            if before != after || self.step.process == Some(node) {
                self.candidacies.record_role(sim, &self.step, node, before, after);
            }
        }
    }
}
