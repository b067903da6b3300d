//! Step by step: the diagram, the story of the current step, and the list of what can happen next.

mod controls;
mod diagram;
mod list;
mod message_rows;
mod story;

use crate::ui::browser::loading::chunk_macro::chunk;
use crate::ui::features::cluster_setup::election_cases::LazyElectionCases;
use crate::ui::features::overlays::Overlays;
use crate::ui::features::stage::StageSignals;
use crate::ui::session::Session;
use controls::StepControls;
use diagram::StepDiagramView;
use leptos::prelude::*;
use list::StepList;
use story::StepStoryView;

chunk! { steps:
    pub fn load_step_panels(session: Session, stage: StageSignals, offers_cases: bool) -> ViewFn {
        ViewFn::from(move || view! { <Show when=move || session.stepping().get()><StepPanels session stage offers_cases/></Show> })
    }
}

/// `offers_cases` adds the buttons that replace the run with another election.
#[component]
fn StepPanels(session: Session, stage: StageSignals, offers_cases: bool) -> impl IntoView {
    session.move_by_steps();
    // The timeline's diagram would squeeze all steps into one instant.
    Overlays::from_context().panels.show_diagram(false);
    let choices = Memo::new(move |_| {
        session.panel_tick().track();
        session.step_choices()
    });
    // On a small screen, the cluster and the diagram take turns.
    let shows_cluster = RwSignal::new(false);
    view! {
        <StepControls session choices shows_cluster/>
        <StepStoryView session/>
        <div class="step-cases">{offers_cases.then(|| view! { <LazyElectionCases session/> })}</div>
        <div class="step-panel" class:shows-cluster=shows_cluster>
            <StepDiagramView session/>
            <StepList session stage choices/>
        </div>
    }
}
