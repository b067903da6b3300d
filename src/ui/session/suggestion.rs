//! The suggested next step for the user. The hint explains it and has a button for it.

use super::Session;
use conclave_engine::sim::ProcessId;
use conclave_learn::suggestion::{self, Suggestion};
use leptos::prelude::*;
use std::cell::Cell;

thread_local! {
    static IS_GUIDING: Cell<bool> = const { Cell::new(false) };
}

/// The action that the app suggests the user try next. Updated whenever the panels refresh.
pub fn next_suggestion(session: Session) -> Suggestion {
    let words = session.words();
    let next = session.with_sim_tracked(|sim| suggestion::suggest_next(&words, sim));
    if session.has_future_actions() { Suggestion::Watch } else { next }
}

/// Sets whether the page suggests what the user should do next. Only then does a suggested pause wait for the leader's
/// next write.
pub fn set_guiding(is_guiding: bool) {
    IS_GUIDING.set(is_guiding);
}

/// Whether pausing `node` follows a suggestion, in which case the pause waits for the leader's next write.
pub fn is_timed_pause(session: Session, node: ProcessId) -> bool {
    IS_GUIDING.get() && session.leader() == Some(node) && untrack(|| next_suggestion(session)) == Suggestion::Pause
}
