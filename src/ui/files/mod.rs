//! Importing and exporting runs, editing them as text, and switching between the session's runs.

pub mod alert_bar;
pub mod code_area;
pub mod dialog;
pub mod drag_and_drop;
pub mod editor;
pub mod editor_undo;
pub mod export;
pub mod import;
pub mod log_detection;
pub mod run_list;

pub use alert_bar::AlertBar;
pub use dialog::FilesDialog;
pub use drag_and_drop::DropOverlay;
pub use editor::EditorDialog;
