//! The run that this tab last showed on Play, to which the header's Play link returns. `src/js/pages.js` reads it too.

use crate::ui::browser::storage::{Area, storage_key};
use conclave_state::open_run::OpenRun;

/// Holds an autosaved session, whose first line is the run's URL fragment.
const STORAGE_KEY: &str = storage_key!("last-run");

pub(super) fn save(state: &str) {
    // An older run would be the wrong one to return to.
    if !Area::Session.set(STORAGE_KEY, state) {
        Area::Session.remove(STORAGE_KEY);
    }
}

/// Makes `run` the one that Play restores, and returns the URL fragment at which it does.
pub fn hand_over(run: &OpenRun) -> String {
    let fragment = format!("#/play/{}?s={}", run.setup().algorithm().id(), run.link().encode());
    save(&run.serialize(&fragment));
    fragment
}

pub(super) fn load() -> Option<String> {
    Area::Session.get(STORAGE_KEY)
}

/// The URL fragment of the last run, or else of the default one.
pub fn url() -> String {
    let saved = load().and_then(|state| Some(state.lines().next()?.to_owned()));
    saved.filter(|fragment| fragment.starts_with("#/play")).unwrap_or_else(|| "#/play/raft".into())
}
