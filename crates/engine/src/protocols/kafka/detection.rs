//! Tells the journal why the controller has replaced a leader.

use super::settings::KafkaSettings;
use crate::sim::facts::Step;
use crate::sim::journal::{FailoverRules, Means};
use crate::sim::{Note, Simulation};

pub(super) fn rules(settings: &KafkaSettings) -> FailoverRules {
    let base = FailoverRules::new(
        settings.session_timeout,
        settings.heartbeat_interval,
        &["session_timeout"],
        !settings.acks_all,
    );
    FailoverRules { expires_on_ticks: settings.has_schedule(), expiry, ..base }
}

fn expiry(sim: &dyn Simulation, step: &Step) -> Option<Means> {
    step.notes.iter().find(|note| {
        matches!(note, Note::Appointed { .. } | Note::AppointedNobody { .. } | Note::AppointedUncleanly { .. })
            || matches!(note, Note::AppointedFromElr { .. } | Note::AppointedLastKnown { .. })
    })?;
    Some(match sim.facts().last_elected() {
        None => Means::Started,
        _ if step.is_timer(sim, "balance") => Means::Rebalance,
        // A running leader's own heartbeat deposes it only if it asks for a controlled shutdown.
        Some(leader) if step.is_action() || step.delivery.is_some() && sim.node(leader).is_leader() => Means::Ordered,
        Some(leader) => Means::expiry(sim, leader),
    })
}
