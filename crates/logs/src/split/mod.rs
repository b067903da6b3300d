//! Stage 2, text to lines: groups rotated files, strips prefixes, parses timestamps and restores the time order.

pub mod ordering;
pub mod prefixes;
pub mod rotation;
pub mod timestamp;
