//! Stage 2, text to per-member lines: strips prefixes, parses timestamps, orders lines and separates members that share a file.

pub mod file_names;
pub mod member_names;
pub mod mixed_files;
pub mod ordering;
pub mod prefixes;
pub mod timestamp;
