//! Tells the journal when a process finds that the lease has ended.

use super::settings::LeaseSettings;
use crate::sim::facts::Step;
use crate::sim::journal::{FailoverRules, Means};
use crate::sim::{CoordinationState, Note, Simulation};

pub(super) fn rules(settings: &LeaseSettings) -> FailoverRules {
    let ids = &["lease_duration", "renew_deadline", "retry_period", "ttl", "loop_wait", "retry_timeout", "session_ttl"];
    let timing = settings.timing();
    FailoverRules {
        expiry,
        ..FailoverRules::new(timing.lease_duration, timing.retry_period, ids, !settings.is_synchronous())
    }
}

fn expiry(sim: &dyn Simulation, step: &Step) -> Option<Means> {
    if step.notes.iter().any(|note| matches!(note, Note::LeaseExpired { .. })) {
        return Some(Means::Expired(sim.failover_rules().timeout));
    }
    // A candidate answers a record only if it finds that it may compete for the lease.
    let message = step.delivery?.message;
    let is_record = sim.message_kinds()[usize::from(message.kind)].id == "record";
    if !is_record || step.sent.is_empty() || sim.node(message.to).is_leader() {
        return None;
    }
    let inspection = sim.inspect(message.to);
    Some(match inspection.coordination? {
        CoordinationState::Lease { holder: None, .. } => Means::Vacant,
        _ if inspection.leader_expiry.is_some() => Means::LeaseLapsed(sim.failover_rules().timeout),
        _ => Means::OwnLease,
    })
}
