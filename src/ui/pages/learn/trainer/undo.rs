//! The button that restores deleted progress.

use super::storage;
use crate::ui::pages::learn::double_click::is_second_click;
use conclave_state::progress_store::Deletion;
use conclave_text::t;
use leptos::prelude::*;

/// Hidden unless there is something to restore.
#[component]
pub fn UndoButton(deletion: Deletion, #[prop(optional)] on_undo: Option<Callback<()>>) -> impl IntoView {
    let label = match deletion {
        Deletion::All => t!("trainer-undo-delete"),
        Deletion::PracticeScore => t!("trainer-undo-reset"),
        Deletion::Plan(_) | Deletion::Design(_) => t!("trainer-undo-restart"),
    };
    let deletion = StoredValue::new(deletion);
    let undo = move |event| {
        if is_second_click(&event) {
            return;
        }
        storage::undo(&deletion.get_value());
        if let Some(on_undo) = on_undo {
            on_undo.run(());
        }
    };
    view! { <button class="linkish" hidden=move || !storage::can_undo(&deletion.read_value()) on:click=undo>{label}</button> }
}
