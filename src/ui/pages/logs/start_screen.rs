//! The screens shown before logs are loaded: the import form with the supported systems, and the progress bar.

use super::import::{load_example, load_files, load_text};
use super::state::{LoadState, LogViewer};
use crate::ui::browser::file_input::file_list_to_vec;
use crate::ui::browser::timers::on_next_frame;
use conclave_text::messages::log_page;
use conclave_text::t;
use leptos::html;
use leptos::prelude::*;

#[component]
pub fn StartScreen(viewer: LogViewer) -> impl IntoView {
    let input: NodeRef<html::Input> = NodeRef::new();
    let folder_input: NodeRef<html::Input> = NodeRef::new();
    folder_input.on_load(|input| drop(input.set_attribute("webkitdirectory", "")));
    let lines: NodeRef<html::Textarea> = NodeRef::new();
    let is_adding = viewer.is_adding();
    // The button that had the focus is gone.
    if is_adding {
        lines.on_load(|lines| on_next_frame(move || drop(lines.focus())));
    }
    viewer.prepare_import();
    let open_picker = move |input: NodeRef<html::Input>| {
        if let Some(input) = input.get_untracked() {
            input.click();
        }
    };
    let on_files_chosen = move |input: NodeRef<html::Input>| {
        let Some(input) = input.get_untracked() else { return };
        let files = input.files().map_or_else(Vec::new, |files| file_list_to_vec(&files));
        load_files(viewer, files);
        // Reset the input, so that the same files can be chosen again.
        input.set_value("");
    };
    let show_example = move |_| load_example(viewer);
    let analyze_text = move |_| {
        if let Some(text) =
            lines.get_untracked().map(|textarea| textarea.value()).filter(|text| !text.trim().is_empty())
        {
            load_text(viewer, &text);
        }
    };
    let error = move || viewer.error();
    let system_item =
        |&(name, description): &(&'static str, &'static str)| view! { <li><b>{name}</b>{description}</li> };
    view! {
        <main class="logs-ask" id="logs-main" tabindex="-1">
            <div class="logs-door">
                <h1>{if is_adding { t!("logs-add") } else { t!("logs-heading") }}</h1>
                <p class="logs-lead">{if is_adding { t!("logs-add-intro") } else { t!("logs-intro") }}</p>
                <p class="logs-wrong" role="alert">{error}</p>
                <div class="logs-acts">
                    <button class="btn primary" data-act="OpenLogs" on:click=move |_| open_picker(input)>{t!("logs-open-files")}</button>
                    <button class="btn" data-act="OpenFolder" on:click=move |_| open_picker(folder_input)>{t!("logs-open-folder")}</button>
                    {(!is_adding).then(|| view! {
                        <button class="btn" data-act="Example" on:click=show_example>{t!("logs-show-example")}</button>
                    })}
                    {(!is_adding).then(|| previous_report_button(viewer))}
                    {is_adding.then(|| view! { <button class="btn" data-act="CancelAdding" on:click=move |_| viewer.cancel_adding()>{t!("logs-add-cancel")}</button> })}
                    <input node_ref=input type="file" multiple class="file-input" tabindex="-1" aria-hidden="true" on:change=move |_| on_files_chosen(input)/>
                    <input node_ref=folder_input type="file" class="file-input" tabindex="-1" aria-hidden="true" on:change=move |_| on_files_chosen(folder_input)/>
                </div>
                <label class="logs-paste">
                    <span>{t!("logs-paste")}</span>
                    <textarea node_ref=lines rows="4" spellcheck="false" prop:value=viewer.pasted_text()
                        on:input=move |event| viewer.keep_pasted_text(event_target_value(&event))></textarea>
                </label>
                <button class="btn" data-act="ReadLines" on:click=analyze_text>{t!("logs-analyze")}</button>
                <p class="logs-private">{t!("logs-privacy")}</p>
            </div>
            <section class="logs-systems">
                <h2>{t!("logs-supported")}</h2>
                <ul>{log_page::supported_systems().iter().map(system_item).collect_view()}</ul>
                <p>{t!("logs-supported-formats")}</p>
            </section>
        </main>
    }
}

pub fn previous_report_button(viewer: LogViewer) -> impl IntoView {
    view! {
        <Show when=move || viewer.has_previous()>
            <button class="btn" on:click=move |_| viewer.reopen_previous()>{t!("logs-reopen-previous")}</button>
        </Show>
    }
}

#[component]
pub fn ParseProgress(description: String, viewer: LogViewer) -> impl IntoView {
    let part = move || {
        viewer.with_state(|state| match state {
            LoadState::Parsing(_, progress) => *progress,
            _ => 1.0,
        })
    };
    view! {
        <main class="logs-reading" id="logs-main" tabindex="-1" role="status">
            <p>{t!("logs-reading", input = description)}</p>
            <progress class="lab-bar" max="1" prop:value=part></progress>
        </main>
    }
}
