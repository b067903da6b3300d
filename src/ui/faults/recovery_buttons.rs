//! A Restart button beside each crashed node and a Resume button beside each paused one.

use super::action_bar::{ButtonTarget, LabelStyle, action_button};
use super::node_actions::ButtonAction;
use super::suggestion::next_suggestion;
use crate::ui::piece::{Piece, html};
use crate::ui::session::Session;
use crate::ui::session::selection::Selection;
use crate::ui::stage::{StageSignals, position_at};
use conclave_engine::sim::checks::leadership_metrics::Status;
use conclave_engine::sim::cluster::process_id::ProcessId;
use conclave_learn::suggestion::Suggestion;
use conclave_render::stage::placement::recovery_button_rect;
use leptos::prelude::*;
use leptos::wasm_bindgen::JsCast;
use web_sys::{Event, SvgElement};

pub fn recovery_buttons(session: Session, signals: StageSignals) -> Piece {
    let count = move || signals.layout.with(|layout| usize::from(layout.config.nodes));
    html("div", "held").rows(count, move |slot| node_recovery_button(session, signals, slot))
}

fn node_recovery_button(session: Session, signals: StageSignals, slot: usize) -> Piece {
    let node = ProcessId::Node(slot as u8 + 1);
    let status = move || session.with_sim_tracked(|sim| sim.kernel().statuses.get(slot).copied().unwrap_or_default());
    // The selected node's toolbar already has these buttons.
    let is_selected = move || session.selected.get() == Some(Selection::Process(node));
    let rect = move || {
        let is_needed = status() != Status::Up && !is_selected();
        signals.layout.with(|layout| recovery_button_rect(layout, slot)).filter(|_| is_needed)
    };
    let button = move |action, shown_for: Status| {
        action_button(session, action, ButtonTarget::Process(node), LabelStyle::Verb)
            .with("data-act", "Mend")
            .only_while("hidden", move || status() != shown_for)
            .class_while("primary", move || match next_suggestion(session) {
                Suggestion::Restart => true,
                Suggestion::Resume => shown_for == Status::Paused,
                _ => false,
            })
    };
    // The button disappears when clicked, so move focus to the node.
    let focus_node = move |_: Event| {
        let element = document().query_selector(&format!("#stage [data-slot=\"{slot}\"]")).ok().flatten();
        if let Some(element) = element {
            let _ = element.unchecked_ref::<SvgElement>().focus();
        }
    };
    let buttons = html("div", "mends")
        .with("data-of", &node.to_string())
        .put(button(ButtonAction::CrashOrRestart, Status::Down))
        .put(button(ButtonAction::PauseOrResume, Status::Paused))
        .on("click", focus_node);
    position_at(buttons, rect)
}
