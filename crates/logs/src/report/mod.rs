//! Stage 5, findings to output: the text report, the JSON summary and the JSON Lines trace.

pub mod event_causes;
pub mod leaderless_gaps;
pub mod membership_changes;
pub mod reporter;
pub mod summary;
pub mod text;
pub mod time_format;
pub mod trace;
pub mod trace_events;
