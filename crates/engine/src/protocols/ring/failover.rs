//! How the ring chooses a leader, for the account of a failover.

use super::settings::RingSettings;
use crate::sim::facts::failovers::{Choice, FailoverRules, Signal};

pub(super) fn rules(settings: &RingSettings) -> FailoverRules {
    FailoverRules {
        signal: |sim, step| step.is_timer(sim, "election").then_some(Signal::Restarted),
        choice: |sim, _, node| Some(Choice::by_id(sim, node)),
        ..FailoverRules::without_votes(settings.leader_timeout.0, &["patience"])
    }
}
