//! Fits the network and the search's durations to a script's own timeouts.

use super::run::Run;
use crate::election_timeout;
use conclave_engine::scenarios::Scenario;
use conclave_engine::scenarios::algorithm_registry::Algorithm;
use conclave_engine::sim::{Fault, HOUR, MILLISECOND, Micros, NetworkConfig, Target};

/// The ratio of the shortest election timeout to the shortest latency, as in Raft's 150 ms on the default network.
const TIMEOUT_PER_LATENCY: Micros = 15;
const MEASURED_FAILOVERS: u64 = 3;
/// Limit on the steps that one measured election may take.
const MAX_ELECTION_STEPS: u64 = 600;

#[derive(Clone, Copy, Debug)]
pub struct Timing {
    algorithm: Algorithm,
    /// The shortest one-way latency. The longest is twice as long.
    pub latency: Micros,
    /// The longest election timeout.
    pub timeout: Micros,
}

impl Timing {
    /// The timers that `onStart` sets don't always show the timeout, because a script may count ticks or start its
    /// first election early. So the timeout is at least as long as the fastest of a few failovers.
    pub fn measure(algorithm: Algorithm) -> Timing {
        let (shortest, timeout) = election_timeout(algorithm);
        let latency = (shortest / TIMEOUT_PER_LATENCY).min(NetworkConfig::default().latency.0);
        let latency = if latency > MILLISECOND { latency / MILLISECOND * MILLISECOND } else { latency };
        let declared = Timing { algorithm, latency, timeout };
        let failover = (1..=MEASURED_FAILOVERS).map_while(|seed| declared.failover_time(seed)).min().unwrap_or(0);
        Timing { timeout: timeout.max(declared.round_up(failover)).min(HOUR), ..declared }
    }

    /// A scenario without faults, on the default network or on a faster one if the script's timeouts need it.
    pub fn scenario(&self, nodes: u8, seed: u64) -> Scenario {
        let network = NetworkConfig { latency: (self.latency, 2 * self.latency), ..NetworkConfig::default() };
        Scenario { nodes, seed, network, ..Scenario::new(self.algorithm) }
    }

    /// Rounds a time so that it is easy to read, but still precise enough to catch a message in flight.
    pub fn round_up(&self, time: Micros) -> Micros {
        time.next_multiple_of(if self.latency >= 2 * MILLISECOND { MILLISECOND } else { MILLISECOND / 100 })
    }

    fn failover_time(self, seed: u64) -> Option<Micros> {
        let elect = |run: &mut Run| {
            let limit = run.steps() + MAX_ELECTION_STEPS;
            run.run_while(run.now() + HOUR, |sim| sim.facts().viable_leader().is_none() && sim.step_count() < limit);
            run.sim().facts().viable_leader()
        };
        let mut run = Run::start(self, 3, seed)?;
        let leader = elect(&mut run)?;
        run.inject(Fault::Crash(Target::Process(leader)));
        let crashed_at = run.now();
        elect(&mut run).map(|_| run.now() - crashed_at)
    }
}
