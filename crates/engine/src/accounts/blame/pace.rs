//! Blames the faults that changed how long a failover took, without being part of its cause.

use super::{Faults, Wait, breaks_since};
use crate::accounts::failover::Failover;
use crate::sim::facts::has_purpose;
use crate::sim::journal::{Detection, Effect, Impairment, Loss, Means};
use crate::sim::network::message::Purpose;
use crate::sim::{Micros, ProcessId, Simulation};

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
pub fn early_detection(sim: &dyn Simulation, failover: &Failover, detection: Detection) -> Faults {
    if detection.means == Means::Ordered {
        let reaction = sim.journal().reactions().rfind(|it| it.mark == detection.mark);
        return Faults::of(reaction.and_then(|it| it.order.as_ref()));
    }
    let is_timeout = matches!(detection.means, Means::Timeout(_) | Means::Leaderless(_));
    let Some(leader) = failover.previous.filter(|_| is_timeout) else { return Faults::default() };
    let link = (leader, detection.process);
    let was_missed = |Loss { flight, .. }: &&Loss| {
        // A candidate is also waiting for the leader's answers.
        let is_awaited = matches!(detection.means, Means::Leaderless(_))
            || has_purpose(sim, flight.message.kind, Purpose::Heartbeat);
        (flight.message.from, flight.message.to) == link && flight.sent_at < failover.since.at && is_awaited
    };
    let losses = sim.journal().losses_since(Wait::before(sim, detection).since).filter(was_missed);
    let mut faults = Faults::of(losses.flat_map(|it| &it.fault));
    let cuts = breaks_since(sim, failover.since.at, &|from, to| (from, to) == link);
    faults.merge(&cuts.filter(|it| it.mark.at + sim.failover_rules().heartbeat <= failover.since.at));
    faults
}

/// The slow disks of the `winner` and of the service, if one of their writes fits into the winning attempt, and took over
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
    let writers = sim.topology().servers().chain([winner]).filter(was_awaited);
    let culprits: Vec<_> = writers.filter_map(|it| sim.kernel().cause_of_disk_latency(it)).collect();
    Faults::of(&culprits)
}
