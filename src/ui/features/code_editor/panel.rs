//! The code panel on the Play page: the editor, its errors, and the buttons around it.

use super::code_mirror::{CodeMirror, LineError, Marks};
use super::draft_controls::{DraftButtons, DraftNotes};
use super::find_bug::{FindBug, Finder};
use super::handler_calls::{CallTracer, HandlerCall};
use super::reference::ApiReference;
use super::tasks::CourseTask;
use super::workspace::CodeWorkspace;
use super::{CodePanelOutput, NotLoaded};
use crate::ui::browser::loading::js_modules;
use crate::ui::browser::scope::LatestTask;
use crate::ui::widgets::icon::{Glyph, Icon};
use conclave_custom::first_failure;
use conclave_text::{format_instant, t};
use leptos::html;
use leptos::prelude::*;
use web_sys::File;
use web_sys::KeyboardEvent;

/// An error in the editor's text.
#[derive(Clone, PartialEq)]
struct Problem {
    text: String,
    at_line: Option<LineError>,
}

fn current_problem(workspace: CodeWorkspace) -> Option<Problem> {
    if let Some(error) = workspace.load_error() {
        let at_line = match error.clone() {
            NotLoaded::Invalid { line: Some(line), message } => Some(LineError { line, message }),
            _ => None,
        };
        return Some(Problem { text: error.to_string(), at_line });
    }
    let failure = workspace.session().with_sim_tracked(first_failure).filter(|_| workspace.is_running())?;
    let node = workspace.session().with_names(failure.node.to_string());
    let text = t!("code-runtime-error", node, time = format_instant(failure.at), text = failure.text);
    Some(Problem { text, at_line: failure.line.map(|line| LineError { line, message: failure.text }) })
}

#[component]
pub fn CodePanel(workspace: CodeWorkspace, on_open_file: Callback<File>, output: CodePanelOutput) -> impl IntoView {
    provide_context(workspace);
    Finder::provide();
    let tracer = CallTracer::new(workspace);
    let problem = Memo::new(move |_| current_problem(workspace));
    let marks = Memo::new(move |_| {
        let lines =
            tracer.call.get().map(|call| (Vec::from_iter(call.acting_lines), Vec::from_iter(call.calling_lines)));
        let (acting, calling) = lines.unwrap_or_default();
        let error = problem.get().and_then(|problem| problem.at_line);
        Marks { acting, calling, shown: workspace.shown_lines(), error, is_step: tracer.is_step.get_value() }
    });
    let editor = RwSignal::new(None::<CodeMirror>);
    let on_keydown = move |event: KeyboardEvent| {
        if event.key() == "Enter" && (event.ctrl_key() || event.meta_key()) {
            event.prevent_default();
            workspace.run_in_background();
        }
    };
    let go_to_button = move |LineError { line, .. }| {
        let go = move |_| editor.get_untracked().into_iter().for_each(|editor| editor.go_to(line));
        view! { <button class="linkish" data-act="GoToError" on:click=go>{t!("code-go-to-line", line)}</button> }
    };
    let is_running = Memo::new(move |_| workspace.is_running());
    view! {
        <aside class="code-panel" aria-labelledby="code-title" on:keydown=on_keydown>
            <div class="code-head">
                <h2 id="code-title">{t!("code-title")}</h2>
                <DraftButtons on_open_file/>
            </div>
            <CourseTask has_task=output.has_task/>
            <DraftNotes/>
            <Editor editor marks/>
            <p class="code-error" role="alert">
                {move || problem.get().map(|problem| view! { {problem.text}{problem.at_line.map(go_to_button)} })}
            </p>
            <HandlerCall tracer/>
            <div class="code-actions">
                <button
                    class="btn"
                    // In a task, Check is the main button.
                    class:primary=move || workspace.task().is_none()
                    data-act="RunCode"
                    title=t!("code-run-tooltip")
                    aria-keyshortcuts="Control+Enter Meta+Enter"
                    on:click=move |_| workspace.run_in_background()
                >
                    <Icon glyph=Glyph::Play/>{t!("code-run")}
                </button>
                <FindBug result_slot=output.result/>
                <p class="code-status" class:edited=move || !is_running.get()>
                    {move || if is_running.get() { t!("code-status-running") } else { t!("code-status-edited") }}
                </p>
            </div>
            <ApiReference/>
        </aside>
    }
}

/// Downloads CodeMirror, mounts it and stores it in `editor`.
#[component]
fn Editor(editor: RwSignal<Option<CodeMirror>>, marks: Memo<Marks>) -> impl IntoView {
    let (workspace, loading) = (CodeWorkspace::from_context(), LatestTask::default());
    let host = NodeRef::<html::Div>::new();
    let has_failed = RwSignal::new(false);
    let load = move || {
        loading.start(async move {
            let module = js_modules::import_module("editor").await;
            has_failed.set(module.is_err());
            if let (Ok(module), Some(host), None) = (module, host.get_untracked(), editor.get_untracked()) {
                editor.set(Some(CodeMirror::mount(&module, &host, workspace, marks)));
            }
        });
    };
    load();
    view! {
        <p class="code-note" hidden=move || !has_failed.get()>
            {t!("code-editor-failed")}
            <button class="linkish" on:click=move |_| load()>{t!("code-editor-retry")}</button>
        </p>
        <div class="code-editor" node_ref=host></div>
    }
}
