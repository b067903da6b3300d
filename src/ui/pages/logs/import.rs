//! Imports logs from chosen or dropped files and folders, from pasted text and from the example.

use super::state::{LogViewer, RawLogs};
use crate::ui::browser::error_message::ErrorMessage;
use crate::ui::browser::file_input::{file_list_to_vec, has_files};
use crate::ui::browser::listeners::add_listener;
use crate::ui::features::log_import::folders::{NamedFile, dropped_folders, list_files};
use crate::ui::features::log_import::reading::{
    PASTED_FILE_NAME, describe_size, describe_unreadable, read_entries, with_names,
};
use conclave_text::messages::log_page;
use conclave_text::t;
use js_sys::{Array, Uint8Array};
use leptos::prelude::*;
use wasm_bindgen::prelude::*;
use wasm_bindgen_futures::JsFuture;
use web_sys::{ClipboardEvent, DragEvent, File};

const EXAMPLE_PATH: &str = "logs/example.log";

pub fn load_files(viewer: LogViewer, files: Vec<File>) {
    if !files.is_empty() {
        viewer.import(read_files(with_names(files)));
    }
}

fn load_folders(viewer: LogViewer, entries: Array) {
    viewer.import(async move {
        let files = list_files(&entries).await.map_err(describe_unreadable).map_err(ErrorMessage)?;
        if files.is_empty() {
            return Err(t!("logs-error-empty-folder").into());
        }
        read_files(files).await
    });
}

async fn read_files(files: Vec<NamedFile>) -> Result<RawLogs, ErrorMessage> {
    let entries = read_entries(&files).await.map_err(describe_unreadable).map_err(ErrorMessage)?;
    Ok(RawLogs { entries, description: describe_size(&files), is_from_box: false })
}

pub fn load_text(viewer: LogViewer, text: &str) {
    let entries = Array::of2(&PASTED_FILE_NAME.into(), &Uint8Array::from(text.as_bytes()));
    let description = log_page::file_size(1, text.len() as u64);
    let is_from_box = text == viewer.pasted_text();
    viewer.import(async move { Ok(RawLogs { entries, description, is_from_box }) });
}

pub fn load_example(viewer: LogViewer) {
    viewer.import(async {
        let bytes = fetch_bytes(EXAMPLE_PATH).await.map_err(|_| t!("logs-example-failed"))?;
        Ok(RawLogs {
            entries: Array::of2(&EXAMPLE_PATH.into(), &bytes),
            description: EXAMPLE_PATH.into(),
            is_from_box: false,
        })
    });
}

async fn fetch_bytes(path: &str) -> Result<Uint8Array, JsValue> {
    let response: web_sys::Response = JsFuture::from(window().fetch_with_str(path)).await?.dyn_into()?;
    if !response.ok() {
        return Err(JsValue::NULL);
    }
    Ok(Uint8Array::new(&JsFuture::from(response.array_buffer()?).await?))
}

/// Treats anything dropped or pasted on the Logs page as a log.
pub fn listen_for_drop_and_paste(viewer: LogViewer, is_dragging: RwSignal<bool>) {
    add_listener(&document(), "dragover", move |event: DragEvent| {
        if event.data_transfer().is_some_and(|transfer| has_files(&transfer)) {
            event.prevent_default();
            is_dragging.set(true);
        }
    });
    add_listener(&document(), "dragleave", move |event: DragEvent| {
        if event.related_target().is_none() {
            is_dragging.set(false);
        }
    });
    add_listener(&document(), "drop", move |event: DragEvent| {
        is_dragging.set(false);
        let Some(transfer) = event.data_transfer().filter(has_files) else { return };
        event.prevent_default();
        match dropped_folders(&transfer) {
            Some(entries) => load_folders(viewer, entries),
            None => load_files(viewer, transfer.files().map_or_else(Vec::new, |files| file_list_to_vec(&files))),
        }
    });
    add_listener(&document(), "paste", move |event: ClipboardEvent| {
        let target = event.target().and_then(|target| target.dyn_into::<web_sys::Element>().ok());
        let is_field = target.is_some_and(|target| target.matches("input,textarea").unwrap_or(false));
        let Some(transfer) = event.clipboard_data() else { return };
        let files = transfer.files().map_or_else(Vec::new, |files| file_list_to_vec(&files));
        if !files.is_empty() {
            event.prevent_default();
            return load_files(viewer, files);
        }
        match transfer.get_data("text/plain") {
            Ok(text) if !is_field && text.trim().contains('\n') => {
                event.prevent_default();
                load_text(viewer, &text);
            }
            _ => {}
        }
    });
}
