//! How the controller chooses a leader.

use super::{Explained, Rules};
use crate::accounts::failover::{Appointment, Choice, Failover, Obstacle};
use crate::accounts::strategies::{Service, reader};
use crate::sim::facts::Step;
use crate::sim::journal::Reader;
use crate::sim::{CoordinationState, NodeSet, Note, ProcessId, Simulation};

impl Explained for crate::protocols::kafka::Process {
    fn accounts() -> Box<dyn Reader> {
        reader::<Service>(Rules { chooses, obstacle, ..Rules::DEFAULT })
    }
}

fn chooses(sim: &dyn Simulation, step: &Step) -> Option<(ProcessId, Choice)> {
    step.notes.iter().find_map(|&note| {
        let (leader, rule) = match note {
            Note::AppointedFromElr { leader, .. } => (leader, Appointment::Eligible),
            Note::AppointedLastKnown { leader, .. } => (leader, Appointment::LastKnown),
            Note::AppointedUncleanly { leader, .. } => (leader, Appointment::Unclean),
            Note::Appointed { leader, .. } if step.is_timer(sim, "balance") => (leader, Appointment::Preferred),
            Note::Appointed { leader, .. } if step.is_command(sim) => (leader, Appointment::Requested),
            Note::Appointed { leader, .. } => (leader, Appointment::InSync),
            _ => return None,
        };
        let passed_over = NodeSet::up_to(leader.number() - 1) - sim.facts().last_elected().into_iter().collect();
        Some((leader, Choice::Appointed(rule, passed_over)))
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
