//! Stage 1, bytes to text: decompresses gzip, converts encodings and unwraps the JSON and CSV exports of log
//! collectors.

pub mod csv_exports;
pub mod encoding;
pub mod export_records;
pub mod exports;
pub mod json_exports;
