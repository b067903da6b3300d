//! Blames the commands that take some steps to depose a leader.

use super::Faults;
use crate::accounts::failover::{Cause, Problem};
use crate::sim::facts::Step;
use crate::sim::{Fault, Micros, Note, Simulation};

/// The request to hand over or to change the voters that is pending after the step, given the `earlier` one.
pub fn pending(sim: &dyn Simulation, step: &Step, earlier: Option<Cause>) -> Option<Cause> {
    let is_refused = step.reason.is_some() && step.notes.is_empty() && step.sent.is_empty();
    let action = sim.current_action().filter(|_| !is_refused);
    let problem = match action.as_ref().map(|it| &it.action.fault) {
        Some(Fault::Transfer { .. }) => Problem::Handover,
        Some(Fault::Resign(_) | Fault::TimeoutNow(_)) if step.process == sim.facts().last_elected() => {
            Problem::Handover
        }
        Some(Fault::ChangeMember(..) | Fault::SetVoters(..)) => Problem::Reconfigured,
        _ => return earlier.filter(|_| !step.notes.iter().any(|note| matches!(note, Note::TransferFailed { .. }))),
    };
    Some(Cause { problem, faults: Faults::of(&action) })
}

/// The timeouts that were forced at one instant. They are one cause, however few of them it took.
pub fn forced_at(sim: &dyn Simulation, at: Micros) -> Faults {
    let suspicions = sim.journal().reactions().filter(|it| it.mark.at == at && it.suspicion.is_some());
    Faults::of(suspicions.flat_map(|it| &it.order))
}
