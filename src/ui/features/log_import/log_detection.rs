//! Recognizes log files among imported files and forwards them to the Logs page.

use super::folders::dropped_folders;
use super::handover::{open_logs_page, open_logs_page_if_logs};
use crate::ui::browser::file_input::file_list_to_vec;
use crate::ui::browser::listeners::add_listener;
use crate::ui::browser::scope::spawn;
use crate::ui::session::Session;
use crate::ui::widgets::alert_bar::Alerts;
use conclave_formats::syntax::parser::MAX_INPUT_BYTES;
use conclave_logs::detection::is_log_file_name;
use js_sys::{Array, Uint8Array};
use leptos::prelude::*;
use web_sys::{DataTransfer, DragEvent, File};

/// Starts importing the dropped files if they include a folder, or their number, size or names suggest logs.
/// A file that is too large for a scenario counts as a log.
/// Returns whether it did.
pub fn try_import_logs(session: Session, alerts: Alerts, transfer: &DataTransfer) -> bool {
    let files = transfer.files().map_or_else(Vec::new, |files| file_list_to_vec(&files));
    let folders = dropped_folders(transfer);
    let is_log = folders.is_some()
        || files.len() > 1
        || files.iter().any(|file| file.size() > MAX_INPUT_BYTES as f64 || is_log_file_name(&file.name()));
    if is_log {
        import_logs(session, alerts, files, folders);
    }
    is_log
}

/// Opens `files` on the Logs page, or `folders` (the result of `dropped_folders`) if there are any.
pub fn import_logs(session: Session, alerts: Alerts, files: Vec<File>, folders: Option<Array>) {
    session.spawn(async move {
        let on_error = Box::new(move |message: String| alerts.page.set(vec![message]));
        drop(open_logs_page(session, files, folders, on_error).await);
    });
}

/// Handles drops on pages that don't import files. Logs open on the Logs page. Other files are ignored, which keeps the
/// browser from navigating to them.
pub fn listen_for_dropped_logs() {
    add_listener(&document(), "dragover", |event: DragEvent| event.prevent_default());
    add_listener(&document(), "drop", |event: DragEvent| {
        event.prevent_default();
        let files = event
            .data_transfer()
            .and_then(|transfer| transfer.files())
            .map_or_else(Vec::new, |files| file_list_to_vec(&files));
        if !files.is_empty() {
            spawn(async move { drop(open_logs_page_if_logs(files).await) });
        }
    });
}

/// Wraps bytes that were already read in a one-element file list, as the Logs page expects.
pub fn bytes_to_files(name: &str, bytes: &[u8]) -> Vec<File> {
    let parts = Array::of1(&Uint8Array::from(bytes));
    File::new_with_u8_array_sequence(&parts, name).into_iter().collect()
}
