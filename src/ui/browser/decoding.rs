//! Reads and decodes an imported file. The decoder's tables are large, so it has a chunk of its own.

use super::loading::chunk_macro::chunk;
use conclave_formats::syntax::parser::MAX_INPUT_BYTES;
use conclave_formats::syntax::{NotUnicode, decode_text};
use conclave_text::t;
use wasm_bindgen_futures::JsFuture;
use web_sys::File;

chunk! { decoding:
    pub fn decode_file(bytes: Vec<u8>) -> Result<String, NotUnicode> { decode_text(&bytes) }
}

/// Why a file couldn't be read. Each variant holds the file name.
#[derive(Debug, thiserror::Error)]
pub enum FileError {
    #[error("{}", t!("files-too-large", name = .0))]
    TooLarge(String),
    #[error("{}", t!("files-unreadable", name = .0))]
    Unreadable(String),
    #[error("{0}: {1}")]
    NotText(String, NotUnicode),
}

pub async fn read_file_text(file: &File) -> Result<String, FileError> {
    if file.size() > MAX_INPUT_BYTES as f64 {
        return Err(FileError::TooLarge(file.name()));
    }
    let bytes = JsFuture::from(file.array_buffer()).await.map_err(|_| FileError::Unreadable(file.name()))?;
    let text = decode_file(js_sys::Uint8Array::new(&bytes).to_vec()).await;
    text.map_err(|_| FileError::Unreadable(file.name()))?.map_err(|error| FileError::NotText(file.name(), error))
}
