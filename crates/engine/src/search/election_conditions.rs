//! Decides whether an election could succeed, so that the search doesn't blame an algorithm for its environment.

use crate::sim::protocol::Transport;
use crate::sim::{
    END_OF_TIME, FIRST_STORE_KIND, Flight, FlightState, Kernel, Micros, NodeSet, ProcessId, Simulation, Status, Target,
};

/// Message loss, tail latency and disk stalls up to this probability, in parts per million, are left to retries.
const TOLERATED_PROBABILITY: u32 = 100_000;
/// A clock is faulty if its rate is off by more than this, in parts per million.
const TOLERATED_DRIFT: u32 = 100_000;

/// Whether enough processes are running, with working clocks and fast enough links and disks, to elect a leader.
pub(super) fn could_elect(simulation: &dyn Simulation) -> bool {
    let kernel = simulation.kernel();
    let mut healthy: Vec<ProcessId> = kernel.topology.processes().filter(|&process| kernel.is_up(process)).collect();
    while let Some(impaired) = most_impaired(simulation, &healthy) {
        if !simulation.election_requirements(impaired).any_majority_suffices {
            return false;
        }
        healthy.retain(|&process| process != impaired);
    }
    let nodes: NodeSet = healthy.iter().copied().filter(|process| process.is_node()).collect();
    let servers = usize::from(kernel.topology.servers);
    let is_service_up = servers == 0 || healthy.len() - nodes.len() > servers / 2;
    let is_candidate = |node| kernel.members.may_vote(node) && simulation.election_requirements(node).may_lead;
    // A node that was removed or never joined may have an outdated view of the membership.
    let mut participants = healthy.iter().filter(|&&process| !process.is_node() || kernel.members.may_vote(process));
    is_service_up
        && !is_late_message_next(simulation)
        && nodes.nodes().any(is_candidate)
        && participants.all(|&process| simulation.has_election_quorum(process, nodes))
}

/// When an injected fault or a long random pause last interfered with the election. Enough of these can stop any
/// algorithm, even if each leaves a quorum intact.
pub(super) fn last_interruption(simulation: &dyn Simulation) -> Micros {
    let kernel = simulation.kernel();
    let long_pauses = kernel.topology.nodes().filter_map(|node| {
        let slot = kernel.topology.slot(node);
        let is_long = || kernel.pauses.duration.1 >= simulation.election_requirements(node).round_trip_limit;
        (kernel.statuses[slot] == Status::Paused && is_long()).then_some(kernel.runtimes[slot].status_since)
    });
    long_pauses.fold(kernel.last_fault_at, Micros::max)
}

/// Whether the next event delivers an overdue message to a process on which the election depends. Such a message can
/// outlive the fault that delayed it, and even its sender.
fn is_late_message_next(simulation: &dyn Simulation) -> bool {
    let (kernel, next_event_at) = (simulation.kernel(), simulation.next_event_at());
    let is_next = |flight: &&Flight| flight.state == FlightState::InFlight && Some(flight.arrives_at) == next_event_at;
    kernel.flights.iter().filter(is_next).any(|flight| {
        let (from, to) = (flight.message.from, flight.message.to);
        if [from, to].contains(&ProcessId::Store) || !kernel.is_up(to) {
            return false;
        }
        let requirements = simulation.election_requirements(to);
        !requirements.any_majority_suffices && flight.arrives_at - flight.sent_at >= requirements.round_trip_limit
    })
}

/// The process that can work with the fewest of the `running` ones, or `None` if they can all work together.
fn most_impaired(simulation: &dyn Simulation, running: &[ProcessId]) -> Option<ProcessId> {
    let failures = |process| running.iter().filter(|&&peer| !can_work_together(simulation, process, peer)).count();
    running.iter().map(|&process| (failures(process), process)).filter(|&(count, _)| count > 0).max().map(|it| it.1)
}

/// Whether two processes can complete a round trip before either times out. Compared with itself, a process needs only
/// its clock and its disk.
fn can_work_together(simulation: &dyn Simulation, one: ProcessId, other: ProcessId) -> bool {
    let kernel = simulation.kernel();
    let is_client = |process: ProcessId| process.is_node() && kernel.topology.servers > 0;
    let mut round_trip: Micros = 0;
    let mut limit = END_OF_TIME;
    for (from, to) in [(one, other), (other, one)] {
        let slot = kernel.topology.slot(from);
        if kernel.drift(slot).unsigned_abs() > TOLERATED_DRIFT {
            return false;
        }
        let requirements = simulation.election_requirements(from);
        limit = limit.min(requirements.round_trip_limit);
        if !is_client(from) {
            round_trip = round_trip.saturating_add(disk_delay(kernel, slot, requirements.waits_for_disk));
        }
        if from != to && !(is_client(from) && is_client(to)) {
            round_trip = round_trip.saturating_add(link_delay(kernel, from, to));
        }
    }
    round_trip < limit
}

/// The longest that the process at index `slot` may have to wait for its disk: for the writes in progress and, if
/// `writes_again`, for a new one.
fn disk_delay(kernel: &Kernel, slot: usize, writes_again: bool) -> Micros {
    let runtime = &kernel.runtimes[slot];
    let backlog = runtime.disk_free_at.saturating_sub(kernel.now);
    let latency = runtime.disk.max_latency(kernel.network.config.disk_latency, TOLERATED_PROBABILITY);
    if writes_again { backlog.max(latency) } else { backlog }
}

/// The longest that a message may take on a link, or `END_OF_TIME` if it can't be expected to arrive.
fn link_delay(kernel: &Kernel, from: ProcessId, to: ProcessId) -> Micros {
    let (link, config) = (kernel.network.link(from, to), &kernel.network.config);
    let applies = |kind: Option<u8>, sender: Option<Target>, receiver: Option<Target>| {
        let names = |target: Option<Target>, process| target.is_none_or(|it| kernel.resolve(it) == Some(process));
        kind.is_none_or(|kind| kind < FIRST_STORE_KIND) && names(sender, from) && names(receiver, to)
    };
    let drops = kernel.drop_filters.iter().any(|filter| !filter.once && applies(filter.kind, filter.from, filter.to));
    if kernel.network.is_blocked(from, to)
        || drops
        || link.overrides.loss.unwrap_or(config.loss) > TOLERATED_PROBABILITY
    {
        return END_OF_TIME;
    }
    let tail = if config.tail_probability > TOLERATED_PROBABILITY { config.tail_latency.1 } else { 0 };
    let latency = link.overrides.latency.unwrap_or(config.latency).1.max(tail);
    let delays = kernel.delay_filters.iter().filter(|filter| applies(filter.kind, filter.from, filter.to));
    let injected = delays.map(|filter| filter.delay).max().unwrap_or(0);
    // A connection delivers in order, so one late message holds up all that follow it.
    let is_ahead = |flight: &&Flight| {
        (flight.transport, flight.state) == (Transport::Connection, FlightState::InFlight)
            && (flight.message.from, flight.message.to) == (from, to)
    };
    let backlog = kernel.flights.iter().filter(is_ahead).map(|flight| flight.arrives_at.saturating_sub(kernel.now));
    backlog.fold(latency.saturating_add(injected), Micros::max)
}
