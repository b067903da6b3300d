//! Importing and exporting runs, editing them as text, and switching between the session's runs.

pub mod complaints;
pub mod dialog;
pub mod dropping;
pub mod logs;
pub mod reading;
pub mod runs;
pub mod saving;
mod sheet;
pub mod text;
mod turns;

pub use complaints::alert_bar;
pub use dialog::FilesDialog;
pub use dropping::drop_overlay;
pub use text::EditorDialog;
