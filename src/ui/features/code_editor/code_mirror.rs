//! Keeps the CodeMirror editor from `assets/custom/editor.js` in sync with the workspace.

use super::reference::node_members;
use super::workspace::CodeWorkspace;
use crate::ui::browser::reactive::render_effect;
use crate::ui::browser::scope::{js_callback, on_cleanup_local};
use conclave_text::t;
use js_sys::{Array, Function, JSON, Reflect};
use leptos::prelude::*;
use serde::Serialize;
use serde_json::json;
use wasm_bindgen::prelude::*;
use web_sys::HtmlElement;

const NEARBY_LINES: u32 = 12;

/// `Marks` in `editor-marks.js`.
#[derive(Clone, PartialEq, Default, Serialize)]
pub struct Marks {
    pub acting: Vec<u32>,
    pub calling: Vec<u32>,
    pub shown: Vec<u32>,
    pub error: Option<LineError>,
    /// Whether the user has stepped to the call that `acting` belongs to.
    #[serde(skip)]
    pub is_step: bool,
}

#[derive(Clone, PartialEq, Serialize)]
pub struct LineError {
    pub line: u32,
    pub message: String,
}

/// The object that `createEditor` returns.
#[derive(Clone, Copy)]
pub struct CodeMirror(StoredValue<JsValue, LocalStorage>);

impl CodeMirror {
    /// Creates the editor in `host`, until the current owner ends. `module` holds the exports of `editor.js`.
    pub fn mount(module: &JsValue, host: &HtmlElement, workspace: CodeWorkspace, marks: Memo<Marks>) -> CodeMirror {
        let on_edit = js_callback(move |text: JsValue| {
            workspace.set_text(text.as_string().unwrap_or_default());
        });
        let editor = call(module, "createEditor", &[host.into(), options(), on_edit.into()]);
        let editor = CodeMirror(StoredValue::new_local(editor));
        on_cleanup_local(move || editor.call("destroy", JsValue::UNDEFINED));
        let (mut shown_key, mut shown_marks) = (None, Marks::default());
        render_effect(move || {
            workspace.track_run_requests();
            editor.call("allowScrolling", JsValue::UNDEFINED);
        });
        // One effect, because the marks refer to the lines of the new text.
        render_effect(move || {
            let key = Some(workspace.document_id());
            let (is_other_draft, next_marks) = (key != shown_key, marks.get());
            editor.call(if is_other_draft { "open" } else { "setText" }, workspace.text().get().into());
            if is_other_draft || next_marks != shown_marks {
                editor.call("mark", to_js(&next_marks));
                if next_marks.is_step {
                    editor.call("allowScrolling", JsValue::UNDEFINED);
                }
                if let Some(line) = line_to_reveal(&shown_marks, &next_marks) {
                    editor.call("reveal", line.into());
                }
            }
            (shown_key, shown_marks) = (key, next_marks);
        });
        editor
    }

    /// Moves the focus and the cursor to a line.
    pub fn go_to(self, line: u32) {
        self.call("goTo", line.into());
    }

    fn call(self, method: &str, argument: JsValue) {
        call(&self.0.get_value(), method, &[argument]);
    }
}

/// A new error or finding, or else the lines of the call that the user has stepped to.
fn line_to_reveal(before: &Marks, marks: &Marks) -> Option<u32> {
    let new_error = marks.error.as_ref().filter(|_| marks.error != before.error);
    let newly_shown = marks.shown.first().filter(|_| marks.shown != before.shown);
    // Helper functions can be far from the handler, so prefer the place where the most lines acted.
    let lines_after =
        |first: &&u32| marks.acting.iter().filter(|line| (**first..**first + NEARBY_LINES).contains(line)).count();
    let busiest = marks.acting.iter().rev().max_by_key(lines_after).filter(|_| marks.is_step);
    new_error.map(|error| error.line).or(newly_shown.or(busiest).copied())
}

fn call(object: &JsValue, method: &str, arguments: &[JsValue]) -> JsValue {
    let arguments: Array = arguments.iter().collect();
    let method = Reflect::get(object, &method.into()).map(JsCast::unchecked_into::<Function>);
    method.and_then(|method| Reflect::apply(&method, object, &arguments)).unwrap_or_default()
}

fn to_js(value: &impl Serialize) -> JsValue {
    JSON::parse(&serde_json::to_string(value).unwrap_or_default()).unwrap_or_default()
}

/// `Options` in `editor.js`.
fn options() -> JsValue {
    let members = node_members().map(
        |(name, parameters, description)| json!({ "name": name, "parameters": parameters, "description": description }),
    );
    let phrases = json!({
        "Find": t!("code-search-find"),
        "Replace": t!("code-search-replace"),
        "replace": t!("code-search-replace"),
        "replace all": t!("code-search-replace-all"),
        "next": t!("code-search-next"),
        "previous": t!("code-search-previous"),
        "all": t!("code-search-all"),
        "match case": t!("code-search-case"),
        "regexp": t!("code-search-regexp"),
        "by word": t!("code-search-word"),
        "close": t!("code-search-close"),
        "Completions": t!("code-completions"),
    });
    to_js(&json!({ "label": t!("code-label"), "description": t!("code-keys"), "phrases": phrases, "members": members }))
}
