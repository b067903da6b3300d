//! Names the phases of a failover.

use super::service_kind;
use crate::formatting::{format_duration, format_node_set, printed_span};
use crate::names::with_names;
use crate::t;
use conclave_engine::accounts::failover::{Failover, Obstacle, Phase, PhaseKind, Problem};
use conclave_engine::sim::{CoordinationState, Simulation};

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

pub fn phase_name(sim: &dyn Simulation, failover: &Failover, kind: PhaseKind) -> String {
    let has_timeout = match failover.detection {
        Some(detection) => detection.means.timeout().is_some(),
        None => match failover.cause.problem {
            Problem::Startup | Problem::Rival(_) | Problem::Handover => false,
            Problem::Crashed if sim.notices_crashes() && !sim.has_service() => false,
            _ => failover.win.is_none() && !may_avert_expiry(sim, failover),
        },
    };
    let phase = match kind {
        PhaseKind::Detection if failover.is_reunion() => "rivalry",
        PhaseKind::Election if failover.is_reunion() => "settling",
        PhaseKind::Detection if has_timeout && sim.has_service() => "expiry",
        PhaseKind::Detection if has_timeout => "timeout",
        PhaseKind::Detection if failover.previous.is_none() => "startup",
        PhaseKind::Detection if failover.cause.problem == Problem::Handover && failover.detection.is_some() => {
            "handover"
        }
        PhaseKind::Detection if failover.win.is_some() => "unnoticed",
        PhaseKind::Poll if matches!(sim.service_record(), Some(CoordinationState::Queue { .. })) => "tick",
        PhaseKind::StillLeading if has_other_leaders(sim, failover) => "led",
        PhaseKind::Unanswered(_) if sim.replication().is_some() && failover.waits.iter().any(|it| it.kind == kind) => {
            "status"
        }
        PhaseKind::Service if failover.waits.iter().any(|it| it.kind == kind) => "demotion",
        PhaseKind::Service if service_kind(sim) == "lock" => "lock",
        PhaseKind::Blocked if failover.stalls.iter().all(|it| matches!(it.obstacle, Obstacle::Deferred(_))) => {
            "failsafe"
        }
        PhaseKind::Election if sim.has_service() => "takeover",
        PhaseKind::Retries => "retries",
        _ => kind.id(),
    };
    let nodes = if let PhaseKind::Unanswered(nodes) = kind { format_node_set(nodes) } else { String::new() };
    with_names(sim, t!("failover-phase", phase, nodes))
}

/// Whether the leader's lease or session may never expire, because it was told to give that up or is back in time.
pub(super) fn may_avert_expiry(sim: &dyn Simulation, failover: &Failover) -> bool {
    let is_back = failover.previous.map(|it| sim.node(it)).is_some_and(|it| it.is_up() && it.reaches_service());
    let has_command = failover.cause.faults.all().iter().any(|it| it.action.fault.is_admin_command());
    sim.has_service() && (has_command || is_back && failover.cause.problem != Problem::Crashed)
}

/// Whether any leadership during the failover may belong to another tenure than the lost one.
fn has_other_leaders(sim: &dyn Simulation, failover: &Failover) -> bool {
    let tenures = sim.facts().tenures();
    let next = tenures.get(tenures.partition_point(|it| it.from <= failover.began.at));
    matches!(failover.cause.problem, Problem::Crashed | Problem::Paused)
        || next.is_some_and(|it| failover.win.as_ref().is_none_or(|win| it.from < win.mark.at))
}
