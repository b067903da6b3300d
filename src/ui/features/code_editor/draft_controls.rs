//! Opens, downloads and resets the draft, and shows its origin, its other versions and whether it is saved.

use super::draft_storage::{DraftStorage, mark_exported};
use super::workspace::CodeWorkspace;
use crate::ui::features::unreadable_work::UnreadableWork;
use crate::ui::session::file_saving::save_file;
use conclave_state::code_drafts::Draft;
use conclave_text::t;
use leptos::html;
use leptos::prelude::*;
use web_sys::File;

const FILE_NAME: &str = "election.js";

#[component]
pub fn DraftButtons(on_open_file: Callback<File>) -> impl IntoView {
    let workspace = CodeWorkspace::from_context();
    let session = workspace.session();
    let input = NodeRef::<html::Input>::new();
    let choose_file = move |_| input.get_untracked().into_iter().for_each(|input| input.click());
    let on_file_chosen = move |_| {
        let Some(input) = input.get_untracked() else { return };
        if let Some(file) = input.files().and_then(|files| files.get(0)) {
            on_open_file.run(file);
        }
        input.set_value("");
    };
    let download = move |_| {
        let text = workspace.text().get_untracked();
        save_file(session, FILE_NAME, &text, "text/javascript");
        mark_exported(&text);
    };
    let is_unchanged = move || !workspace.with_draft(Draft::is_edited);
    let reset = move |_| {
        if !untrack(is_unchanged) {
            workspace.reset_to_starter();
            session.show_notice(t!("code-replaced").into());
        }
    };
    view! {
        <button class="btn quiet" data-act="OpenCode" title=t!("code-open-tooltip") on:click=choose_file>{t!("code-open")}</button>
        <input node_ref=input type="file" accept=".js" class="file-input" tabindex="-1" aria-hidden="true" on:change=on_file_chosen/>
        <button class="btn quiet" data-act="DownloadCode" on:click=download>{t!("code-download")}</button>
        <button class="btn quiet" data-act="ResetCode" title=t!("code-reset-tooltip") aria-disabled=move || is_unchanged().to_string() on:click=reset>
            {t!("code-reset")}
        </button>
    }
}

#[component]
pub fn DraftNotes() -> impl IntoView {
    let workspace = CodeWorkspace::from_context();
    let open_own = move |_| workspace.run_free_draft();
    let replace_own = move |_| workspace.replace_free_draft();
    let version_count = Memo::new(move |_| workspace.with_draft(|draft| draft.other_versions(&DraftStorage).len()));
    let discard = move |_| {
        workspace.discard_version();
        workspace.session().show_notice(t!("code-replaced").into());
    };
    view! {
        <p class="code-note" hidden=move || !workspace.with_draft(Draft::is_opened)>
            <span>{t!("code-opened")}</span>
            <button class="linkish" data-act="OpenOwnDraft" on:click=open_own>{t!("code-open-own")}</button>
            <button class="linkish" data-act="ReplaceOwnDraft" on:click=replace_own>{t!("code-replace-own")}</button>
        </p>
        <UnreadableWork class="code-note"/>
        <Show when=move || { version_count.get() > 0 }>
            <p class="code-note">
                <span role="alert">{move || t!("code-other-versions", count = version_count.get())}</span>
                <button class="linkish" data-act="SwitchVersion" on:click=move |_| workspace.switch_version()>{t!("code-switch-version")}</button>
                <button class="linkish" data-act="DiscardVersion" on:click=discard>{t!("code-discard-version")}</button>
            </p>
        </Show>
        <Show when=move || workspace.with_draft(|draft| draft.is_unsaved(&DraftStorage))>
            <p class="code-note" role="alert">{t!("code-not-saved")}</p>
        </Show>
    }
}
