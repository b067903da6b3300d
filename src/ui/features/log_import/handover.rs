//! Hands logs that were dropped on another page over to the Logs page.

use super::folders::list_files;
use super::reading::{describe_size, describe_unreadable, read_entries, with_names};
use super::worker_client::LogParser;
use crate::ui::browser::dom;
use crate::ui::browser::error_message::ErrorMessage;
use crate::ui::browser::loading::chunk_macro::chunk;
use crate::ui::browser::scope::spawn;
use crate::ui::session::Session;
use conclave_logs::detection::{is_log_file_name, looks_like_log};
use conclave_text::t;
use js_sys::{Array, Uint8Array};
use leptos::prelude::*;
use std::cell::RefCell;
use std::rc::Rc;
use web_sys::File;

/// Receives the error message if the logs can't be analyzed.
pub type ErrorCallback = Box<dyn FnOnce(String)>;

thread_local! {
    /// The trace or the error message that waits for the Logs page to open.
    static PENDING: RefCell<Option<Result<String, ErrorMessage>>> = const { RefCell::new(None) };
}

/// The outcome of an import that began on another page.
pub fn take_pending() -> Option<Result<String, ErrorMessage>> {
    PENDING.take()
}

/// False in the offline file, which `assets/offline.js` marks with a meta tag.
pub fn can_analyze_logs() -> bool {
    dom::query("meta[name=offline-start]").is_none()
}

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
                Err(error) => return hand_over(Err(ErrorMessage(describe_unreadable(error)))),
            };
            let is_log_file = |index: u32| {
                is_log_file_name(&files[index as usize].name)
                    || looks_like_log(&Uint8Array::new(&entries.get(2 * index + 1)).to_vec())
            };
            if (0..files.len() as u32).any(is_log_file) {
                parse_and_navigate(entries, Box::new(|message| hand_over(Err(ErrorMessage(message))))).await;
            }
        });
    }
}

async fn parse_and_navigate(entries: Array, on_error: ErrorCallback) {
    if !can_analyze_logs() {
        return on_error(t!("logs-not-offline").into());
    }
    match LogParser::default().parse(entries, None, Rc::new(|_| {})).await {
        Ok(trace) => hand_over(Ok(trace)),
        Err(message) => on_error(message.0),
    }
}

fn hand_over(outcome: Result<String, ErrorMessage>) {
    PENDING.set(Some(outcome));
    let _ = window().location().set_hash("/logs");
}
