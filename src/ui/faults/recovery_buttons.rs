//! A Restart button beside each crashed node and a Resume button beside each paused one.

use super::action_bar::{ActionButton, ButtonTarget, LabelStyle};
use super::node_actions::ButtonAction;
use super::suggestion::next_suggestion;
use crate::ui::session::Session;
use crate::ui::session::selection::Selection;
use crate::ui::stage::{StageSignals, position_style};
use crate::ui::widgets::dom;
use conclave_engine::sim::{ProcessId, Status};
use conclave_learn::suggestion::Suggestion;
use conclave_render::stage::recovery_button_rect;
use leptos::prelude::*;

#[component]
pub fn RecoveryButtons(session: Session, signals: StageSignals) -> impl IntoView {
    let slots = move || 0..signals.layout.with(|layout| usize::from(layout.config.nodes));
    view! {
        <div class="held">
            <For each=slots key=|slot| *slot let:node_slot><NodeRecoveryButtons session signals node_slot/></For>
        </div>
    }
}

#[component]
fn NodeRecoveryButtons(session: Session, signals: StageSignals, node_slot: usize) -> impl IntoView {
    let node = ProcessId::Node(node_slot as u8 + 1);
    let status =
        move || session.with_sim_tracked(|sim| sim.kernel().statuses.get(node_slot).copied().unwrap_or_default());
    // The selected node's toolbar already has these buttons.
    let is_selected = move || session.selected.get() == Some(Selection::Process(node));
    let rect = move || {
        let is_needed = status() != Status::Up && !is_selected();
        signals.layout.with(|layout| recovery_button_rect(layout, node_slot)).filter(|_| is_needed)
    };
    let button = move |action, shown_for: Status| {
        let suggested = Signal::derive(move || match next_suggestion(session) {
            Suggestion::Restart => true,
            Suggestion::Resume | Suggestion::ResumeAndRetry => shown_for == Status::Paused,
            _ => false,
        });
        let hidden = Signal::derive(move || status() != shown_for);
        let target = ButtonTarget::Process(node);
        view! { <ActionButton session action target label_style=LabelStyle::Named action_id="Mend" suggested hidden/> }
    };
    // The button disappears when clicked, so move focus to the node.
    let focus_node = move |_| dom::focus(dom::query(&format!("#stage [data-slot=\"{node_slot}\"]")));
    view! {
        <div
            class="mends"
            data-of=node.to_string()
            hidden=move || rect().is_none()
            style=move || position_style(rect())
            on:click=focus_node
        >
            {button(ButtonAction::CrashOrRestart, Status::Down)}
            {button(ButtonAction::PauseOrResume, Status::Paused)}
        </div>
    }
}
