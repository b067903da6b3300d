//! Importing and exporting runs, editing them as text, and switching between the session's runs.

mod code_area;
mod dialog;
mod drafts;
mod drag_and_drop;
mod editor;
mod export;
pub mod import;
mod importer;
mod run_list;

pub use crate::ui::widgets::alert_bar::AlertBar;
pub use dialog::FilesDialog;
pub use drag_and_drop::DropOverlay;
pub use editor::EditorDialog;
pub use importer::{ImportTarget, Importer};
