//! Stage 2, text to lines: groups rotated files, strips prefixes, parses timestamps and restores the time order.

mod ordering;
mod prefixes;
mod rotation;
mod timestamp;

pub(crate) use ordering::{RawLine, clamp_coarse_time, ordered_lines};
pub use prefixes::strip_prefixes;
pub(crate) use prefixes::{LogLine, normalize_text};
pub(crate) use rotation::{FileGroup, group_rotations};
