//! Stage 2, text to lines: groups rotated files, takes each line's layout apart and restores the time order.

mod captions;
mod clipped_lines;
mod concatenation;
mod date_words;
mod dateless;
mod file_clock;
mod header;
mod json;
mod line;
mod logfmt;
mod months;
mod normalize;
mod omissions;
mod ordering;
mod paragraphs;
mod paste;
mod prefixes;
mod rfc5424;
mod rotation;
mod timestamp;
mod unknown_header;
mod unknown_prefix;
mod wrapped_lines;

pub(crate) use concatenation::{
    MAX_SEAMLESS_STEP, MIN_RESTART_TIME, attributable_lines, find_log_starts, split_at_new_processes,
};
pub use file_clock::{KnownDate, TimeBasis};
pub use line::{Level, LogLine};
pub(crate) use normalize::normalize_text;
pub(crate) use omissions::is_omission;
pub(crate) use ordering::{OrderClue, RoleClue, clamp_coarse_time, is_shuffled, time_order};
pub(crate) use paragraphs::{find_paragraph_logs, is_separator};
pub(crate) use paste::MAX_PASTE_LINES;
pub use prefixes::strip_prefixes;
pub(crate) use rotation::{FileGroup, LinePlace, group_rotations, time_basis};
pub(crate) use unknown_header::guess_messages;
pub(crate) use wrapped_lines::rejoin_wrapped_lines;
