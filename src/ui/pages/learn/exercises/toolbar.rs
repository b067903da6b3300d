//! The action bar of the Learn pages. In an exercise, its buttons are the actions that the exercise calls for.

use crate::ui::features::faults::fault_bar::{FaultBar, FaultButton};
use crate::ui::features::faults::node_actions::ButtonAction;
use crate::ui::session::Session;
use conclave_engine::sim::Fault;
use conclave_engine::sim::faults::descriptions::ACTIONS;
use conclave_learn::exercise::Exercise;
use leptos::prelude::*;

/// The open exercise, if any. The exercise page shares it with the stage through the context.
#[derive(Clone, Copy)]
pub struct ActiveExercise(RwSignal<Option<Exercise>>);

impl ActiveExercise {
    pub fn provide() {
        provide_context(ActiveExercise(RwSignal::new(None)));
    }

    pub fn is_step_by_step(self) -> bool {
        self.0.read().as_ref().is_some_and(Exercise::is_step_by_step)
    }

    /// Makes `exercise` the active one until the calling component is removed.
    pub(super) fn activate(exercise: &Exercise) {
        let ActiveExercise(active) = expect_context();
        active.set(Some(exercise.clone()));
        on_cleanup(move || active.set(None));
    }
}

#[component]
pub fn LearnActionBar(session: Session) -> impl IntoView {
    let ActiveExercise(active) = expect_context();
    move || {
        let buttons = active.read().as_ref().map_or_else(|| FaultButton::DEFAULTS.into(), exercise_buttons);
        view! { <FaultBar session buttons/> }
    }
}

/// The first three actions that students can use in `exercise`. The rest are in More.
fn exercise_buttons(exercise: &Exercise) -> Vec<FaultButton> {
    use Fault::{ConfigureLink, CutLink, Delay, Deliver, Drop, Duplicate, Partition, TimeoutNow};
    let allows = |is_kind: fn(&Fault) -> bool| {
        ACTIONS.iter().any(|action| is_kind(&action.fault) && exercise.allows(&action.fault))
    };
    let node_button = |action: ButtonAction| {
        let mut variants =
            ACTIONS.iter().filter(|variant| variant.button.is_some_and(|button| button.name == action.0));
        (FaultButton::Node(action), variants.any(|variant| exercise.calls_for(&variant.fault)))
    };
    let edits_links = |fault: &Fault| {
        matches!(fault, CutLink { .. } | ConfigureLink { .. } | Drop(_) | Duplicate(_) | Delay(..) | Deliver(_))
    };
    let mut candidates: Vec<_> = ButtonAction::node_actions().into_iter().map(node_button).collect();
    // Crash and Pause come first, as on the Play page.
    candidates.insert(2, (FaultButton::Network, allows(|fault| matches!(fault, Partition(_)))));
    candidates.extend([
        (FaultButton::Links, allows(edits_links)),
        (FaultButton::SplitVote, allows(|fault| matches!(fault, TimeoutNow(_)))),
        (FaultButton::Settings, exercise.allows_settings()),
    ]);
    if exercise.is_step_by_step() {
        // The step list has the timeouts and the messages.
        let in_list = [FaultButton::Node(ButtonAction::TimeOutNow), FaultButton::Links, FaultButton::SplitVote];
        candidates.retain(|(button, _)| !in_list.contains(button));
    }
    let offered = candidates.into_iter().filter_map(|(button, is_offered)| is_offered.then_some(button));
    offered.take(FaultButton::DEFAULTS.len()).collect()
}
