//! A button that suggests the next fault to try, based on the run so far.

use crate::sim::fault::{Fault, Target};
use crate::sim::measures::Status;
use crate::sim::place::ProcessId;
use crate::sim::simulation::Simulation;
use crate::ui::faults::acts::ButtonAction;
use crate::ui::faults::network::force_split_vote;
use crate::ui::faults::trial::{Suggestion, next_suggestion};
use crate::ui::piece::Piece;
use crate::ui::session::Session;
use crate::ui::widgets::button::button;

/// The action that a suggestion performs, and its target.
fn action_for(suggestion: Suggestion, sim: &dyn Simulation) -> Option<(ButtonAction, Option<ProcessId>)> {
    let kernel = sim.kernel();
    let leader = kernel.resolve(Target::Leader);
    let crashed_node =
        || kernel.topology.nodes().find(|&node| kernel.statuses[kernel.topology.slot(node)] == Status::Down);
    match suggestion {
        Suggestion::Crash => Some((ButtonAction::CrashOrRestart, leader)),
        Suggestion::Restart => Some((ButtonAction::CrashOrRestart, crashed_node())),
        Suggestion::Partition => Some((ButtonAction::IsolateOrRejoin, leader)),
        Suggestion::Heal => Some((ButtonAction::Heal, None)),
        Suggestion::Pause | Suggestion::Resume => {
            Some((ButtonAction::PauseOrResume, kernel.resolve(Target::OldLeader).or(leader)))
        }
        _ => None,
    }
}

fn was_partitioned(sim: &dyn Simulation) -> bool {
    sim.kernel().history.actions.iter().any(|action| matches!(action.fault, Fault::Partition(_) | Fault::Isolate(_)))
}

/// The next suggestion, leaving out those that would start a new run while the user is reading.
fn suggested(session: Session) -> Option<Suggestion> {
    match next_suggestion(session) {
        Suggestion::Watch | Suggestion::EnableFencing => None,
        Suggestion::StartWorkload if !session.with_sim(was_partitioned) => Some(Suggestion::Partition),
        Suggestion::StartWorkload => session.words().requires_majority().then_some(Suggestion::SplitVote),
        suggestion => Some(suggestion),
    }
}

/// A button that applies the suggested fault and resumes playback to show its effect.
pub fn suggestion_button(session: Session) -> Piece {
    let label = move || {
        let Some(suggestion) = suggested(session) else { return String::new() };
        let words = session.words();
        let action_label = session
            .with_sim(|sim| action_for(suggestion, sim).map(|(action, target)| action.label(&words, sim, target).full));
        action_label.unwrap_or_else(|| t!("faults-split-vote").into())
    };
    let on_click = move || {
        let Some(suggestion) = suggested(session) else { return };
        match session.with_sim(|sim| action_for(suggestion, sim)) {
            Some((action, target)) => action.perform(session, target),
            None => force_split_vote(session),
        }
        session.playing.set(true);
    };
    button("btn primary embed-try", "Try", on_click)
        .says(label)
        .only_while("hidden", move || suggested(session).is_none())
}
