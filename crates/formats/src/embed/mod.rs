//! The interface between an embed and its host page: code snippets, messages, events and frame sizing.
//! See `docs/embedding.md`.

mod event_tracker;
mod frame_height;
mod host_style;
mod protocol;
mod route_check;
mod snippets;
mod status;

pub use event_tracker::EventTracker;
pub use frame_height::preferred_height;
pub use host_style::HostStyle;
pub use protocol::{
    Command, CommandMessage, Event, FIELDS, MAX_COMMANDS_PER_SECOND, MAX_SEEK_TIME, NAMESPACE, VERSION,
};
pub use route_check::missing_run_message;
pub use snippets::{EmbedConfig, SnippetFormat, escape_html};
pub use status::{Leader, RejectedWrite, RunStatus};
