//! The error about saved progress or code that can't be read.

use super::work_storage::WorkStorage;
use crate::ui::browser::downloads::download;
use crate::ui::browser::storage::{saved_work, storage_key};
use crate::ui::browser::timers::now_s;
use conclave_state::unreadable_work;
use conclave_text::messages::trainer::RAW_FILE_NAME;
use conclave_text::t;
use leptos::prelude::*;

/// Offers to export the raw data, and only then to delete it. Empty if everything can be read.
#[component]
pub fn UnreadableWork(class: &'static str) -> impl IntoView {
    let raw_data = Memo::new(|_| {
        saved_work::track(storage_key!(""));
        unreadable_work::texts(&WorkStorage).join("\n")
    });
    let exported = RwSignal::new(String::new());
    let export = move |_| {
        let text = raw_data.get_untracked();
        if download(RAW_FILE_NAME, &text, "application/json").is_ok() {
            exported.set(text);
        }
    };
    let discard = |_| unreadable_work::discard(&WorkStorage, now_s());
    view! {
        <Show when=move || !raw_data.read().is_empty()>
            <p class=class role="alert">
                <span>{t!("unreadable-work")}</span>" "
                <button class="linkish" on:click=export>{t!("unreadable-export")}</button>" "
                <button class="linkish" hidden=move || exported.get() != raw_data.get() on:click=discard>{t!("unreadable-discard")}</button>
            </p>
        </Show>
    }
}
