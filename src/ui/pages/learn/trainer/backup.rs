//! Exports and imports the learner's progress and code, and offers the export when the browser can't save them.

use super::storage;
use crate::ui::browser::downloads::download_url;
use crate::ui::features::code_editor::backup as code;
use crate::ui::features::work_storage::WorkStorage;
use conclave_learn::{ReadProgress, TrainerProgress};
use conclave_state::unfinished::backup as exercises;
use conclave_text::messages::trainer::FILE_NAME;
use conclave_text::t;
use leptos::prelude::*;

/// Whether an export would contain anything. Tracks the progress.
pub fn has_work() -> bool {
    storage::watch() != TrainerProgress::default()
        || !code::export().is_empty()
        || !exercises::export(&WorkStorage).is_empty()
}

pub fn export() {
    let exported = code::export();
    code::mark_exported(&exported);
    storage::mark_exported();
    let text = storage::load().export(exported, exercises::export(&WorkStorage));
    download_url(&format!("data:application/json,{}", js_sys::encode_uri_component(&text)), FILE_NAME);
}

/// Merges an exported file into the stored work. Returns a message for the user.
pub fn import(text: &str) -> String {
    let Ok(ReadProgress { progress: imported, code: imported_code, exercises: work, is_complete }) =
        TrainerProgress::read(text)
    else {
        return t!("trainer-import-failed").into();
    };
    let version_count = storage::load().other_version_count();
    storage::update(|progress, _| progress.merge(imported));
    exercises::import(&WorkStorage, &work);
    let mut sentences = vec![if is_complete { t!("trainer-imported") } else { t!("trainer-imported-partly") }];
    if storage::load().other_version_count() > version_count {
        sentences.push(t!("trainer-imported-designs"));
    }
    if code::import(imported_code) {
        sentences.push(t!("trainer-imported-code"));
    }
    sentences.join(" ")
}

/// A warning that stays visible while closing the tab would lose work.
#[component]
pub fn UnsavedWarning() -> impl IntoView {
    view! {
        <Show when=|| storage::has_unsaved() || code::has_unsaved()>
            <p class="unsaved-warning no-print" role="alert">
                {t!("trainer-not-saved")}" "
                <button class="linkish" on:click=|_| export()>{t!("trainer-export-now")}</button>
            </p>
        </Show>
    }
}
