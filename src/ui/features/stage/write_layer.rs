//! Loads the layer that follows writes from the client to their commit, once the run has a write.

use super::signals::StageSignals;
use crate::ui::browser::loading::chunk_macro::chunk;
use crate::ui::browser::loading::lazy_view::Lazy;
use crate::ui::browser::reactive::{SetIfChanged, render_effect};
use crate::ui::session::Session;
use conclave_engine::sim::Changes;
use conclave_render::picture::{Boxes, Picture};
use leptos::prelude::*;

/// Renders nothing itself. The stage of `signals` draws the layer.
#[component]
pub fn WriteLayer(session: Session, signals: StageSignals) -> impl IntoView {
    let has_write = Signal::derive(move || {
        session.with_sim_tracked(|sim| {
            sim.replicates_writes() && sim.history().actions.iter().any(|action| action.fault.is_client_request())
        })
    });
    view! { <Lazy when=has_write load=move || load_values(session, signals)/> }
}

chunk! { values:
    fn load_values(session: Session, signals: StageSignals) -> ViewFn {
        signals.boxes.update(|boxes| *boxes = boxes.and(Boxes::VALUES));
        session.with_sim(|sim| signals.draw(sim, sim.now(), Changes::all()));
        ViewFn::from(move || {
            render_effect(move || {
                signals.parts.track();
                let needs_board =
                    signals.frame.with_value(|frame| frame.picture.as_ref().is_some_and(Picture::needs_board_for_values));
                signals.needs_board_for_values.set_if_changed(needs_board);
            });
        })
    }
}
