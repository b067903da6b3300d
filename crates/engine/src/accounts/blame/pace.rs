//! Blames the clocks and disks that changed how long a failover took, without being part of its cause.

use super::Faults;
use crate::accounts::failover::Failover;
use crate::sim::journal::{Effect, Impairment};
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
