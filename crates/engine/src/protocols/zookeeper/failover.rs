//! How the recipe detects a lost leader and chooses the next, for the account of a failover.

use super::settings::RecipeSettings;
use crate::sim::facts::Step;
use crate::sim::facts::failovers::{Choice, Failover, FailoverRules, Means, PhaseKind, Wait};
use crate::sim::{CoordinationState, NodeSet, Note, ProcessId, Simulation};

pub(super) fn rules(settings: &RecipeSettings) -> FailoverRules {
    let timeout = settings.negotiate_timeout(settings.session_timeout);
    let ids = &["session_timeout", "tick_time", "min_session_timeout", "max_session_timeout"];
    FailoverRules { expires_on_ticks: true, dismissal, wait, choice, ..FailoverRules::without_votes(timeout, ids) }
}

fn dismissal(sim: &dyn Simulation, step: &Step, node: ProcessId) -> Option<Means> {
    let has_expired = step.notes.iter().any(|note| matches!(note, Note::SessionExpired { .. }));
    Some(if has_expired { Means::expiry(sim, node) } else { Means::Vacant })
}

fn wait(sim: &dyn Simulation, step: &Step, failover: &Failover, _: NodeSet) -> Option<Wait> {
    let turn = failover.leading_attempt().filter(|attempt| Some(attempt.node) == step.process)?;
    let kind = sim.message_kinds().get(usize::from(step.delivery?.message.kind))?;
    (kind.id == "event").then_some((PhaseKind::Notification, turn.began.at))
}

fn choice(sim: &dyn Simulation, _: &Failover, node: ProcessId) -> Option<Choice> {
    if matches!(sim.facts().tenures(), [.., old, new] if (old.process, old.term) == (new.process, new.term)) {
        return Some(Choice::KeptSession);
    }
    let CoordinationState::Session { sequence, .. } = sim.inspect(node).coordination? else { return None };
    sequence.map(Choice::FirstInQueue)
}
