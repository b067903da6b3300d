//! The stage of a session.

use super::context::StageContext;
use super::view::Stage;
use super::{StageLegend, StageSignals};
use crate::ui::features::overlays::Overlays;
use crate::ui::session::Session;
use crate::ui::widgets::toast::Toast;
use conclave_text::t;
use leptos::prelude::*;

/// How the user may interact with the stage.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum StageMode {
    ReadOnly,
    Interactive,
    /// Like `Interactive`, but the panels of the Play page control it.
    Play,
}

impl StageMode {
    pub fn from_locked(locked: bool) -> StageMode {
        if locked { StageMode::ReadOnly } else { StageMode::Interactive }
    }
}

/// The picture of a session's cluster, and its notices.
#[component]
pub fn SessionStage(
    session: Session,
    #[prop(optional)] signals: StageSignals,
    mode: StageMode,
    /// The stage's element ID. A second stage on the same page must override the default.
    #[prop(default = "stage")]
    id: &'static str,
    /// Whether the page has a `WriteLayer`. The board then starts out hidden unless the scenario is about the logs.
    #[prop(optional)]
    follows_writes: bool,
    /// Extra elements to place in the picture's container.
    #[prop(optional)]
    children: Option<Children>,
) -> impl IntoView {
    session.subscribe(move |sim, changes| {
        signals.frame.update_value(|frame| frame.is_stepping = session.stepping().get_untracked());
        signals.draw(sim, sim.now(), changes);
    });
    let ctx = StageContext {
        session,
        signals,
        overlays: Overlays::from_context(),
        element: NodeRef::new(),
        tab_stop_slot: RwSignal::new(0),
        hovered: RwSignal::new(None),
        stroke: RwSignal::new(None),
        locked: mode == StageMode::ReadOnly,
        is_play_page: mode == StageMode::Play,
        follows_writes: follows_writes || mode == StageMode::Play,
    };
    view! {
        <div class="stage-room" id=id data-keys=t!("stage-keys")>
            <Stage ctx/>
            <StageLegend signals/>
            <Toast notice=session.notice() on_expire=move || session.dismiss_notice()/>
            {children.map(|children| children())}
        </div>
    }
}
