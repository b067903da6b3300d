//! The import and export dialog.

use super::drafts;
use super::export::{HistoryFormat, export_history, export_run};
use super::import::{ImportSource, import};
use super::importer::Importer;
use super::run_list::RunList;
use crate::ui::widgets::dialog::Dialog;
use conclave_formats::link::LONG_LINK_CHARS;
use conclave_state::open_run::OpenRun;
use conclave_text::messages::import_export;
use conclave_text::t;
use leptos::html;
use leptos::prelude::*;

#[component]
pub fn FilesDialog(importer: Importer) -> impl IntoView {
    view! {
        <Dialog open=importer.overlays.files title=t!("menu-import-export")>
            <FilesDialogBody importer/>
        </Dialog>
    }
}

#[component]
fn FilesDialogBody(importer: Importer) -> impl IntoView {
    let Importer { session, overlays, alerts, .. } = importer;
    let input: NodeRef<html::Input> = NodeRef::new();
    let open_picker = move |_| {
        if let Some(input) = input.get_untracked() {
            input.click();
        }
    };
    let on_file_chosen = move |_| {
        let Some(input) = input.get_untracked() else { return };
        if let Some(file) = input.files().and_then(|files| files.get(0)) {
            import(importer, ImportSource::File(file));
        }
        // Reset the input, so that the same file can be chosen again.
        input.set_value("");
    };
    let open_editor = move |_| {
        // Open a file that failed to import, so that the user can fix it.
        let import_failed = alerts.file_dialog.with_untracked(|lines| !lines.is_empty());
        overlays.files.set(false);
        if import_failed { importer.edit_failed_import() } else { overlays.editor.set(true) }
    };
    alerts.file_dialog.set(Vec::new());
    let has_draft = untrack(|| drafts::with(|drafts| drafts.of(&session.recording()).is_some()));
    let rewrites = move || {
        importer.imported.track();
        session.with_run(OpenRun::exported_file).notice()
    };
    let error_text = move || alerts.file_dialog.with(|lines| lines.join("\n"));
    view! {
        <section>
            <h3>{t!("files-heading")}</h3>
            <div class="file-acts">
                <button class="btn primary" data-act="SaveRun" on:click=move |_| export_run(session)>{t!("files-export")}</button>
                <button class="btn" data-act="OpenRun" on:click=open_picker>{t!("files-import")}</button>
                <input node_ref=input type="file" class="file-input" tabindex="-1" aria-hidden="true" accept=".json,.yaml,.yml,.txt,application/json,text/plain" on:change=on_file_chosen/>
                <button class="btn" data-act="AsText" on:click=open_editor>{t!("menu-edit-as-text")}</button>
            </div>
            {has_draft.then(|| view! { <p class="hint wrong" data-what="draft">{t!("files-draft-left-out")}</p> })}
            {move || rewrites().map(|notice| view! { <p class="hint" data-what="rewrites">{notice}</p> })}
            <p class="hint">{t!("files-hint")}</p>
            <p class="hint">{import_export::link_length(session.link().encode().len(), LONG_LINK_CHARS)}</p>
            <p class="file-wrong" role="alert">{error_text}</p>
        </section>
        <section>
            <h3>{t!("files-history-heading")}</h3>
            <div class="file-acts">
                <button class="btn" data-act="SaveLines" on:click=move |_| export_history(session, HistoryFormat::JsonLines)>{t!("files-export-json-lines")}</button>
                <button class="btn" data-act="SaveShiViz" on:click=move |_| export_history(session, HistoryFormat::ShiViz)>{t!("files-export-shiviz")}</button>
            </div>
            <p class="hint">{t!("files-history-hint")}</p>
        </section>
        <section>
            <h3>{t!("files-runs-heading")}</h3>
            <p class="hint">{t!("files-runs-hint")}</p>
            <RunList session/>
        </section>
    }
}
