//! Reads log files into the form that the parser takes.

use super::folders::{NamedFile, UnreadableFile};
use conclave_text::messages::log_page;
use conclave_text::t;
use js_sys::{Array, Promise, Uint8Array};
use wasm_bindgen::prelude::*;
use wasm_bindgen_futures::JsFuture;
use web_sys::File;

/// The file name under which pasted text is parsed. The CLI uses the same one for standard input.
pub const PASTED_FILE_NAME: &str = "-";

/// Reads files into an array of alternating names and byte arrays.
pub async fn read_entries(files: &[NamedFile]) -> Result<Array, UnreadableFile> {
    let entries = Array::new();
    for NamedFile { name, file } in files {
        let bytes = JsFuture::from(Promise::from(JsValue::from(file.array_buffer()))).await;
        entries.push(&name.into());
        entries.push(&Uint8Array::new(&bytes.map_err(|_| UnreadableFile(name.clone()))?));
    }
    Ok(entries)
}

/// Joins two arrays of alternating names and byte arrays. An added file gets another name if its own is taken.
/// Parentheses keep the analysis from naming a member after pasted text.
pub fn append_entries(earlier: &Array, added: &Array) -> Array {
    let entries = earlier.concat(added);
    for index in (earlier.length()..entries.length()).step_by(2) {
        let (name, number) = (entries.get(index).as_string().unwrap_or_default(), index / 2 + 1);
        if name == PASTED_FILE_NAME {
            entries.set(index, format!("(paste {number})").into());
        } else if earlier.iter().any(|other| other.as_string().as_ref() == Some(&name)) {
            entries.set(index, format!("(file {number})/{name}").into());
        }
    }
    entries
}

pub fn describe_unreadable(UnreadableFile(name): UnreadableFile) -> String {
    t!("logs-error-browser-read", name)
}

pub fn describe_size(files: &[NamedFile]) -> String {
    log_page::file_size(files.len(), files.iter().map(|named| named.file.size()).sum::<f64>() as u64)
}

pub fn with_names(files: Vec<File>) -> Vec<NamedFile> {
    files.into_iter().map(NamedFile::from).collect()
}
