//! Autosave: keeps the current run in the URL, so that it survives a reload, a copied link or a crash.
//!
//! The URL is updated on pause and after each action, at most once a second. Session storage holds the rest: other
//! branches, the position of a playing run, and actions that have not reached the URL yet.

pub mod early_actions;
pub mod last_run;

use super::Session;
use crate::ui::browser::dom::set_root_attribute;
use crate::ui::browser::history;
use crate::ui::browser::listeners::add_window_listener;
use crate::ui::browser::media::prefers_reduced_motion;
use crate::ui::browser::reactive::render_effect;
use crate::ui::browser::scope::Scope;
use crate::ui::browser::storage::{Area, storage_key};
use crate::ui::browser::timers::Timer;
use conclave_engine::playback::Recording;
use conclave_engine::sim::Micros;
use conclave_formats::link::{LONG_LINK_CHARS, ShareLink};
use conclave_formats::url::playback_parameters::format_url_time;
use conclave_formats::url::{PageKind, fits_short_url, short_url};
use conclave_state::selection::Selection;
use conclave_text::messages::import_export;
use leptos::prelude::*;

const URL_UPDATE_INTERVAL_MS: u32 = 1_000;

/// The largest encoded run that is put in the URL. Larger runs are saved only in session storage, because some browsers
/// truncate long URLs.
const MAX_URL_PAYLOAD_BYTES: usize = 16_000;

const STORAGE_KEY: &str = storage_key!("kept");

/// The parts of the session state that autosave watches. A change to any of them triggers a save.
#[derive(Clone, Copy, PartialEq, Eq)]
struct SaveKey {
    generation: u32,
    /// Counts changes to the setup. Editing a caption changes it without replacing the run.
    setup_version: u32,
    run_number: u32,
    action_count: usize,
    paused_at: Option<Micros>,
    selected: Option<Selection>,
}

/// Calls `change`. If it replaces the run, adds a history entry so that Back returns to the previous run.
pub fn with_history_entry<R>(session: Session, change: impl FnOnce() -> R) -> R {
    // Only the Play page keeps its run in the URL.
    if history::current_page() != PageKind::Play {
        return change();
    }
    write_url(session, &url_fragment(session));
    let generation = session.generation().get_untracked();
    let result = change();
    if session.generation().get_untracked() != generation {
        let short_form = session.setup().with_untracked(|setup| fits_short_url(setup).then(|| short_url(setup)));
        let fragment = short_form.filter(|_| session.action_count() == 0).unwrap_or_else(|| url_fragment(session));
        let next = with_kept_query(session, &fragment);
        // Restarting the same run doesn't need a new entry.
        if window().location().hash().is_ok_and(|current| current != next) {
            history::push(&next);
        }
    }
    result
}

fn write_url(session: Session, fragment: &str) {
    if history::is_navigation_pending() {
        return;
    }
    let fragment = with_kept_query(session, fragment);
    let state = session.with_run(|run| run.serialize(&fragment));
    history::replace_with_state(&fragment, &state);
}

fn with_kept_query(session: Session, fragment: &str) -> String {
    fragment.to_owned() + &session.state().kept_query.borrow()
}

/// Sets the appearance parameters, such as `&theme=dark`, that every saved URL keeps.
pub fn set_appearance_query(session: Session, query: String) {
    session.state().kept_query.replace(query);
}

/// Sets the task of the coding course that every saved URL keeps, and updates the URL.
pub fn set_task(session: Session, task: Option<&str>) {
    const PARAMETER: &str = "&task=";
    let mut query = session.state().kept_query.take();
    query.truncate(query.find(PARAMETER).unwrap_or(query.len()));
    query.extend(task.into_iter().flat_map(|task| [PARAMETER, task]));
    session.state().kept_query.replace(query);
    save_now(session);
}

/// Writes the run to the URL without the usual delay.
pub fn save_now(session: Session) {
    write_url(session, &url_fragment(session));
}

/// Starts autosave at the first interaction with the default run. Until then, the URL stays unchanged.
pub fn start_on_interaction(session: Session) {
    let scope = Scope::current();
    let is_started = StoredValue::new(false);
    render_effect(move || {
        let is_changed = session.generation().get() > 0 || !session.playing().get();
        let has_interacted =
            is_changed || session.undoable_action().with(Option::is_some) || session.selected().with(Option::is_some);
        if has_interacted && !is_started.get_value() {
            is_started.set_value(true);
            // Write the URL now, because the default URL never restores from session storage.
            write_url(session, &url_fragment(session));
            scope.run(|| start(session));
        }
    });
}

/// Starts saving the session whenever it changes.
pub fn start(session: Session) {
    let last_key = StoredValue::new(None::<SaveKey>);
    let timer = Timer::default();
    let setup_version = Memo::new(move |previous: Option<&u32>| {
        session.setup().track();
        previous.map_or(0, |version| version + 1)
    });
    // Warn once when the URL becomes too long for some chat tools.
    let warned_long = StoredValue::new(false);
    if !history::is_navigation_pending() {
        history::claim_entry();
    }
    render_effect(move || {
        session.panel_tick().track();
        // The URL waits for the end of a distant jump, when it may be short again.
        if session.work_progress().read().is_some() {
            return last_key.set_value(None);
        }
        let is_paused = !session.playing().get();
        let key = SaveKey {
            generation: session.generation().get(),
            setup_version: setup_version.get(),
            run_number: session.run_number(),
            action_count: session.action_count(),
            paused_at: is_paused.then(|| session.now().get_untracked()),
            selected: session.selected().get(),
        };
        let previous = last_key.get_value();
        if previous == Some(key) {
            return;
        }
        last_key.set_value(Some(key));
        let run_of = |key: SaveKey| (key.generation, key.setup_version, key.run_number, key.action_count);
        if previous.map(run_of) != Some(run_of(key)) {
            update_crash_links(session);
            // The tab may close before the next URL update.
            if previous.is_some() {
                save_to_storage(session);
            }
        }
        // The first write normally changes nothing, but it removes any invalid parameters.
        if !timer.is_pending() {
            let write = move || {
                if history::is_navigation_pending() {
                    // Try again later, in case the pending navigation fails.
                    return last_key.set_value(None);
                }
                let fragment = url_fragment(session);
                write_url(session, &fragment);
                // A run that is too long for the address bar is left out of the fragment.
                let length = fragment.len().max(session.link().encode().len());
                let is_long = length > LONG_LINK_CHARS;
                if is_long && !warned_long.get_value() {
                    session.show_notice(import_export::link_length(length, LONG_LINK_CHARS));
                }
                warned_long.set_value(is_long);
            };
            timer.start(URL_UPDATE_INTERVAL_MS, write);
        }
    });
    // A reload opens the URL as it is now. If the URL changed meanwhile, the saved session would no longer match it.
    add_window_listener("beforeunload", move || {
        timer.cancel();
        last_key.set_value(None);
    });
    on_cleanup(move || save_to_storage(session));
    let is_leaving = StoredValue::new(false);
    add_window_listener("pagehide", move || {
        is_leaving.set_value(true);
        save_to_storage(session);
    });
    // Mobile browsers may discard a hidden page without firing `pagehide`.
    add_window_listener("visibilitychange", move || {
        if !document().hidden() {
            is_leaving.set_value(false);
        } else if !is_leaving.get_value() {
            write_url(session, &url_fragment(session));
            save_to_storage(session);
        }
    });
}

/// The URL fragment for the current run: `#/play/raft?n=5&seed=17&timing=wide&t=858` if parameters can describe it,
/// otherwise `#/play/raft?s=1...` with the encoded run.
pub fn url_fragment(session: Session) -> String {
    let is_paused = !session.playing().get_untracked();
    let short_form = session.setup().with_untracked(|setup| fits_short_url(setup).then(|| short_url(setup)));
    let is_unmodified = session.action_count() == 0
        && !session.is_working()
        && session.is_live()
        && session.selected().get_untracked().is_none()
        && session.with_sim(|sim| sim.next_event_at().is_none_or(|next| next > sim.now()));
    match short_form {
        Some(short_form) if is_unmodified && is_paused => {
            format!("{short_form}&t={}", format_url_time(session.now().get_untracked()))
        }
        Some(short_form) if is_unmodified => short_form,
        short_form => {
            let payload = session.link().encode();
            if payload.len() > MAX_URL_PAYLOAD_BYTES {
                return short_form.unwrap_or_else(|| "#/play".into());
            }
            encoded_fragment(session, &payload)
        }
    }
}

fn encoded_fragment(session: Session, payload: &str) -> String {
    format!("#/play/{}?s={payload}", session.setup().with_untracked(|setup| setup.algorithm().id()))
}

/// Stores links to the run, with and without its actions, in DOM attributes for the crash screen. This is not
/// throttled, because the next step may panic.
fn update_crash_links(session: Session) {
    set_root_attribute("data-address", &encoded_fragment(session, &session.link().encode()));
    let scenario = session.setup().with_untracked(|setup| setup.scenario.clone());
    let without_actions = ShareLink::from_recording(Recording::new(scenario), 0);
    set_root_attribute("data-start", &encoded_fragment(session, &without_actions.encode()));
}

/// Saves the session to session storage, including changes that have not reached the URL.
pub fn save_to_storage(session: Session) {
    // After a crash, the user chooses where to resume.
    if document().document_element().is_some_and(|root| root.has_attribute("data-failure")) {
        return;
    }
    let fragment = with_kept_query(session, &url_fragment(session));
    let state = session.with_run(|run| run.serialize(&fragment));
    // The code editor has its own link in the header.
    if history::current_page() == PageKind::Play && !untrack(|| session.has_code()) {
        last_run::save(&state);
    }
    if history::is_navigation_pending() {
        // Saving under the new URL would restore the wrong run.
        Area::Session.remove(STORAGE_KEY);
        return history::defer_state(&state);
    }
    let (_, runs) = state.split_once('\n').unwrap_or_default();
    history::store_with_eviction(STORAGE_KEY, &format!("{}\n{runs}", history::hash()));
}

/// Restores the saved session if the page was reloaded, or opened again, at the same URL. Returns whether it did.
pub fn restore_after_reload(session: Session) -> bool {
    let state = Area::Session.get(STORAGE_KEY);
    if !history::is_reload_or_return() && history::is_first_page() {
        // The user may be returning from a static page.
        return last_run::load().is_some_and(|state| restore(session, &state));
    }
    state.is_some_and(|state| restore(session, &state)) || restore_from_history(session)
}

/// Restores the session saved in the current history entry, after Back or Forward, or else the one that the header's
/// Play link leads to. Returns whether it did.
pub fn restore_from_history(session: Session) -> bool {
    [history::history_state(), last_run::load()].into_iter().flatten().any(|state| restore(session, &state))
}

/// Restores the session from the serialized `state` if it was saved at the current URL. Returns whether it did.
fn restore(session: Session, state: &str) -> bool {
    session.change(|run| run.restore(state, &history::hash(), !prefers_reduced_motion()))
}
