//! Hashes a simulation state so that the search can recognize it. Terms are reduced to ranks, and times are ignored.

use crate::sim::cluster::term_and_role::{Role, Term};
use crate::sim::{FlightState, Inspection, Kernel, LogCell, ProcessId, Simulation, Status, Verdict};

/// Number of each process's newest log entries included in the state hash that the search uses to skip duplicates.
const LOG_TAIL_LEN: usize = 5;

/// A message counts as late in a fingerprint if its remaining delay exceeds this multiple of the maximum latency. Late
/// messages may still cause harm.
const LATE_FACTOR: u64 = 3;

/// Two hashes of a simulation state, one detailed and one coarse, by which the search recognizes states it has seen.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Fingerprint {
    /// The detailed hash, used to skip duplicates. Covers each process's role, vote and the terms of its latest log
    /// entries.
    pub exact: u64,
    /// The hash used to favor rarely visited states. Ignores node identity, and covers the last and last committed log
    /// terms, the leaders and their voter counts.
    pub coarse: u64,
}

pub fn fingerprint(simulation: &dyn Simulation) -> Fingerprint {
    let kernel = simulation.kernel();
    let inspections: Vec<_> = kernel.topology.processes().map(|process| simulation.inspect(process)).collect();
    let late_hash = late_messages_hash(kernel);
    let not_holding = simulation.invariants().iter().filter(|status| status.verdict != Verdict::Holds).count();
    let health = (not_holding as u64) << 32 | u64::from(kernel.network.cut_count);
    let exact = mix(mix(exact_hash(kernel, &inspections), late_hash), health);
    Fingerprint { exact, coarse: mix(coarse_hash(kernel, &inspections), u64::from(late_hash > 0)) }
}

fn log_tail(inspection: &Inspection) -> &[LogCell] {
    &inspection.log[inspection.log.len().saturating_sub(LOG_TAIL_LEN)..]
}

fn sorted_unique<T: Ord>(values: impl Iterator<Item = T>) -> Vec<T> {
    let mut sorted: Vec<T> = values.collect();
    sorted.sort_unstable();
    sorted.dedup();
    sorted
}

fn rank<T: Ord>(sorted: &[T], value: &T) -> u64 {
    sorted.binary_search(value).map_or(0, |index| index as u64 + 1)
}

fn exact_hash(kernel: &Kernel, inspections: &[Inspection]) -> u64 {
    let log_terms = inspections.iter().flat_map(|inspection| log_tail(inspection).iter().map(|cell| cell.term));
    let vote_terms = inspections.iter().filter_map(|inspection| inspection.vote.map(|vote| vote.term));
    let current_terms = kernel.role_states.iter().filter_map(|role_state| role_state.term);
    let terms: Vec<Term> = sorted_unique(log_terms.chain(vote_terms).chain(current_terms));
    let lengths = sorted_unique(inspections.iter().map(log_len));
    let mut hash = 0;
    for (slot, inspection) in inspections.iter().enumerate() {
        let role_state = &kernel.role_states[slot];
        // A process shows extra rows while a disk write is pending.
        hash = mix(hash, u64::from(kernel.runtimes[slot].disk.latency.is_some()) | (inspection.rows.len() as u64) << 1);
        let role = (role_state.role as u64) << 2 | (role_state.label_id.len() as u64) << 4;
        hash = mix(hash, kernel.statuses[slot] as u64 | role);
        hash = mix(hash, process_code(role_state.leader) << 8 | role_state.term.map_or(0, |term| rank(&terms, &term)));
        let vote = inspection.vote.map_or(0, |vote| process_code(Some(vote.candidate)) << 8 | rank(&terms, &vote.term));
        hash = mix(hash, vote);
        hash = mix(hash, rank(&lengths, &log_len(inspection)));
        for cell in log_tail(inspection) {
            hash = mix(hash, rank(&terms, &cell.term) << 1 | u64::from(cell.settled));
        }
    }
    hash
}

fn coarse_hash(kernel: &Kernel, inspections: &[Inspection]) -> u64 {
    let last_term = |inspection: &Inspection| inspection.log.last().map(|cell| cell.term);
    let committed_term =
        |inspection: &Inspection| inspection.log.iter().rfind(|cell| cell.settled).map(|cell| cell.term);
    let terms =
        sorted_unique(inspections.iter().flat_map(|inspection| [last_term(inspection), committed_term(inspection)]));
    let process_hashes = inspections.iter().enumerate().map(|(slot, inspection)| {
        // A paused leader counts, because it may resume and keep acting as leader.
        let status = kernel.statuses[slot];
        let mut hash =
            rank(&terms, &last_term(inspection)) << 8 | rank(&terms, &committed_term(inspection)) << 4 | status as u64;
        if status != Status::Down && kernel.role_states[slot].role == Role::Leader {
            // A leader only has a timer ring if it must step down without contact from its followers.
            let voters = inspection.quorum.as_ref().map_or(0, |tally| tally.voters.len() as u64);
            hash = mix(hash, (2 + u64::from(inspection.timer_progress.is_some())) | (voters << 2));
        }
        hash
    });
    let mut hashes: Vec<u64> = process_hashes.collect();
    hashes.sort_unstable();
    hashes.into_iter().fold(0, mix)
}

/// Order-independent hash of the messages in flight that are delayed far beyond normal latency, or 0 if there are none.
fn late_messages_hash(kernel: &Kernel) -> u64 {
    let threshold = LATE_FACTOR * kernel.network.config.latency.1;
    let in_flight = kernel.flights.iter().filter(|flight| flight.state == FlightState::InFlight);
    in_flight.filter(|flight| flight.arrives_at > kernel.now + threshold).fold(0, |hash: u64, flight| {
        let (from, to) = (u64::from(flight.message.from.code()), u64::from(flight.message.to.code()));
        let name = from << 32 | to << 16 | u64::from(flight.message.kind);
        hash.wrapping_add(mix(1, name))
    })
}

fn log_len(inspection: &Inspection) -> u64 {
    inspection.log_start + inspection.log.len() as u64
}

fn process_code(process: Option<ProcessId>) -> u64 {
    process.map_or(0, |process| u64::from(process.code()))
}

fn mix(hash: u64, value: u64) -> u64 {
    let mixed = (hash ^ value).wrapping_add(0x9e37_79b9_7f4a_7c15).wrapping_mul(0xbf58_476d_1ce4_e5b9);
    mixed ^ mixed >> 29
}
