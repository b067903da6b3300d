//! Blames the faults that changed how long a failover took, without being part of its cause.

use super::{Faults, Wait, breaks_since};
use crate::accounts::Moment;
use crate::accounts::failover::Failover;
use crate::sim::facts::has_purpose;
use crate::sim::journal::{Detection, Effect, Impairment, Loss, Means};
use crate::sim::network::message::Purpose;
use crate::sim::{MessageRef, Micros, NodeSet, ProcessId, Simulation};

/// A clock that is off by a tenth, in parts per million.
const NOTICEABLE_DRIFT: i32 = 100_000;

/// The drift of the clock by which `counter` has been counting down from the time `since`.
pub fn drift(sim: &dyn Simulation, counter: ProcessId, since: Micros) -> Faults {
    let skews = |it: &&Impairment| {
        matches!(it.effect, Effect::Drift(ppm) if ppm.abs() >= NOTICEABLE_DRIFT)
            && it.began.at <= since
            && it.until > sim.now()
    };
    Faults::of(sim.journal().impairments(counter, counter).iter().filter(skews).flat_map(|it| &it.fault))
}

/// What brought the `detection` forward: an action that the node obeyed, or else the faults that had kept the leader's
/// messages from it before the failover.
pub fn early_detection(now: Moment, failover: &Failover, detection: Detection) -> Faults {
    let sim = now.sim;
    if detection.means == Means::Ordered {
        let reaction = sim.journal().reactions().rfind(|it| it.mark == detection.mark);
        return Faults::of(reaction.and_then(|it| it.order.as_ref()));
    }
    let Some(leader) = detection.means.timeout().and(failover.previous) else { return Faults::default() };
    let wait = Wait::before(sim, detection);
    let is_awaited = |message: MessageRef| match detection.means {
        _ if sim.has_service() => !message.to.is_node(),
        Means::Timeout(_) if !has_purpose(sim, message.kind, Purpose::Heartbeat) => false,
        _ => message.to == detection.process,
    };
    let was_missed = |Loss { flight, .. }: &&Loss| {
        flight.message.from == leader && flight.sent_at < failover.since.at && is_awaited(flight.message)
    };
    let missed_since = failover.since.at.saturating_sub(sim.failover_rules().heartbeat);
    let cuts = breaks_since(sim, failover.since.at, &|from, _| from == leader).filter(|it| it.mark.at <= missed_since);
    let blame = (!cuts.is_empty()).then(|| (now.rules.explain_timeout)(wait, leader)).flatten().unwrap_or_default();
    if cuts.intersects(&blame.sufficient) {
        return cuts.filter(|it| blame.sufficient.contains(it));
    }
    Faults::of(sim.journal().losses_since(wait.since).filter(was_missed).flat_map(|it| &it.fault))
}

/// The slow disks and links that the `winner` had to wait for: its own disk, the service's, and those of the voters
/// that it needed. One write or round trip must fit into the winning attempt, and take over a fifth of the failover.
pub fn slow_takeover(sim: &dyn Simulation, failover: &Failover, winner: ProcessId) -> Faults {
    let campaign = failover.leading_attempt().filter(|it| it.asks_for.is_some());
    let start = campaign.map(|it| it.began).or(failover.election_start()).map_or(sim.now(), |it| it.at);
    let (shortest, longest) = ((sim.now() - failover.since.at) / 5, sim.now() - start);
    let slowdowns = |process: ProcessId| {
        let runtime = &sim.kernel().runtimes[sim.topology().slot(process)];
        let (write, _) = runtime.disk.latency.unwrap_or(sim.network().config.disk_latency);
        let was_awaited = runtime.disk_free_at >= start + write && (shortest..=longest).contains(&write);
        let disk = sim.kernel().cause_of_disk_latency(process).filter(|_| was_awaited);
        let links = [(winner, process), (process, winner)].map(|(from, to)| sim.journal().impairments(from, to));
        let delays = links.into_iter().flatten().filter(|it| {
            it.effect == Effect::Delayed && it.until > start && (shortest / 2..=longest).contains(&it.delay)
        });
        Faults::of(delays.flat_map(|it| &it.fault).chain(&disk))
    };
    let connected = sim.node(winner).connected_nodes();
    let slow: NodeSet = connected.nodes().filter(|&it| it != winner && !slowdowns(it).is_empty()).collect();
    let are_needed = sim.has_node_quorums() && !sim.is_quorum(winner, connected - slow);
    let mut faults = slowdowns(winner);
    for process in sim.topology().servers().chain(slow.nodes().filter(|_| are_needed)) {
        faults.merge(&slowdowns(process));
    }
    faults
}
