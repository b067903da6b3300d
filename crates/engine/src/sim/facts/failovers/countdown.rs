//! Tracks the last renewal of the old leader's lease or session, which determines when it expires.

use super::fault_log::FaultLog;
use super::{Detection, Failover, Faults, Means};
use crate::sim::facts::Step;
use crate::sim::{Micros, ProcessId, Simulation};

#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Countdown {
    /// When the countdown was last reset.
    pub from: Option<Micros>,
    /// Whether a restart or a new ensemble leader reset the countdown, rather than a renewal.
    pub has_restarted: bool,
    /// The faults that stopped or cut off the process that was counting.
    pub faults: Faults,
    /// The server that tracks the session.
    server: Option<ProcessId>,
}

impl Failover {
    /// Samples the countdown before it expires, because the server then discards the session.
    pub(super) fn update_countdown(
        &mut self,
        sim: &dyn Simulation,
        log: &FaultLog,
        step: &Step,
        detected: Option<Detection>,
    ) {
        if !sim.has_service() || self.detection.is_some_and(|it| !matches!(it.means, Means::SteppedDown(_))) {
            return;
        }
        let start = |process| Some(sim.inspect(process).leader_expiry?.0);
        let begins = sim.now() == self.began.at;
        let countdown = &mut self.countdown;
        let before = countdown.from;
        match detected.filter(|it| it.means.timeout().is_some()) {
            // A lease is counted down by each standby, or by a timer of the service.
            Some(Detection { process, .. }) if countdown.from.is_none() && !begins => {
                countdown.from = if process.is_node() { start(process) } else { Some(step.timer_set_at) };
                countdown.has_restarted = sim.node(process).started_at() >= self.began.at;
            }
            None if begins || step.process.is_none_or(|process| !process.is_node()) => {
                let latest = sim.topology().servers().filter_map(|server| Some((start(server)?, server))).max();
                if let Some((from, server)) = latest.filter(|&(from, _)| Some(from) > countdown.from) {
                    countdown.from = Some(from);
                    countdown.has_restarted = !begins && countdown.server != Some(server);
                }
                countdown.server = latest.map(|(_, server)| server);
            }
            _ => {}
        }
        if countdown.has_restarted && countdown.from != before {
            let standby = detected.map(|it| it.process).filter(|process| process.is_node());
            let counts = |process: ProcessId| standby.map_or(!process.is_node(), |standby| process == standby);
            countdown.faults = log.breaking(sim, &|from, to| counts(from) && counts(to), self.began.at);
        }
    }
}
