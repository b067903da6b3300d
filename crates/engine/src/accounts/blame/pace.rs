//! Blames the faults that changed how long a failover took, without being part of its cause.

use super::{Faults, Wait, breaks_since};
use crate::accounts::Moment;
use crate::accounts::failover::Failover;
use crate::sim::facts::has_purpose;
use crate::sim::journal::{Detection, Effect, Impairment, Loss, Means};
use crate::sim::network::message::Purpose;
use crate::sim::{MessageRef, Micros, ProcessId, Simulation};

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
    let mut faults = Faults::of(sim.journal().losses_since(wait.since).filter(was_missed).flat_map(|it| &it.fault));
    let missed_since = failover.since.at.saturating_sub(sim.failover_rules().heartbeat);
    let cuts = breaks_since(sim, failover.since.at, &|from, _| from == leader).filter(|it| it.mark.at <= missed_since);
    if !cuts.is_empty()
        && let Some(blame) = (now.rules.explain_timeout)(wait, leader)
    {
        faults.merge(&cuts.filter(|it| blame.sufficient.contains(it)));
    }
    faults
}

/// The slow disks of the `winner`, its voters and the service, if one of their writes fits into the winning attempt, and took over
/// a fifth of the failover.
pub fn slow_disks(sim: &dyn Simulation, failover: &Failover, winner: ProcessId) -> Faults {
    let campaign = failover.leading_attempt().filter(|it| it.asks_for.is_some());
    let start = campaign.map(|it| it.began).or(failover.election_start()).map_or(sim.now(), |it| it.at);
    let noticeable = (sim.now() - failover.since.at) / 5..=sim.now() - start;
    let was_awaited = |&process: &ProcessId| {
        let runtime = &sim.kernel().runtimes[sim.topology().slot(process)];
        let (shortest, _) = runtime.disk.latency.unwrap_or(sim.network().config.disk_latency);
        runtime.disk_free_at >= start + shortest && noticeable.contains(&shortest)
    };
    let voters = campaign.map(|it| it.votes).unwrap_or_default();
    let writers = sim.topology().servers().chain((voters | winner.into()).nodes()).filter(was_awaited);
    let culprits: Vec<_> = writers.filter_map(|it| sim.kernel().cause_of_disk_latency(it)).collect();
    Faults::of(&culprits)
}
