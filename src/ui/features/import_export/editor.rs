//! The editor that shows the current run as a scenario file and applies changes to it.

use super::code_area::{CodeArea, Diagnostic, select_line};
use super::drafts;
use super::export::export_text;
use super::import::{ImportSource, import, pending_code};
use super::importer::Importer;
use crate::ui::browser::history;
use crate::ui::browser::loading::protocols;
use crate::ui::browser::reactive::{SetIfChanged, render_effect};
use crate::ui::browser::scope::LatestTask;
use crate::ui::browser::timers::{Timer, on_next_frame};
use crate::ui::features::code_editor::{self, Arrival};
use crate::ui::session::Session;
use crate::ui::widgets::copy_button::CopyButton;
use crate::ui::widgets::dialog::Dialog;
use conclave_engine::playback::Recording;
use conclave_engine::scenarios::ScenarioError;
use conclave_formats::document::{DocumentError, validate_scenario};
use conclave_formats::url::PageKind;
use conclave_state::open_run::OpenRun;
use conclave_state::scenario_drafts::ScenarioDrafts;
use conclave_text::messages::{describe_scenario_error, scenario_editor};
use conclave_text::t;
use leptos::html;
use leptos::prelude::*;
use web_sys::KeyboardEvent;

const VALIDATION_DEBOUNCE_MS: u32 = 300;

/// Minimum window width for showing the editor beside the cluster view. In a narrower window, it covers that view.
const SIDE_BY_SIDE_MIN_WIDTH_PX: f64 = 1_000.0;

#[component]
pub fn EditorDialog(importer: Importer) -> impl IntoView {
    let session = importer.session;
    session.resume_edit_history();
    view! {
        <Dialog open=importer.overlays.editor title=t!("menu-edit-as-text") class="as-text">
            <Editor importer/>
        </Dialog>
    }
}

#[component]
fn Editor(importer: Importer) -> impl IntoView {
    let Importer { session, overlays, .. } = importer;
    session.pause();
    let status = RwSignal::new(String::new());
    let run_text = RwSignal::new(String::new());
    let text = RwSignal::new(String::new());
    let rewrites = RwSignal::new(None);
    let show_run = move || {
        status.set(String::new());
        let file = session.with_run(OpenRun::file);
        rewrites.set(file.notice());
        // A text area has no carriage returns.
        run_text.set(file.text.replace("\r\n", "\n"));
        let draft = untrack(|| drafts::with(|drafts| drafts.of(&session.recording()).map(String::from)));
        text.set_if_changed(draft.unwrap_or_else(|| run_text.get_untracked()));
    };
    render_effect(move || {
        importer.imported.track();
        untrack(show_run);
    });
    let is_draft = Memo::new(move |_| text.with(|text| run_text.with(|run_text| text != run_text)));
    let diagnostics = RwSignal::new(Vec::<Diagnostic>::new());
    let textarea: NodeRef<html::Textarea> = NodeRef::new();
    let (debounce, validating, applying) = (Timer::default(), LatestTask::default(), LatestTask::default());

    let revalidate = move || {
        validating.start(async move {
            if protocols::load_all_protocols().await.is_err() {
                return status.set(t!("notice-load-failed").into());
            }
            let (run, results) = parse_with_diagnostics(&text.get_untracked());
            if run.is_some() && results.is_empty() && status.with_untracked(String::is_empty) {
                status.set(t!("editor-no-errors").into());
            }
            diagnostics.set(results);
        });
    };
    Effect::new(move |before: Option<()>| {
        text.track();
        if before.is_none() {
            return revalidate();
        }
        debounce.start(VALIDATION_DEBOUNCE_MS, revalidate);
    });
    let on_input = move |()| {
        let draft = is_draft.get_untracked().then(|| text.get_untracked());
        drafts::update(|drafts| drafts.set(&session.recording(), draft));
        status.set(String::new());
    };
    let discard = move |_| {
        drafts::update(|drafts| drafts.set_aside(&session.recording()));
        show_run();
    };
    let bring_back = move |_| {
        drafts::update(|drafts| drafts.bring_back(&session.recording(), &text.read_untracked()));
        show_run();
    };
    let draft_status = move || match is_draft.get() {
        true => t!("editor-draft"),
        false if drafts::with(ScenarioDrafts::has_pending) => t!("editor-draft-of-other-run"),
        false => t!("editor-current"),
    };
    let has_other_draft = move || drafts::with(|drafts| drafts.has_other_than(&text.read()));

    // Don't take focus on a small screen, where that opens the on-screen keyboard.
    Effect::new(move |_| {
        if let Some(textarea) = textarea.get().filter(|_| is_side_by_side()) {
            on_next_frame(move || drop(textarea.focus()));
        }
    });

    let apply = move || {
        debounce.cancel();
        validating.cancel();
        applying.start(async move {
            if protocols::load_all_protocols().await.is_err() {
                return status.set(t!("notice-load-failed").into());
            }
            let typed = text.get_untracked();
            if let Some(algorithm) = pending_code(&typed) {
                match code_editor::receive(session, Arrival::Inline(algorithm)).await {
                    Ok(true) => {}
                    Ok(false) => return,
                    Err(error) => return status.set(error.to_string()),
                }
            }
            let (run, results) = parse_with_diagnostics(&typed);
            let first_line = results.first().map(|diagnostic| diagnostic.line);
            diagnostics.set(results);
            let Some(run) = run else {
                if let (Some(textarea), Some(line)) = (textarea.get_untracked(), first_line) {
                    select_line(&textarea, line);
                }
                return;
            };
            let before = session.recording();
            match apply_run(session, &run, &typed) {
                Ok(message) => {
                    drafts::remember_applied(&typed);
                    drafts::update(|drafts| {
                        drafts.set(&before, None);
                        drafts.set_aside(&run);
                        // Only Play restores its run after a reload.
                        if history::current_page() != PageKind::Play {
                            drafts.keep(typed);
                        }
                    });
                    show_run();
                    if is_side_by_side() {
                        status.set(message);
                    } else {
                        overlays.editor.set(false);
                        session.show_notice(message);
                    }
                }
                Err(error) => status.set(describe_scenario_error(&error)),
            }
        });
    };
    // The editor shares one undo history with the rest of the app.
    let undo_or_redo = move |is_redo: bool| {
        let before = session.recording();
        session.undo_or_redo_now(is_redo);
        if session.recording() != before {
            show_run();
            status.set(if is_redo { t!("editor-redone") } else { t!("editor-undone") }.into());
        }
    };
    let aria_disabled = move |is_redo: bool| {
        let can_undo = || session.can_undo_edit().get() || session.undoable_action().with(Option::is_some);
        let is_enabled = if is_redo { session.can_redo().get() } else { can_undo() };
        (!is_enabled).to_string()
    };
    let on_keydown = move |event: KeyboardEvent| {
        if event.key() == "Enter" && (event.ctrl_key() || event.meta_key()) {
            event.prevent_default();
            apply();
        }
    };
    let input: NodeRef<html::Input> = NodeRef::new();
    let on_file_chosen = move |_| {
        let Some(input) = input.get_untracked() else { return };
        if let Some(file) = input.files().and_then(|files| files.get(0)) {
            import(importer, ImportSource::File(file));
        }
        input.set_value("");
    };
    let export = move |_| {
        let file = if is_draft.get_untracked() { text.get_untracked() } else { session.with_run(OpenRun::file).text };
        export_text(session, &file);
    };
    let diagnostic = move |diagnostic: Diagnostic| {
        let line = diagnostic.line;
        let on_click = move |_| {
            if let Some(textarea) = textarea.get_untracked() {
                select_line(&textarea, line);
            }
        };
        view! { <li class:doubt=diagnostic.is_warning><button class="btn quiet" on:click=on_click>{t!("editor-line", number = line)}</button><span>{diagnostic.text}</span></li> }
    };
    view! {
        <div class="text-edit" on:keydown=on_keydown>
            <p class="hint">{t!("editor-hint")}</p>
            {move || rewrites.get().map(|notice| view! { <p class="hint" data-what="rewrites">{notice}</p> })}
            <div class="text-draft" class:is-draft=is_draft>
                <p>{draft_status}</p>
                <button class="btn quiet" class:gone=move || !is_draft.get() data-act="DiscardText" on:click=discard>{t!("editor-discard")}</button>
                <button class="btn quiet" class:gone=move || !has_other_draft() data-act="EarlierText" on:click=bring_back>{t!("editor-earlier-draft")}</button>
            </div>
            <CodeArea text diagnostics textarea label=t!("editor-label") on_input=Callback::new(on_input)/>
            <ul class="text-found" aria-live="polite">{move || diagnostics.get().into_iter().map(diagnostic).collect_view()}</ul>
            <div class="dialog-foot">
                <p class="text-said" role="status">{status}</p>
                <button class="btn" data-act="OpenText" on:click=move |_| if let Some(input) = input.get_untracked() { input.click() }>{t!("files-import")}</button>
                <input node_ref=input type="file" class="file-input" tabindex="-1" aria-hidden="true" on:change=on_file_chosen/>
                <button class="btn" data-act="SaveText" on:click=export>{t!("files-export")}</button>
                <CopyButton text label=t!("editor-copy")/>
                <button class="btn" data-act="UndoText" aria-disabled=move || aria_disabled(false) on:click=move |_| undo_or_redo(false)>{t!("controls-undo")}</button>
                <button class="btn" data-act="RedoText" aria-disabled=move || aria_disabled(true) on:click=move |_| undo_or_redo(true)>{t!("controls-redo")}</button>
                <button class="btn primary" data-act="ApplyText" aria-keyshortcuts="Control+Enter" on:click=move |_| apply()>{t!("editor-apply")}</button>
            </div>
        </div>
    }
}

fn is_side_by_side() -> bool {
    window().inner_width().ok().and_then(|width| width.as_f64()) >= Some(SIDE_BY_SIDE_MIN_WIDTH_PX)
}

/// Parses a scenario file. Returns the run and its warnings, or no run and the errors.
fn parse_with_diagnostics(text: &str) -> (Option<Recording>, Vec<Diagnostic>) {
    let to_diagnostics = |errors: Vec<DocumentError>, is_warning| {
        // Code that hasn't run yet is no mistake. Applying the text asks whether to run it.
        errors.iter().map(|error| Diagnostic::from_error(error, is_warning || error.pending_code().is_some())).collect()
    };
    match validate_scenario(text) {
        Ok((run, warnings)) => (Some(run), to_diagnostics(warnings, true)),
        Err(errors) => (None, to_diagnostics(errors, false)),
    }
}

/// Replaces the current run and keeps the playback position. Returns a status message.
fn apply_run(session: Session, run: &Recording, text: &str) -> Result<String, ScenarioError> {
    Ok(if session.apply_edit(run, text)? {
        scenario_editor::changes_applied(session.now().get_untracked())
    } else {
        t!("url-seek-too-far").into()
    })
}
