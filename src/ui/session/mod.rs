//! The open run: private state, read-only signals and commands. It has no views.

mod add_node;
pub mod announcer;
pub mod autosave;
pub mod file_saving;
pub mod frame_clock;
pub mod frame_loop;
pub mod open_run;
pub mod panic_report;
pub mod setup_changes;
pub mod suggestion;
pub mod undo;
pub mod url_options;

pub use open_run::Session;
