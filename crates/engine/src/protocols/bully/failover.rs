//! How Bully and its variants choose a coordinator, for the account of a failover.

use super::settings::BullySettings;
use crate::sim::facts::failovers::{Choice, Failover, FailoverRules, Obstacle, PhaseKind, Signal};
use crate::sim::{ProcessId, Simulation, Value, field_by_id};

pub(super) fn rules(settings: &BullySettings) -> FailoverRules {
    let mut rules = FailoverRules {
        signal: |sim, step| step.is_timer(sim, "coordinator").then_some(Signal::Restarted(None)),
        wait: |sim, step, _, silent| {
            step.is_timer(sim, "answer").then_some((PhaseKind::Unanswered(silent), step.timer_set_at))
        },
        choice: |sim, _, node| Some(Choice::by_id(sim, node)),
        obstacle,
        ..FailoverRules::without_votes(settings.silence_timeout, &["silence"])
    };
    if settings.standby {
        rules.choice = |_, _, _| Some(Choice::Standby);
    } else if settings.zen_discovery {
        rules.choice = |_, _, _| Some(Choice::Discovered);
    }
    rules
}

fn obstacle(sim: &dyn Simulation, _: &Failover) -> Option<Obstacle> {
    let key = field_by_id(sim.setting_fields(), "quorum")?.key;
    let Value::Count(quorum @ 2..) = sim.setting(ProcessId::Node(1), key) else { return None };
    Obstacle::lack_of_quorum(sim, quorum as usize)
}
