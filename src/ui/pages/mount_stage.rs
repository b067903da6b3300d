//! Mounts the stage on a page, along with the store or the prompt to add a workload.

use crate::ui::app::overlays::Overlays;
use crate::ui::app::preferences::Preferences;
use crate::ui::fact::Fact;
use crate::ui::piece::{Piece, html};
use crate::ui::session::Session;
use crate::ui::stage::{StageContext, StageSignals, position_at, stage};
use crate::ui::store::ledger::{has_workload, lazy_ledger};
use crate::ui::store::ledger_strip::lazy_ledger_strip;
use crate::ui::store::workload_picker::lazy_workload_card;
use conclave_engine::sim::cluster::process_id::ProcessId;
use conclave_render::stage::geometry::Rect;
use conclave_text::t;

/// How the user may interact with the stage.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum StageMode {
    ReadOnly,
    Interactive,
    /// Interactive, and nodes can also be dragged.
    Draggable,
}

impl StageMode {
    pub fn from_locked(locked: bool) -> StageMode {
        if locked { StageMode::ReadOnly } else { StageMode::Interactive }
    }
}

/// Returns the stage and the store's compact strip. `id` is `stage` for a page's first stage and must differ for a
/// second.
pub fn mount_stage(session: Session, signals: StageSignals, mode: StageMode, id: &'static str) -> [Piece; 2] {
    let preferences = Preferences::from_context();
    session.subscribe(move |sim, changes| signals.draw(sim, sim.now(), changes));
    let locked = mode == StageMode::ReadOnly;
    let input = StageContext {
        session,
        signals,
        overlays: Overlays::from_context(),
        tab_stop_slot: Fact::new(0),
        locked,
        movable: mode == StageMode::Draggable,
    };
    let has_workload = move || has_workload(session);
    let store_label = if id == "stage" { t!("stage-store-label") } else { t!("stage-store-label-right") };
    let panels = input.overlays.panels;
    // Offer a workload after the first failover, when it becomes interesting what two leaders would write.
    let has_failed_over = move || session.with_sim_tracked(|sim| sim.kernel().metrics.tenures.len() > 1);
    let offer_bounds = move || {
        let (legend, view) = signals.layout.with(|layout| Some((layout.legend?, layout.config)))?;
        // In a margin, the prompt avoids the leader's action buttons. It is hidden while side panels are open.
        let is_in_lower_half = |process: ProcessId| {
            let slot = usize::from(process.number()).saturating_sub(1);
            signals
                .layout
                .with(|layout| layout.spots.get(slot).is_some_and(|position| position.center.y > layout.center.y))
        };
        let y = if view.has_margins() && !session.target().is_some_and(is_in_lower_half) {
            view.height - 212.0
        } else {
            70.0
        };
        let show_offer = !has_workload()
            && input.movable
            && has_failed_over()
            && !preferences.presentation.get()
            && !panels.any_side_panel();
        show_offer.then(|| Rect::new(view.width - 246.0, y, legend.w, 200.0))
    };
    let content = stage(input, preferences.presentation, has_workload)
        .put(lazy_ledger(session, signals, locked, store_label))
        .put(position_at(html("div", "").put(lazy_workload_card(session, offer_bounds)), offer_bounds));
    [html("div", "stage-room").with("id", id).put(content), lazy_ledger_strip(session, signals, locked)]
}
