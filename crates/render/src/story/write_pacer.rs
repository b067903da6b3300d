//! Decides when playback slows down for a write, so that each of its hops can be followed.

use conclave_engine::accounts::writes::{ClientStatus, WriteTrail};
use conclave_engine::sim::{Action, Fault, FlightState, Initiator, Micros, NodeSet, SECOND, Simulation};

/// Most real time spent on writes after each of the user's actions, so that a write that can't commit lets the run go on.
pub const MAX_SLOW_TIME_FOR_WRITES: Micros = 7 * SECOND;
/// Older writes are no longer on the stage.
const FOLLOWED_WRITES: usize = 3;

/// Follows the writes that the user sent. Those of a script or an app play at the normal speed.
#[derive(Clone, Debug, Default)]
pub(super) struct WritePacer {
    /// The remaining budget of real time.
    allowance: Micros,
    /// The number of the user's actions when the budget was last refilled.
    renewed_at: usize,
    /// When the user sent the latest writes.
    sent_at: Vec<Micros>,
}

impl WritePacer {
    /// Refills the budget after an action or a rewind. Any action can set a write moving, as healing a partition does.
    pub fn renew(&mut self, sim: &dyn Simulation, has_rewound: bool) {
        let actions = || sim.history().actions.iter().filter(|action| action.initiator == Initiator::User);
        let count = actions().count();
        if count != self.renewed_at || has_rewound {
            let is_write = |action: &&Action| matches!(action.fault, Fault::Write(..));
            self.sent_at = actions().rev().filter(is_write).take(FOLLOWED_WRITES).map(|action| action.at).collect();
            self.allowance = if self.sent_at.is_empty() { 0 } else { MAX_SLOW_TIME_FOR_WRITES };
            self.renewed_at = count;
        }
    }

    pub fn spend(&mut self, real_time: Micros) {
        self.allowance = self.allowance.saturating_sub(real_time);
    }

    pub fn wants_slow_motion(&self, sim: &dyn Simulation) -> bool {
        let Some(&oldest) = self.sent_at.last().filter(|_| self.allowance > 0 && sim.replicates_writes()) else {
            return false;
        };
        let recent = sim.accounts().writes().rev().take_while(|write| write.sent.at >= oldest);
        recent.filter(|write| self.sent_at.contains(&write.sent.at)).any(|write| is_moving(sim, write))
    }
}

/// Whether a message is on its way to or from a node that has yet to learn the outcome of `write`.
fn is_moving(sim: &dyn Simulation, write: &WriteTrail) -> bool {
    let is_waiting = write.status(sim) == ClientStatus::Waiting;
    // The first hop is worth seeing even if it ends at a cut link.
    let is_new = sim.now() <= write.sent.at + sim.network().config.latency.1;
    if is_new && (is_waiting || !write.copies.is_empty()) {
        return true;
    }
    let open_copies = write.copies.iter().filter(|copy| !copy.is_committed && copy.discarded.is_none());
    let undecided: NodeSet = open_copies.map(|copy| copy.node).chain(is_waiting.then_some(write.receiver)).collect();
    // The heartbeats within a minority decide nothing.
    let Some(leader) = sim.leader() else { return false };
    let takes_part = |node| undecided.contains(node) && (node == leader || sim.network().is_linked(node, leader));
    sim.messages_in_flight().any(|flight| {
        let ends = [flight.message.from, flight.message.to];
        flight.state == FlightState::InFlight
            && ends.iter().all(|&end| end.is_node() && sim.node(end).is_up())
            && ends.into_iter().any(takes_part)
    })
}
