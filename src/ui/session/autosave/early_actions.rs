//! Saves the user's first actions compactly, in case the page unloads before the autosave chunk has loaded.

use crate::ui::browser::history;
use crate::ui::browser::listeners::add_window_listener;
use crate::ui::browser::media::prefers_reduced_motion;
use crate::ui::browser::storage::{Area, storage_key};
use crate::ui::session::Session;
use conclave_state::open_run::OpenRun;
use leptos::prelude::on_cleanup;

/// The session storage key for actions taken before autosave starts.
const STORAGE_KEY: &str = storage_key!("first");

/// Installs listeners that save the user's actions if the page is hidden or left before autosave has started. Applies only
/// to the default run (opened without URL parameters). Returns whether an earlier page load saved any actions.
pub fn save_on_unload(session: Session) -> bool {
    let save = move || {
        if !history::has_active_fragment()
            && let Some(text) = session.with_run(OpenRun::serialize_early_actions)
        {
            Area::Session.set(STORAGE_KEY, &text);
        }
    };
    // Mobile browsers may discard a hidden page without firing `pagehide`.
    add_window_listener("pagehide", save);
    add_window_listener("visibilitychange", save);
    on_cleanup(save);
    Area::Session.get(STORAGE_KEY).is_some()
}

/// Replays the saved actions if the user has reloaded the page or returned to it. A new visit discards them.
pub fn restore(session: Session) {
    let Some(encoded) = Area::Session.get(STORAGE_KEY) else { return };
    Area::Session.remove(STORAGE_KEY);
    if history::is_reload_or_return() || !history::is_first_page() {
        session.change(|run| run.restore_early_actions(&encoded, !prefers_reduced_motion()));
    }
}
