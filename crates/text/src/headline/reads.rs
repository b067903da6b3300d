//! The headline's note on client reads.

use crate::client_reads::{describe_stale_read, read_value};
use crate::lookup::Words;
use crate::t;
use conclave_engine::sim::{EventKind, Fault, Micros, Response, SECOND, Simulation, check_linearizability};

/// How long the result of a read stays in the headline.
const RECENT_READ_WINDOW: Micros = SECOND;

/// Above this many requests, the headline skips the linearizability check, which it would repeat on every update. The
/// timeline still runs the check, once.
const MAX_CHECKED_REQUESTS: u32 = 200;

/// Whether the latest action is a read whose result is still news.
pub(super) fn has_fresh_read(sim: &dyn Simulation) -> bool {
    sim.history()
        .actions
        .last()
        .is_some_and(|action| matches!(action.fault, Fault::Read(..)) && action.at + RECENT_READ_WINDOW >= sim.now())
}

/// Whether the run has client reads, and few enough requests for the headline to check them for staleness.
pub(crate) fn has_checked_reads(sim: &dyn Simulation) -> bool {
    let clients = sim.clients();
    clients.count() <= MAX_CHECKED_REQUESTS && clients.all().any(|(_, request)| request.is_read)
}

/// Describes the first stale read, or else the result of a recent read.
pub(super) fn read_note(words: &Words, sim: &dyn Simulation) -> Option<String> {
    let clients = has_checked_reads(sim).then_some(sim.clients())?;
    if let Some(stale) = check_linearizability(clients).stale_reads.first() {
        return Some(describe_stale_read(clients, stale));
    }
    let (_, read) = clients.all().filter(|(_, request)| request.is_read).last()?;
    let (_, event) = read.completed.filter(|(at, _)| at + RECENT_READ_WINDOW >= sim.now())?;
    if let Some(value) = read_value(read) {
        return Some(t!("headline-read-returned", node = read.process, value));
    }
    let EventKind::ClientResponse { response: Response::Rejected(reason), .. } = sim.history().event(event)?.kind
    else {
        return None;
    };
    Some(t!("headline-read-rejected", node = read.process, reason = words.name("reason", reason.0)))
}
