//! Suggestions and hints about the store, registered when the store chunk loads.

use crate::ui::faults::suggestion::register_store_guide;
use crate::ui::session::Session;
use conclave_learn::suggestion::{PAUSE_ONLY_HINT, Suggestion, suggest_for_store};
use conclave_text::{Words, t};

pub fn register_store_hints(session: Session) {
    let hint_text = |words: &Words, suggestion| match suggestion {
        Suggestion::Pause => words.find(PAUSE_ONLY_HINT).unwrap_or(t!("controls-try-pause")),
        Suggestion::Resume => t!("store-hint-resume"),
        Suggestion::ResumeAndRetry => t!("controls-try-resume-and-retry"),
        Suggestion::EnableFencing => t!("store-hint-replay"),
        // The remaining suggestions need no hint.
        _ => "",
    };
    register_store_guide(session, (suggest_for_store, hint_text));
}
