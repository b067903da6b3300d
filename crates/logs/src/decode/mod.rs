//! Stage 1, bytes to text: unpacks archives, converts encodings and unwraps log collectors' JSON and CSV exports.
//!
//! No file is held in memory as a whole. Plain text is read in place, and everything else is converted into a `Spool`.

mod archives;
mod blob;
mod csv_exports;
mod export_records;
mod exports;
mod input;
mod joined_records;
mod json_exports;
mod line_reader;
mod spool;
mod text_file;

pub use blob::ReadSeek;
pub use input::LogInput;
pub(crate) use line_reader::LineReader;
pub use spool::Scratch;
pub(crate) use text_file::TextFile;
