//! Tells the journal why the first znode was deleted.

use super::settings::RecipeSettings;
use crate::sim::facts::Step;
use crate::sim::journal::{FailoverRules, Means};
use crate::sim::{Note, ProcessId, Simulation};

pub(super) fn rules(settings: &RecipeSettings) -> FailoverRules {
    let timeout = settings.negotiate_timeout(settings.session_timeout);
    let ids = &["session_timeout", "tick_time", "min_session_timeout", "max_session_timeout"];
    FailoverRules {
        expires_on_ticks: true,
        dismissal: Some(dismissal),
        ..FailoverRules::new(timeout, timeout / 3, ids, true)
    }
}

fn dismissal(sim: &dyn Simulation, step: &Step, node: ProcessId) -> Means {
    let has_expired = step.notes.iter().any(|note| matches!(note, Note::SessionExpired { .. }));
    if has_expired { Means::expiry(sim, node) } else { Means::Vacant }
}
