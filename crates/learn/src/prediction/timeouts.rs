//! Finds the timer whose expiry makes a node start an election.

use super::fork::Fork;
use conclave_engine::sim::{EventKind, Micros, ProcessId, Simulation};

/// Settings that exist only in algorithms where the first node to time out usually wins.
const RACE_SETTINGS: [&str; 2] = ["election_timeout", "window"];

/// A running timer that starts an election unless the node hears from a leader first.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Timeout {
    pub node: ProcessId,
    /// The timer's index in `Simulation::timer_names`.
    pub timer: u8,
    pub remaining: Micros,
}

/// The timeouts of all running nodes other than leaders, in node order.
pub fn running_timeouts(sim: &dyn Simulation) -> Vec<Timeout> {
    let timeout = |node: ProcessId| {
        if !sim.node(node).is_up() || sim.node(node).is_leader() {
            return None;
        }
        sim.failure_detectors().iter().find_map(|name| {
            let timer = sim.timer_names().iter().position(|other| other == name)? as u8;
            let remaining = sim.node(node).timer_due_at(timer)?.saturating_sub(sim.now());
            Some(Timeout { node, timer, remaining })
        })
    };
    sim.topology().nodes().filter_map(timeout).collect()
}

/// Whether `timeout` expired when it was due, without being reset first. `after` is a copy of the run that was
/// simulated until the question's answer was known.
pub fn expires_as_shown(timeout: &Timeout, after: &Fork) -> bool {
    after.new_events().any(|event| {
        (event.process, event.at) == (timeout.node, after.moment.at + timeout.remaining)
            && matches!(event.kind, EventKind::TimerFired { timer } if timer == timeout.timer)
    })
}

/// The time from a prediction question (`before`) until the first running timeout that expires without being reset.
/// `after` is the same run once the answer is known.
pub fn first_expiring_timeout(before: &dyn Simulation, after: &Fork) -> Option<Micros> {
    let expiring = running_timeouts(before).into_iter().filter(|timeout| expires_as_shown(timeout, after));
    expiring.map(|timeout| timeout.remaining).min()
}

/// The earliest time from now at which a running process can consider the leader's lease or session expired.
pub fn leader_expiry(sim: &dyn Simulation) -> Option<Micros> {
    let processes = sim.topology().processes();
    let running = processes.filter(|&process| sim.node(process).is_up());
    running.filter_map(|process| sim.inspect(process).leader_expiry?.1.checked_sub(sim.now())).min()
}

/// Whether timeouts decide who wins, as in Raft and Paxos, rather than a rank such as a node ID or a zxid.
pub fn is_timeout_race(sim: &dyn Simulation) -> bool {
    RACE_SETTINGS.iter().any(|id| has_setting(sim, id))
}

pub fn has_setting(sim: &dyn Simulation, id: &str) -> bool {
    sim.setting_fields().iter().any(|field| field.id == id)
}
