//! Step by step on the Play page: the story of one step, the list of what can happen next, and the diagram.

mod diagram;
mod list;
mod message_rows;
mod story;

use crate::ui::browser::loading::chunk_macro::chunk;
use crate::ui::features::overlays::Overlays;
use crate::ui::features::stage::StageSignals;
use crate::ui::session::Session;
use conclave_render::export::{Blackboard, Room};
use diagram::StepDiagram;
use leptos::prelude::*;
use list::StepList;
use story::StepStoryView;

chunk! { steps:
    pub fn load_step_story(session: Session) -> ViewFn {
        ViewFn::from(move || view! { <Show when=move || session.stepping().get()><StepStoryView session/></Show> })
    }
}

chunk! { steps:
    pub fn load_step_panels(session: Session, stage: StageSignals) -> ViewFn {
        ViewFn::from(move || view! { <Show when=move || session.stepping().get()><StepPanels session stage/></Show> })
    }
}

#[component]
fn StepPanels(session: Session, stage: StageSignals) -> impl IntoView {
    session.move_by_steps();
    // The timeline's diagram would squeeze all steps into one instant.
    Overlays::from_context().panels.show_diagram(false);
    let board = Memo::new(move |_| {
        session.panel_tick().track();
        session.with_player(|player| Blackboard::new(&session.words(), player, Room::PAGE))
    });
    let colors = Signal::derive(move || board.with(|board| board.colors.clone()));
    view! {
        <StepList session stage colors/>
        <StepDiagram board/>
    }
}
