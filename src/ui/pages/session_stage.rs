//! The stage of a session, along with the store or the prompt to add a workload.

use crate::ui::app::overlays::Overlays;
use crate::ui::app::preferences::Preferences;
use crate::ui::session::Session;
use crate::ui::stage::{Stage, StageContext, StageSignals, position_style};
use crate::ui::store::ledger::{LazyLedger, has_workload};
use crate::ui::store::ledger_strip::LazyLedgerStrip;
use crate::ui::store::workload_picker::LazyWorkloadCard;
use conclave_engine::sim::ProcessId;
use conclave_render::stage::Rect;
use conclave_text::t;
use leptos::prelude::*;

/// How the user may interact with the stage (the drawing of the cluster).
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum StageMode {
    ReadOnly,
    Interactive,
    /// The user can interact with the drawing of the cluster and also drag nodes to new positions.
    Draggable,
}

impl StageMode {
    pub fn from_locked(locked: bool) -> StageMode {
        if locked { StageMode::ReadOnly } else { StageMode::Interactive }
    }
}

/// The stage (the drawing of the cluster) for a session, followed by a compact strip with the writes to the store.
#[component]
pub fn SessionStage(
    session: Session,
    signals: StageSignals,
    mode: StageMode,
    /// The stage's element ID. A second stage on the same page must override the default.
    #[prop(default = "stage")]
    id: &'static str,
    /// Extra elements that are positioned over the drawing of the cluster.
    #[prop(optional)]
    overlay: Option<AnyView>,
    /// Extra elements to place in the container that holds the drawing of the cluster.
    #[prop(optional)]
    children: Option<Children>,
) -> impl IntoView {
    let preferences = Preferences::from_context();
    session.subscribe(move |sim, changes| signals.draw(sim, sim.now(), changes));
    let locked = mode == StageMode::ReadOnly;
    let ctx = StageContext {
        session,
        signals,
        overlays: Overlays::from_context(),
        tab_stop_slot: RwSignal::new(0),
        locked,
        movable: mode == StageMode::Draggable,
    };
    let has_workload = move || has_workload(session);
    let store_label = if id == "stage" { t!("stage-store-label") } else { t!("stage-store-label-right") };
    let panels = ctx.overlays.panels;
    // Offer a workload after the first failover, when it becomes interesting what two leaders would write.
    let has_failed_over = move || session.with_sim_tracked(|sim| sim.kernel().metrics.tenures.len() > 1);
    let offer_bounds = move || {
        let (legend, view) = signals.layout.with(|layout| Some((layout.legend?, layout.config)))?;
        // In a margin, the prompt avoids the leader's action buttons. It is hidden while side panels are open.
        let is_in_lower_half = |process: ProcessId| {
            let slot = usize::from(process.number()).saturating_sub(1);
            signals.layout.with(|layout| layout.spots.get(slot).is_some_and(|spot| spot.center.y > layout.center.y))
        };
        let is_at_bottom = view.has_margins() && !session.target().is_some_and(is_in_lower_half);
        let y = if is_at_bottom { view.height - 212.0 } else { 70.0 };
        let is_relevant = !has_workload() && ctx.movable && has_failed_over();
        let show_offer = is_relevant && !preferences.presentation.get() && !panels.any_side_panel();
        show_offer.then(|| Rect::new(view.width - 246.0, y, legend.w, 200.0))
    };
    view! {
        <div class="stage-room" id=id>
            <Stage ctx presentation=preferences.presentation with_store=Signal::derive(has_workload)>
                <LazyLedger session signals locked name=store_label/>
                <div hidden=move || offer_bounds().is_none() style=move || position_style(offer_bounds())>
                    <LazyWorkloadCard session when=Signal::derive(move || offer_bounds().is_some())/>
                </div>
                {overlay}
            </Stage>
            {children.map(|children| children())}
        </div>
        <LazyLedgerStrip session signals locked/>
    }
}
