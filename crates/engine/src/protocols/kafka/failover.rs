//! How the controller detects a lost leader and chooses the next, for the account of a failover.

use super::settings::KafkaSettings;
use crate::sim::facts::Step;
use crate::sim::facts::failovers::{Appointment, Choice, Failover, FailoverRules, Means, Obstacle, Signal};
use crate::sim::{CoordinationState, NodeSet, Note, Simulation};

pub(super) fn rules(settings: &KafkaSettings) -> FailoverRules {
    FailoverRules {
        commits_alone: !settings.acks_all,
        expires_on_ticks: settings.has_schedule(),
        signal,
        obstacle,
        ..FailoverRules::without_votes(settings.session_timeout, &["session_timeout"])
    }
}

fn signal(sim: &dyn Simulation, step: &Step) -> Option<Signal> {
    let is_rebalance = step.is_timer(sim, "balance");
    let previous = sim.facts().last_elected();
    let means = || match previous {
        None => Means::Started,
        _ if is_rebalance => Means::Rebalance,
        // A running leader's own heartbeat deposes it only if it asks for a controlled shutdown.
        Some(leader) if step.is_action() || step.delivery.is_some() && sim.node(leader).is_leader() => Means::Ordered,
        Some(leader) => Means::expiry(sim, leader),
    };
    step.notes.iter().find_map(|&note| {
        let (leader, rule) = match note {
            Note::AppointedNobody { .. } => return Some(Signal::Detected(means())),
            Note::AppointedFromElr { leader, .. } => (leader, Appointment::Eligible),
            Note::AppointedLastKnown { leader, .. } => (leader, Appointment::LastKnown),
            Note::AppointedUncleanly { leader, .. } => (leader, Appointment::Unclean),
            Note::Appointed { leader, .. } if is_rebalance => (leader, Appointment::Preferred),
            Note::Appointed { leader, .. } if step.is_command(sim) => (leader, Appointment::Requested),
            Note::Appointed { leader, .. } => (leader, Appointment::InSync),
            _ => return None,
        };
        let passed_over = NodeSet::up_to(leader.number() - 1) - previous.into_iter().collect();
        Some(Signal::Chose(leader, Choice::Appointed(rule, passed_over), Some(means())))
    })
}

fn obstacle(sim: &dyn Simulation, _: &Failover) -> Option<Obstacle> {
    let CoordinationState::Partition { leader: None, epoch: 1.., in_sync, elr, last_leader, .. } =
        sim.service_record()?
    else {
        return None;
    };
    let awaited: NodeSet = in_sync.into_iter().chain(elr).collect();
    Some(Obstacle::Offline(if awaited.is_empty() { last_leader?.into() } else { awaited }))
}
