//! Blames the faults that changed how long a failover took, without being part of its cause.
//!
//! Details names each of them in the row that it affected:
//!
//! - Who noticed: a forced timeout, missed heartbeats, the cause of an election in progress, or a clock that is off by
//!   10% or more on the process that timed out.
//! - What failed: the faults that made an attempt fail.
//! - Who won: a disk or link that the winner waited for, if one write or round trip took over a fifth of the failover.
//! - What it cost: a clock that is off by 10% or more on an old leader that stepped down after the win.

use super::trail::trail;
use super::{Faults, Wait, breaks_since, explain_suspicion, tenure_start};
use crate::accounts::Moment;
use crate::accounts::failover::Failover;
use crate::sim::facts::has_purpose;
use crate::sim::journal::{Detection, Effect, Impairment, Loss, Mark, Means};
use crate::sim::network::message::Purpose;
use crate::sim::{MessageRef, Micros, NodeSet, ProcessId, Simulation, Value, field_by_id};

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

/// The drift of the clock that measured the timeout of a `detection`.
pub fn timeout_drift(sim: &dyn Simulation, detection: Detection) -> Faults {
    let waited = match detection.means {
        Means::Timeout(waited) | Means::Leaderless(waited) => Some(waited),
        means => means.timeout().map(|it| sim.kernel().simulated_duration(sim.topology().slot(detection.process), it)),
    };
    waited.map(|it| drift(sim, detection.process, detection.mark.at.saturating_sub(it))).unwrap_or_default()
}

/// What brought the `detection` forward: an action that the node obeyed, the cause of an election that it was already
/// in, or the faults that had kept heartbeats from it before the failover.
pub fn early_detection(now: Moment, failover: &Failover, detection: Detection) -> Option<Faults> {
    let sim = now.sim;
    if detection.means == Means::Ordered {
        let together = sim.journal().reactions().filter(|it| it.mark.at == detection.mark.at);
        return Some(Faults::of(together.flat_map(|it| &it.order)));
    }
    let leader = failover.previous?;
    match detection.means {
        Means::Leaderless(_) | Means::AlreadyElecting => {
            let elected_at = tenure_start(sim, leader);
            let first = trail(sim, detection.process, elected_at).pop();
            let earlier = first.filter(|it| it.mark.at > elected_at && it.mark < detection.mark)?;
            Some(explain_suspicion(now, leader, earlier)?.faults.filter(|it| it.mark <= earlier.mark))
        }
        means => {
            means.timeout().map(|_| missed_heartbeats(now, Wait::before(sim, detection), leader, failover.since.at))
        }
    }
}

/// The cuts, or else the drops, that cost a `wait` any of the heartbeats or renewals that `leader` sent before the time `until`.
fn missed_heartbeats(now: Moment, wait: Wait, leader: ProcessId, until: Micros) -> Faults {
    let sim = now.sim;
    let is_source = |node| node == leader || now.rules.relays();
    let cuts = breaks_since(sim, until, &|from, _| is_source(from));
    let cuts = cuts.filter(|it| it.mark.at.max(wait.since) + sim.failover_rules().heartbeat <= until);
    let blame = (!cuts.is_empty()).then(|| (now.rules.explain_timeout)(wait, leader)).flatten().unwrap_or_default();
    if cuts.intersects(&blame.sufficient) {
        return cuts.filter(|it| blame.sufficient.contains(it));
    }
    let was_missed = |Loss { flight, .. }: &&Loss| {
        let MessageRef { from, to, kind, .. } = flight.message;
        let is_awaited = if sim.has_service() {
            !to.is_node()
        } else {
            to == wait.waiter && has_purpose(sim, kind, Purpose::Heartbeat)
        };
        is_awaited && is_source(from) && flight.sent_at < until
    };
    Faults::of(sim.journal().losses_since(wait.since).filter(was_missed).flat_map(|it| &it.fault))
}

/// The slow disks and links that the `winner` had to wait for: its own disk, the service's, and those of the voters
/// that it needed. One write or round trip must fit into the winning attempt, and take over a fifth of the failover.
pub fn slow_takeover(sim: &dyn Simulation, failover: &Failover, winner: ProcessId) -> Faults {
    let campaign = failover.leading_attempt().filter(|it| it.asks_for.is_some());
    let start = campaign.map(|it| it.began).or(failover.election_start()).map_or(sim.now(), |it| it.at);
    let shortest = (sim.now() - failover.since.at) / 5;
    let slowdowns = |process: ProcessId| {
        // A server reports an expiry only after writing it to disk, so the wait can precede the detection.
        let has_detected = !process.is_node() && failover.detection.is_some_and(|it| it.process == process);
        let disk_start = if has_detected { failover.since.at } else { start };
        let runtime = &sim.kernel().runtimes[sim.topology().slot(process)];
        let (write, _) = runtime.disk.latency.unwrap_or(sim.network().config.disk_latency);
        let was_awaited =
            runtime.disk_free_at >= disk_start + write && (shortest..=sim.now() - disk_start).contains(&write);
        let disk = sim.kernel().cause_of_disk_latency(process).filter(|_| was_awaited);
        let links = [(winner, process), (process, winner)].map(|(from, to)| sim.journal().impairments(from, to));
        let delays = links.into_iter().flatten().filter(|it| {
            matches!(it.effect, Effect::Delayed | Effect::Resent)
                && it.until > start
                && (shortest / 2..=sim.now() - start).contains(&it.delay)
        });
        Faults::of(delays.flat_map(|it| &it.fault).chain(&disk))
    };
    let connected = sim.node(winner).connected_nodes() - failover.previous.into_iter().collect();
    let slow: NodeSet = connected.nodes().filter(|&it| it != winner && !slowdowns(it).is_empty()).collect();
    let are_needed = sim.has_node_quorums() && !sim.is_quorum(winner, (connected - slow) | winner.into());
    let mut faults = slowdowns(winner);
    for process in sim.topology().servers().chain(slow.nodes().filter(|_| are_needed)) {
        faults.merge(&slowdowns(process));
    }
    faults
}

/// Whether the timeout that has just run out was shorter than those that the other followers drew from the same range.
pub fn has_shortest_random_timeout(sim: &dyn Simulation, detection: Detection) -> bool {
    let (Means::Timeout(waited) | Means::Leaderless(waited)) = detection.means else { return false };
    let field = sim.failover_rules().timeout_settings.first().and_then(|id| field_by_id(sim.setting_fields(), id));
    let range = |node: ProcessId| field.map(|field| (sim.setting(node, field.key), sim.node(node).clock_drift_ppm()));
    let own = range(detection.process);
    let rivals = sim.nodes_where(|node| node.is_up() && !node.is_leader() && node.id() != detection.process);
    let is_longer = |node| {
        range(node) == own && sim.inspect(node).timer_progress.is_some_and(|timer| timer.due_at - timer.set_at > waited)
    };
    detection.mark == Mark::now(sim)
        && matches!(own, Some((Value::Range(low, high), _)) if low < high)
        && !rivals.is_empty()
        && rivals.nodes().all(is_longer)
}
