//! Reloads the web app for a new URL. If the server is unreachable, keeps the current page and shows a notice.

use super::browser_url;
use conclave_text::t;
use gloo_timers::callback::Timeout;
use js_sys::{Array, Date, Promise};
use leptos::prelude::*;
use std::cell::Cell;
use wasm_bindgen::prelude::*;
use wasm_bindgen_futures::{JsFuture, spawn_local};
use web_sys::Response;

const SERVER_TIMEOUT_MS: i32 = 8_000;

const NOTICE_DURATION_MS: u32 = 8_000;

thread_local! {
    /// True while a reload is waiting for the server check, so that several listeners don't start duplicate checks.
    static IS_PENDING: Cell<bool> = const { Cell::new(false) };
}

pub fn reload_if_online() {
    if IS_PENDING.replace(true) {
        return;
    }
    spawn_local(async {
        let is_reachable = is_server_reachable().await;
        IS_PENDING.set(false);
        if is_reachable {
            let _ = window().location().reload();
        } else {
            browser_url::revert();
            show_offline_notice();
        }
    });
}

/// Whether the server responds in time. Checked before reloading, because a failed reload replaces the app with the
/// browser's error page.
async fn is_server_reachable() -> bool {
    let location = window().location();
    // A page opened from disk needs no server.
    if !location.protocol().is_ok_and(|protocol| protocol.starts_with("http")) {
        return true;
    }
    // The timestamp bypasses caches.
    let url = format!("{}?{}", location.pathname().unwrap_or_default(), Date::now());
    let timeout = Promise::new(&mut |resolve, _| {
        let _ = window().set_timeout_with_callback_and_timeout_and_arguments_0(&resolve, SERVER_TIMEOUT_MS);
    });
    let first = Promise::race(&Array::of2(&window().fetch_with_str(&url), &timeout));
    let response = JsFuture::from(first).await.ok().and_then(|response| response.dyn_into::<Response>().ok());
    response.is_some_and(|response| response.ok())
}

fn show_offline_notice() {
    let Some(body) = document().body() else { return };
    let notice = mount_to(body, || {
        view! { <p class="notice" role="alert" style="position:fixed">{t!("notice-server-unreachable")}</p> }
    });
    Timeout::new(NOTICE_DURATION_MS, move || drop(notice)).forget();
}
