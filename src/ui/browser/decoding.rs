//! Decodes an imported file. The decoder's tables are large, so it has a chunk of its own.

use super::loading::chunk_macro::chunk;
use conclave_formats::syntax::{NotUnicode, decode_text};

chunk! { decoding:
    pub fn decode_file(bytes: Vec<u8>) -> Result<String, NotUnicode> { decode_text(&bytes) }
}
