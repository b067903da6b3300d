//! Hands logs that were dropped on another page over to the Logs page.

use super::folders::list_files;
use super::reading::{describe_size, describe_unreadable, read_entries, with_names};
use super::saved_trace::save_trace;
use super::worker_client::LogParser;
use crate::ui::browser::loading::chunk_macro::chunk;
use crate::ui::browser::scope::spawn;
use crate::ui::session::Session;
use conclave_logs::detection::{is_log_file_name, looks_like_log};
use conclave_text::t;
use js_sys::{Array, Uint8Array};
use leptos::prelude::*;
use std::rc::Rc;
use web_sys::File;

/// Receives the error message if the logs can't be analyzed.
pub type ErrorCallback = Box<dyn FnOnce(String)>;

chunk! { logs:
    /// Parses logs that were imported on another page, then navigates to the Logs page.
    pub fn open_logs_page(session: Session, files: Vec<File>, folders: Option<Array>, on_error: ErrorCallback) -> () {
        spawn(async move {
            let files = match &folders {
                Some(entries) => list_files(entries).await,
                None => Ok(with_names(files)),
            };
            let files = match files {
                Ok(files) if files.is_empty() => return on_error(t!("logs-error-empty-folder").into()),
                Ok(files) => files,
                Err(error) => return on_error(describe_unreadable(error)),
            };
            session.show_notice(t!("logs-reading", input = describe_size(&files)));
            match read_entries(&files).await {
                Ok(entries) => parse_and_navigate(entries, on_error).await,
                Err(error) => on_error(describe_unreadable(error)),
            }
        });
    }
}

chunk! { logs:
    /// Opens the Logs page if any of the files is a log. Errors appear there, for callers that can't show them.
    pub fn open_logs_page_if_logs(files: Vec<File>) -> () {
        spawn(async move {
            let files = with_names(files);
            let entries = match read_entries(&files).await {
                Ok(entries) => entries,
                Err(error) => return store_and_navigate(&describe_unreadable(error)),
            };
            let is_log_file = |index: u32| {
                is_log_file_name(&files[index as usize].name)
                    || looks_like_log(&Uint8Array::new(&entries.get(2 * index + 1)).to_vec())
            };
            if (0..files.len() as u32).any(is_log_file) {
                parse_and_navigate(entries, Box::new(|message| store_and_navigate(&message))).await;
            }
        });
    }
}

async fn parse_and_navigate(entries: Array, on_error: ErrorCallback) {
    match LogParser::default().parse(entries, None, Rc::new(|_| {})).await {
        Ok(trace) => store_and_navigate(&trace),
        Err(message) => on_error(message.0),
    }
}

/// Saves `text` (the parsed logs or an error message) in session storage, then opens the Logs page to show it.
fn store_and_navigate(text: &str) {
    save_trace(text);
    let _ = window().location().set_hash("/logs");
}
