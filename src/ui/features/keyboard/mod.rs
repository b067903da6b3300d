//! Keyboard shortcuts, the dialog that lists them, and focus recovery.

mod focus_recovery;
pub mod shortcuts;
pub mod shortcuts_dialog;
