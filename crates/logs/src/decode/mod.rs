//! Stage 1, bytes to text: decompresses gzip, converts encodings and unwraps log collectors' JSON and CSV exports.

pub mod csv_exports;
pub mod encoding;
pub mod export_records;
pub mod exports;
pub mod json_exports;
