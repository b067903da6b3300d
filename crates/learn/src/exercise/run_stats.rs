//! Tracks an exercise's faults, and the changes of leader that follow them.

use super::allowance::is_fault;
use super::disruptions::Disruptions;
use conclave_engine::sim::facts::LeaderChanges;
use conclave_engine::sim::{EventId, Micros, Simulation};

#[derive(Clone, Debug, Default)]
pub struct RunStats {
    /// The first event not yet processed. `next_action` is the equivalent for actions.
    next_event: EventId,
    next_action: usize,
    pub tenures_at_last_fault: usize,
    /// Time of the latest fault or setting change, or 0 if there has been none.
    pub last_fault_at: Micros,
    pub disruptions: Disruptions,
    /// Whether a majority follows a leader that is running and can reach a majority.
    pub is_available: bool,
    pub leader_changes: LeaderChanges,
}

impl RunStats {
    /// Updates the statistics from the simulation's current state. Must be called after every simulation step and
    /// action.
    pub(crate) fn update(&mut self, simulation: &dyn Simulation) {
        let history = simulation.history();
        let caused_events = history.end() > self.next_event + 1;
        let was_rejected = simulation.current_action().is_none();
        self.next_event = history.end();
        self.process_actions(simulation, was_rejected, caused_events);
        self.disruptions.observe_step(simulation);
        self.leader_changes.update(simulation);
        self.is_available = !simulation.facts().periods_without_majority().is_ongoing();
    }

    fn process_actions(&mut self, simulation: &dyn Simulation, was_rejected: bool, caused_events: bool) {
        let actions = &simulation.history().actions;
        let new_actions = actions.get(self.next_action..).unwrap_or_default();
        for action in new_actions.iter().filter(|_| !was_rejected) {
            self.disruptions.observe_action(simulation, action, caused_events, self.is_available);
            if is_fault(&action.fault) {
                self.last_fault_at = action.at;
                self.tenures_at_last_fault = simulation.facts().tenures().len();
                self.leader_changes.record_fault(action);
            }
        }
        self.next_action = actions.len();
    }

    /// Number of faults that affected the cluster and that it recovered from.
    pub(crate) fn faults_survived(&self, now: Micros) -> u64 {
        self.disruptions.survived(now, self.is_available)
    }
}
