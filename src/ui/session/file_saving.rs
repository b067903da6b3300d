//! Saves a file, and reports the outcome through the session's notices.

use super::Session;
use crate::ui::browser::downloads::download;
use conclave_text::t;

/// Downloads `text` as a file and tells the user whether that succeeded.
pub fn save_file(session: Session, name: &str, text: &str, mime_type: &str) {
    match download(name, text, mime_type) {
        Ok(()) => session.announcer().announce(&t!("files-saved", name)),
        Err(_) => session.show_notice(t!("files-save-blocked").into()),
    }
}
