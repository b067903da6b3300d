//! Reads and writes the browser's URL and history entries. The app keeps its whole route in the URL fragment.

use super::languages;
use super::storage::Area;
use super::storage::tab_work::DEFERRED_KEY_PREFIX;
pub use super::storage::tab_work::store_with_eviction;
use conclave_formats::Setup;
use conclave_formats::url::{AppRoute, Page, PageKind, RouteError, RunSpec, Url};
use leptos::prelude::*;
use std::cell::{Cell, RefCell};

/// Parses the current URL, including query parameters before the fragment (`?alg=raft&n=3`).
pub fn current_route() -> AppRoute {
    let search = window().location().search().unwrap_or_default();
    let mut route = AppRoute::parse(&format!("{search}{}", hash()));
    if route.pending_code().is_some()
        && let (Page::Play(run) | Page::Embed(run), Some(setup)) = (&mut route.page, STAND_IN.with_borrow(Clone::clone))
    {
        *run = RunSpec::New(setup);
        route.errors.retain(|error| error.pending_code().is_none());
    }
    if let Some(code) = route.view.language.take_if(|code| !languages::is_available(code)) {
        route.errors.push(RouteError::invalid_parameter("lang", &code, "en"));
    }
    route
}

/// Whether the URL names no specific run, so that the default Raft run is shown, as on most visits.
pub fn is_default_route() -> bool {
    let search = window().location().search().unwrap_or_default();
    search.is_empty() && matches!(hash().as_str(), "" | "#" | "#/" | "#/play" | "#/play/" | "#/play/raft")
}

/// Why the current URL is being opened.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Occasion {
    Startup,
    Navigation,
}

/// Sets the run that `current_route` returns if the URL's own code is missing or has a mistake.
pub fn set_stand_in(setup: Option<Setup>) {
    STAND_IN.set(setup);
}

thread_local! {
    static CURRENT_PAGE: Cell<PageKind> = const { Cell::new(PageKind::Play) };
    static IS_FIRST_PAGE: Cell<bool> = const { Cell::new(true) };
    static STAND_IN: RefCell<Option<Setup>> = const { RefCell::new(None) };
    /// The fragment that the current run was opened from or last saved to.
    static ACTIVE_FRAGMENT: RefCell<Option<String>> = const { RefCell::new(None) };
}

/// The URL fragment, including the `#`.
pub fn hash() -> String {
    window().location().hash().unwrap_or_default()
}

/// Records that the current URL is the one being shown, which allows autosave to overwrite it.
pub fn mark_active() {
    ACTIVE_FRAGMENT.set(Some(hash()));
}

/// Forgets the run of the page that the user is leaving.
pub fn leave_page() {
    IS_FIRST_PAGE.set(false);
    ACTIVE_FRAGMENT.set(None);
    set_stand_in(None);
}

/// Whether the current run was opened from a URL or has been saved to one.
pub fn has_active_fragment() -> bool {
    ACTIVE_FRAGMENT.with_borrow(Option::is_some)
}

/// Whether the URL has changed to a run that is still loading.
pub fn is_navigation_pending() -> bool {
    ACTIVE_FRAGMENT
        .with_borrow(|active| active.as_ref().map_or_else(|| !is_default_route(), |active| *active != hash()))
}

/// Restores the URL of the current run after a navigation has failed.
pub fn revert() {
    let active = ACTIVE_FRAGMENT.with_borrow(|active| active.clone().unwrap_or_default());
    // If the user went back to a saved run, don't overwrite that history entry.
    let has_saved_state = window().history().is_ok_and(|history| history.state().is_ok_and(|state| state.is_string()));
    if has_saved_state { push(&active) } else { replace(&active) }
}

/// Replaces everything after the URL's path with `fragment`, without adding a history entry.
pub fn replace(fragment: &str) {
    replace_with_state(fragment, "");
}

/// Replaces the URL fragment and stores `state` in the current history entry.
pub fn replace_with_state(fragment: &str, state: &str) {
    let path = window().location().pathname().unwrap_or_default() + fragment;
    if let Ok(history) = window().history() {
        // The browser may reject state that is too large.
        if history.replace_state_with_url(&state.into(), "", Some(&path)).is_err() {
            let _ = history.replace_state_with_url(&wasm_bindgen::JsValue::NULL, "", Some(&path));
        }
    }
    mark_active();
}

pub fn push(fragment: &str) {
    let path = window().location().pathname().unwrap_or_default() + fragment;
    if let Ok(history) = window().history() {
        let _ = history.push_state_with_url(&wasm_bindgen::JsValue::NULL, "", Some(&path));
    }
    mark_active();
}

/// Gives the current browser history entry an empty state if it has none. This marks the entry as the app's own, in
/// case the user leaves it before autosave writes to it.
pub fn claim_entry() {
    if let Ok(history) = window().history()
        && history.state().is_ok_and(|state| state.is_null())
    {
        let _ = history.replace_state_with_url(&"".into(), "", None);
    }
}

/// Saves the state of a history entry that can no longer be written because the user is leaving it. The first line of
/// `state` is the entry's new fragment. `apply_deferred_state` applies it if the user returns.
pub fn defer_state(state: &str) {
    if let Some(active) = ACTIVE_FRAGMENT.with_borrow(Clone::clone) {
        store_with_eviction(&format!("{DEFERRED_KEY_PREFIX}{active}"), state);
    }
}

/// Updates the current history entry with the state that `defer_state` saved for it. Does not open its run.
pub fn apply_deferred_state() {
    let Ok(history) = window().history() else { return };
    // A fresh entry with the same URL must start from scratch.
    if !history.state().is_ok_and(|state| state.is_string()) {
        return;
    }
    let key = format!("{DEFERRED_KEY_PREFIX}{}", hash());
    if let Some(state) = Area::Session.get(&key) {
        Area::Session.remove(&key);
        let path = window().location().pathname().unwrap_or_default() + state.lines().next().unwrap_or_default();
        let _ = history.replace_state_with_url(&state.as_str().into(), "", Some(&path));
    }
}

/// The autosaved session text stored in the browser's current history entry, if any.
pub fn history_state() -> Option<String> {
    window().history().ok()?.state().ok()?.as_string().filter(|state| !state.is_empty())
}

/// Whether the document was loaded by a reload, Back or Forward, rather than from a link or a typed URL.
pub fn is_reload_or_return() -> bool {
    let Some(performance) = window().performance() else { return false };
    let entry = performance.get_entries_by_type("navigation").get(0);
    let kind = js_sys::Reflect::get(&entry, &"type".into()).ok().and_then(|kind| kind.as_string());
    matches!(kind.as_deref(), Some("reload" | "back_forward"))
}

/// Whether the user is still on the page that the document opened with.
pub fn is_first_page() -> bool {
    IS_FIRST_PAGE.get()
}

pub fn set_current_page(page: PageKind) {
    CURRENT_PAGE.set(page);
}

/// The page that is shown, which differs from the URL's while the next page loads.
pub fn current_page() -> PageKind {
    CURRENT_PAGE.get()
}

/// The page that the URL names.
pub fn requested_page() -> PageKind {
    PageKind::from_url(&Url::parse(&hash()))
}

/// The URL of the app's directory, or of the file itself if the app was opened from disk.
pub fn app_base_url() -> String {
    let location = window().location();
    let origin = location.origin().unwrap_or_default();
    let path = location.pathname().unwrap_or_default();
    if origin == "null" || origin == "file://" {
        return format!("file://{path}");
    }
    let folder = path.rfind('/').map_or("/", |end| &path[..=end]);
    format!("{origin}{folder}")
}
