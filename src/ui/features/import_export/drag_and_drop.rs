//! Imports files that are dropped anywhere on the page, and text that is pasted outside input fields.

use super::import::{ImportSource, import};
use super::importer::Importer;
use crate::ui::browser::file_input::has_files;
use crate::ui::browser::listeners::add_listener;
use crate::ui::features::log_import::log_detection;
use conclave_text::t;
use js_sys::Reflect;
use leptos::prelude::*;
use wasm_bindgen::prelude::*;
use web_sys::{DataTransfer, DragEvent, Element, Event};

/// Installs the drop and paste handlers, and shows an overlay while a file is dragged over the page.
#[component]
pub fn DropOverlay(importer: Importer) -> impl IntoView {
    let is_dragging = RwSignal::new(false);
    listen(importer, is_dragging);
    view! {
        <div class="held">
            <Show when=move || is_dragging.get()>
                <div class="drop-veil" aria-hidden="true"><p>{t!("files-drop")}</p></div>
            </Show>
        </div>
    }
}

/// Installs the drop and paste handlers for the lifetime of the page.
fn listen(importer: Importer, is_dragging: RwSignal<bool>) {
    let on_dragover = move |event: DragEvent| {
        if event.data_transfer().is_some_and(|transfer| has_files(&transfer)) {
            event.prevent_default();
            is_dragging.set(true);
        }
    };
    let on_dragleave = move |event: DragEvent| {
        // `dragleave` also fires when the pointer moves between elements of the page.
        if event.related_target().is_none() {
            is_dragging.set(false);
        }
    };
    let on_drop = move |event: DragEvent| {
        is_dragging.set(false);
        let Some(transfer) = event.data_transfer().filter(has_files) else { return };
        event.prevent_default();
        if log_detection::try_import_logs(importer.session, importer.alerts, &transfer) {
            return;
        }
        if let Some(file) = transfer.files().and_then(|files| files.get(0)) {
            import(importer, ImportSource::File(file));
        }
    };
    let on_paste = move |event: Event| {
        let is_field = |target: Element| target.matches("input,textarea,select").unwrap_or(true);
        let transfer = Reflect::get(&event, &"clipboardData".into()).map(JsCast::unchecked_into::<DataTransfer>);
        if event.target().is_some_and(|target| target.dyn_into().is_ok_and(is_field)) {
            return;
        }
        let text = transfer.and_then(|transfer| transfer.get_data("text")).unwrap_or_default();
        if !text.trim().is_empty() {
            import(importer, ImportSource::Pasted(text));
        }
    };
    add_listener(&document(), "dragover", on_dragover);
    add_listener(&document(), "dragleave", on_dragleave);
    add_listener(&document(), "drop", on_drop);
    add_listener(&document(), "paste", on_paste);
}
