//! Names the phases of a failover.

use crate::formatting::{format_duration, printed_span};
use crate::t;
use conclave_engine::sim::Simulation;
use conclave_engine::sim::facts::failovers::{Failover, Phase, PhaseKind};

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct TimeSpent {
    pub text: String,
    /// Its share of the failover.
    pub percent: u64,
}

impl TimeSpent {
    pub(super) fn new(sim: &dyn Simulation, failover: &Failover, phase: Phase) -> TimeSpent {
        let percent = 100 * (phase.until - phase.from) / failover.period().length(sim.now()).max(1);
        TimeSpent { text: describe_phase(sim, failover, phase), percent }
    }
}

/// Such as "Waiting for a timeout: 389 ms".
pub fn describe_phase(sim: &dyn Simulation, failover: &Failover, phase: Phase) -> String {
    format!("{}: {}", phase_name(sim, failover, phase.kind), format_duration(printed_span(phase.from, phase.until)))
}

pub fn phase_name(sim: &dyn Simulation, failover: &Failover, kind: PhaseKind) -> &'static str {
    let has_timeout = failover.detection.is_some_and(|detection| detection.means.timeout().is_some());
    match kind {
        PhaseKind::StillLeading => t!("failover-phase-still-leading"),
        PhaseKind::Detection if !has_timeout => t!("failover-phase-unnoticed"),
        PhaseKind::Detection if sim.has_service() => t!("failover-phase-expiry"),
        PhaseKind::Detection => t!("failover-phase-timeout"),
        PhaseKind::Blocked => t!("failover-phase-blocked"),
        PhaseKind::FailedAttempt => t!("failover-phase-failed"),
        PhaseKind::Unanswered => t!("failover-phase-unanswered"),
        PhaseKind::Retry => t!("failover-phase-retry"),
        PhaseKind::Election if sim.has_service() => t!("failover-phase-takeover"),
        PhaseKind::Election => t!("failover-phase-election"),
        PhaseKind::Synchronization => t!("failover-phase-synchronization"),
    }
}
