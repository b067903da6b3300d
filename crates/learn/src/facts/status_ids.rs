//! The names that claims use for invariant statuses, process statuses and roles.

use conclave_engine::sim::cluster::term_and_role::Role;
use conclave_engine::sim::{Simulation, Status, Verdict};

/// The status of invariant `id` as lessons spell it, such as `kept` or `broken`. `None` if `id` is unknown.
pub fn invariant_status_id(sim: &dyn Simulation, id: &str) -> Option<&'static str> {
    let status = sim.invariants().iter().find(|status| status.invariant.id == id)?;
    Some(match status.verdict {
        Verdict::Holds => "kept",
        Verdict::Violated(_) => "broken",
        Verdict::Voided { violation: None, .. } => "withdrawn",
        Verdict::Voided { .. } => "withdrawn and broken",
        Verdict::Suspended { violation: None, .. } => "suspended",
        Verdict::Suspended { .. } => "suspended and broken",
        Verdict::NotGuaranteed => "not promised",
    })
}

/// Number of violated invariants, excluding those that a lost disk or a failed assumption has voided.
pub fn violation_count(sim: &dyn Simulation) -> u64 {
    sim.invariants().iter().filter(|status| matches!(status.verdict, Verdict::Violated(_))).count() as u64
}

pub fn status_id(status: Status) -> &'static str {
    match status {
        Status::Up => "up",
        Status::Paused => "paused",
        Status::Down => "down",
    }
}

pub fn role_id(role: Role) -> &'static str {
    match role {
        Role::Follower => "follower",
        Role::Candidate => "candidate",
        Role::Leader => "leader",
    }
}
