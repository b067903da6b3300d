//! The suggested next step for the user. The hint explains it and has a button for it.

use super::Session;
use conclave_engine::sim::{Fault, Target};
use conclave_learn::suggestion::{self, Suggestion};
use leptos::prelude::*;

/// The action that the app suggests the user try next. Updated whenever the panels refresh.
pub fn next_suggestion(session: Session) -> Suggestion {
    let next = session.with_sim_tracked(suggestion::suggest_next);
    if session.has_future_actions() { Suggestion::Watch } else { next }
}

/// Sets whether the page suggests what the user should do next. Only then does a suggested pause wait for the leader's
/// next write.
pub fn set_guiding(session: Session, is_guiding: bool) {
    session.state().is_guiding.set(is_guiding);
}

impl Session {
    /// Applies the action of a clicked button. If it is the leader pause that the app is suggesting, first advances the
    /// run until the leader is about to write to the store.
    pub fn apply_button_action(self, fault: Fault) {
        if let Fault::Pause(Target::Process(node)) = fault
            && self.state().is_guiding.get()
            && !self.stepping().get_untracked()
            && self.leader() == Some(node)
            && untrack(|| next_suggestion(self)) == Suggestion::Pause
        {
            self.change(|run| run.pause_before_write(node));
        } else {
            self.apply_action(fault);
        }
    }
}
