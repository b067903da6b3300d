//! The suggested next step for the user. The hint explains it and has a button for it.

use super::Session;
use conclave_engine::sim::ProcessId;
use conclave_learn::suggestion::{self, StoreSuggester, Suggestion};
use leptos::prelude::*;
use std::cell::Cell;

/// Two functions: one suggests the user's next action involving the store, and the other supplies its hint text.
/// Registered when the store's lazily loaded code arrives.
type StoreGuide = (StoreSuggester, fn(Session, Suggestion) -> &'static str);

thread_local! {
    static STORE_GUIDE: Cell<StoreGuide> = const { Cell::new((|_, _| Some(Suggestion::Watch), |_, _| "")) };
    static IS_GUIDING: Cell<bool> = const { Cell::new(false) };
}

pub fn register_store_guide(session: Session, guide: StoreGuide) {
    STORE_GUIDE.set(guide);
    session.panel_tick().update(|_| ());
}

/// The action that the app suggests the user try next. Updated whenever the panels refresh.
pub fn next_suggestion(session: Session) -> Suggestion {
    let words = session.words();
    let next = session.with_sim_tracked(|sim| suggestion::suggest_next(&words, sim, STORE_GUIDE.get().0));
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

pub fn store_hint(session: Session, suggestion: Suggestion) -> &'static str {
    STORE_GUIDE.get().1(session, suggestion)
}
