//! Decides whether the stage shows the board, and loads its code.

use super::context::StageContext;
use super::part_group::PartGroup;
use super::signals::StageSignals;
use crate::ui::browser::loading::chunk_macro::chunk;
use crate::ui::browser::loading::lazy_view::Lazy;
use crate::ui::browser::reactive::render_effect;
use conclave_engine::scenarios::StageLayer;
use conclave_engine::sim::ProcessId;
use conclave_formats::Setup;
use conclave_render::picture::{Boxes, Layers, PartKey, Prospects};
use leptos::prelude::*;

chunk! { board:
    /// Supplies the code that draws the board. The view is empty.
    fn load_board(signals: StageSignals) -> ViewFn {
        signals.boxes.update(|boxes| *boxes = boxes.and(Boxes::BOARD));
        ViewFn::from(|| ())
    }
}

#[component]
pub(super) fn Board(signals: StageSignals) -> impl IntoView {
    view! {
        <Lazy when=signals.needs_board load=move || load_board(signals)/>
        <g
            class="st-board"
            class:wanted=move || signals.needs_board.get()
            role="img"
            aria-hidden=move || signals.board_description.with(String::is_empty).to_string()
            aria-label=move || signals.board_description.get()
        >
            <PartGroup signals part=PartKey::Board/>
        </g>
    }
}

/// Whether the log layer is on. The scenario, the lesson's step and the room for values decide, unless the user has
/// pressed Log.
pub(super) fn log_layer(ctx: StageContext) -> Memo<bool> {
    let (panels, signals) = (ctx.overlays.panels, ctx.signals);
    let is_default = Memo::new(move |_| {
        let layers = signals.layers.get();
        if layers.with(StageLayer::Store, true) != Layers::default() {
            return layers.shows(StageLayer::Log);
        }
        let is_wanted = ctx.session.setup().with(|setup| match ctx.follows_writes {
            true => setup.scenario.is_about_logs(),
            false => setup.scenario.involves_logs(),
        });
        let acceptor = ctx.session.with_sim_tracked(|sim| sim.inspect(ProcessId::Node(1)).acceptor);
        is_wanted || acceptor.is_some_and(|acceptor| acceptor.is_single_decree)
    });
    // Only Play remembers the choice from the last visit.
    if !ctx.is_play_page {
        panels.choose_board(None);
    }
    render_effect(move || {
        if is_default.get() && panels.board_choice.get_untracked() == Some(false) {
            panels.choose_board(None);
        }
    });
    render_effect(move || panels.report_board(signals.needs_board.get()));
    Memo::new(move |_| {
        panels.board_choice.get().unwrap_or_else(|| is_default.get() || signals.needs_board_for_values.get())
    })
}

/// On the Play page, a run that asks who can be elected keeps the answers off the board until the user wants them.
pub(super) fn prospects(ctx: StageContext) -> Prospects {
    match ctx.is_play_page && ctx.session.setup().with(Setup::asks_who_can_win) {
        false => Prospects::Explained,
        true if ctx.signals.shows_answers.get() => Prospects::Answered,
        true => Prospects::Asked,
    }
}
