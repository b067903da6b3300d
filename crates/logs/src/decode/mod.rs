//! Stage 1, bytes to text: decompresses gzip, converts encodings and unwraps log collectors' JSON and CSV exports.

mod csv_exports;
mod encoding;
mod export_records;
mod exports;
mod json_exports;

pub(crate) use encoding::{decode_file, decode_line, lines};
pub(crate) use exports::unwrap_export;
