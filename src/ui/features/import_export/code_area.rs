//! A text area with line numbers and inline diagnostics.

use conclave_formats::document::DocumentError;
use leptos::html;
use leptos::prelude::*;
use leptos::wasm_bindgen::JsCast;
use web_sys::{HtmlTextAreaElement, KeyboardEvent};

/// An error or warning that the text editor shows for one line of a file.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Diagnostic {
    pub line: u32,
    pub text: String,
    pub is_warning: bool,
}

impl Diagnostic {
    pub fn from_error(error: &DocumentError, is_warning: bool) -> Diagnostic {
        let DocumentError { line, path, message, .. } = error;
        let text = if path.is_empty() { message.clone() } else { format!("{path}: {message}") };
        Diagnostic { line: *line, text, is_warning }
    }
}

/// A plain-text code editor with line numbers, errors and warnings. These are drawn on a backdrop behind the text area
/// that repeats its lines at the same heights.
#[component]
pub fn CodeArea(
    text: RwSignal<String>,
    diagnostics: RwSignal<Vec<Diagnostic>>,
    textarea: NodeRef<html::Textarea>,
    label: &'static str,
    /// Runs after the user has changed `text`.
    on_input: Callback<()>,
) -> impl IntoView {
    let line = move |(index, line): (usize, &str)| {
        let for_line = |diagnostics: &Vec<Diagnostic>| -> Vec<Diagnostic> {
            diagnostics.iter().filter(|diagnostic| diagnostic.line as usize == index + 1).cloned().collect()
        };
        let line_diagnostics = diagnostics.with(for_line);
        let class = match line_diagnostics.first() {
            Some(diagnostic) if diagnostic.is_warning => "doubt",
            Some(_) => "wrong",
            None => "",
        };
        let message = line_diagnostics.into_iter().map(|diagnostic| diagnostic.text).collect::<Vec<_>>().join("; ");
        view! { <div class=class>{line.to_owned()}{(!message.is_empty()).then(|| view! { <span>{message}</span> })}</div> }
    };
    let lines = move || text.with(|text| text.split('\n').enumerate().map(line).collect_view());
    let on_keydown = move |event: KeyboardEvent| {
        let has_modifier = event.ctrl_key() || event.meta_key() || event.alt_key() || event.shift_key();
        if event.key() == "Enter" && !has_modifier && !event.is_composing() {
            let textarea: HtmlTextAreaElement = event_target(&event);
            if let Some(indent) = next_line_indent(&textarea)
                && insert_text(&format!("\n{indent}"))
            {
                event.prevent_default();
            }
        }
    };
    view! {
        <div class="text-room">
            <div class="text-sheet">
                <div class="text-lines" aria-hidden="true">{lines}</div>
                <textarea
                    node_ref=textarea
                    aria-label=label
                    spellcheck="false"
                    autocapitalize="off"
                    autocomplete="off"
                    prop:value=text
                    on:input=move |event| {
                        text.set(event_target_value(&event));
                        on_input.run(());
                    }
                    on:keydown=on_keydown
                ></textarea>
            </div>
        </div>
    }
}

/// The indentation for a new line at the cursor, if it needs any.
fn next_line_indent(textarea: &HtmlTextAreaElement) -> Option<String> {
    let cursor = textarea.selection_start().ok()?? as usize;
    let before: Vec<u16> = textarea.value().encode_utf16().take(cursor).collect();
    let before = String::from_utf16_lossy(&before);
    let line = before.rsplit('\n').next()?;
    let extra = if line.trim_end().ends_with(':') { "  " } else { "" };
    let indent = line[..line.len() - line.trim_start().len()].to_owned() + extra;
    Some(indent).filter(|indent| !indent.is_empty())
}

/// Inserts text as if it were typed, which preserves the browser's undo history. Returns whether it succeeded.
fn insert_text(text: &str) -> bool {
    let doc = document();
    let exec_command = js_sys::Reflect::get(&doc, &"execCommand".into()).ok();
    let exec_command = exec_command.and_then(|exec_command| exec_command.dyn_into::<js_sys::Function>().ok());
    exec_command.is_some_and(|exec_command| {
        exec_command.call3(&doc, &"insertText".into(), &false.into(), &text.into()).is_ok_and(|done| done.is_truthy())
    })
}

/// Selects a line (1-based) and scrolls it into view.
pub fn select_line(textarea: &HtmlTextAreaElement, line: u32) {
    let text = textarea.value();
    let utf16_len = |line: &str| line.encode_utf16().count() as u32;
    let index = line.saturating_sub(1) as usize;
    let start: u32 = text.split('\n').take(index).map(|line| utf16_len(line) + 1).sum();
    let end = start + text.split('\n').nth(index).map_or(0, utf16_len);
    let _ = textarea.focus();
    let _ = textarea.set_selection_range(start, end);
    let lines = document().query_selector_all(".text-lines>div").ok();
    if let Some(line) = lines.and_then(|lines| lines.get(index as u32)) {
        line.unchecked_into::<web_sys::Element>().scroll_into_view_with_bool(false);
    }
}
