//! Loads the accounts of actions, which Play needs only once something has been done to its run.

use super::earlier_accounts::EarlierAccounts;
use crate::ui::browser::loading::chunk_macro::chunk;
use crate::ui::session::Session;
use conclave_engine::accounts::actions;
use leptos::prelude::*;

chunk! { answers:
    #![optional]
    /// Call this before a link's run opens, which otherwise has to be replayed.
    pub fn record_actions() -> () { actions::register() }
}

chunk! { answers:
    #![optional]
    /// Makes the story answer each action, and returns the view of the earlier accounts.
    pub fn load_answers(session: Session) -> ViewFn {
        actions::register();
        session.change(|run| run.answer_actions());
        ViewFn::from(move || view! { <EarlierAccounts session/> })
    }
}
