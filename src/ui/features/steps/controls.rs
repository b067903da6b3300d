//! The buttons that hold still from step to step: the suggested step, Undo and Start over.

use crate::ui::browser::dom::target_element;
use crate::ui::browser::listeners::add_listener;
use crate::ui::session::Session;
use conclave_state::step_choices::StepChoices;
use conclave_text::t;
use leptos::prelude::*;
use web_sys::KeyboardEvent;

#[component]
pub fn StepControls(session: Session, choices: Memo<StepChoices>, shows_cluster: RwSignal<bool>) -> impl IntoView {
    add_listener(&document(), "keydown", move |event: KeyboardEvent| {
        let is_for_page = target_element(&event).is_some_and(|target| target.matches("body, main").unwrap_or(false));
        if is_for_page && event.key() == "Enter" {
            event.prevent_default();
            session.next_step();
        }
    });
    let has_step = Memo::new(move |_| {
        session.panel_tick().track();
        session.with_player(|player| player.current_step().is_some())
    });
    let is_untouched = move || session.now().get() == 0 && !has_step.get();
    let suggestion = move || session.with_names(choices.read().describe_next());
    let other_view = move || if shows_cluster.get() { t!("steps-diagram") } else { t!("steps-cluster") };
    let has_one_view = move || !has_step.get() && !shows_cluster.get();
    view! {
        <div class="step-controls">
            <button class="btn primary" aria-keyshortcuts="Enter" on:click=move |_| session.next_step()>{suggestion}</button>
            <button class="btn step-undo" disabled=move || !has_step.get() on:click=move |_| session.undo()>{t!("steps-undo")}</button>
            <button class="btn" disabled=is_untouched on:click=move |_| session.start_over()>{t!("steps-start-over")}</button>
            <button class="btn step-view" hidden=has_one_view on:click=move |_| shows_cluster.set(!shows_cluster.get())>{other_view}</button>
        </div>
    }
}
