//! Keeps the URL in sync with the comparison, so that it can be shared or reloaded. Updates on pause and after each
//! action, at most once per second.

use super::session_pair::SessionPair;
use crate::ui::browser::clipboard::write_clipboard;
use crate::ui::browser::history;
use crate::ui::browser::listeners::add_window_listener;
use crate::ui::browser::timers::Timer;
use conclave_engine::sim::Micros;
use conclave_formats::link::LONG_LINK_CHARS;
use conclave_text::messages::links;
use conclave_text::t;
use leptos::prelude::*;

/// Minimum time between URL updates.
const MIN_UPDATE_INTERVAL_MS: u32 = 1_000;

/// Makes Share copy the comparison's URL: whenever the share dialog's signal `overlay` turns true, resets it and copies
/// the URL instead. The dialog supports only a single run.
pub fn copy_url_on_share(overlay: RwSignal<bool>, pair: SessionPair) {
    Effect::new(move |_| {
        if !overlay.get() {
            return;
        }
        overlay.set(false);
        history::replace(&pair.url_fragment());
        let url = window().location().href().unwrap_or_default();
        pair.sides()[0].spawn(async move {
            let notice = match write_clipboard(&url).await {
                Ok(_) => links::comparison_link_copied(url.len(), LONG_LINK_CHARS),
                Err(_) => t!("url-copy-blocked").into(),
            };
            pair.sides()[0].show_notice(notice);
        });
    });
}

pub fn sync_url(pair: SessionPair) {
    history::claim_entry();
    let save = move || {
        if pair.sides().iter().any(|side| side.action_count() > 0) {
            history::defer_state(&pair.url_fragment());
        }
    };
    add_window_listener("pagehide", save);
    on_cleanup(save);
    let last_state = StoredValue::new(None::<([usize; 2], Option<Micros>)>);
    let timer = Timer::default();
    let [left, right] = pair.sides();
    Effect::new(move |_| {
        left.panel_tick().track();
        right.panel_tick().track();
        let _ = pair.comparison();
        let paused_at = (!left.playing().get()).then(|| left.now().get_untracked());
        let state = ([left.action_count(), right.action_count()], paused_at);
        let previous = last_state.get_value();
        if previous == Some(state) {
            return;
        }
        last_state.set_value(Some(state));
        // The URL already reflects the initial state.
        if previous.is_some() && !timer.is_pending() {
            let write = move || {
                if !history::is_navigation_pending() {
                    history::replace(&pair.url_fragment());
                }
            };
            timer.start(MIN_UPDATE_INTERVAL_MS, write);
        }
    });
}
