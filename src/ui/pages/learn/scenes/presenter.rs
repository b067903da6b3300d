//! Opens the presenter window and keeps it connected.
//!
//! It is a blank window that this page writes to. There is only one run, so the two can't drift apart, and the offline
//! page needs no second file.

use super::presenter_page;
use super::previews::ScenePreviews;
use crate::ui::browser::dom;
use crate::ui::browser::listeners::add_window_listener;
use crate::ui::browser::storage::{Area, storage_key};
use crate::ui::browser::timers::on_interval;
use crate::ui::pages::learn::lesson::player::LessonPlayer;
use conclave_render::Theme;
use conclave_text::t;
use js_sys::Reflect;
use leptos::prelude::*;
use wasm_bindgen::JsCast;
use web_sys::{Document, Window};

const WINDOW_NAME: &str = "conclave-presenter";
const WINDOW_FEATURES: &str = "popup,width=1000,height=680";
/// Set while this page reloads, so that it takes over its presenter window again.
const RECONNECT_KEY: &str = storage_key!("presenter");
/// No event reliably reports that another window was closed or reloaded.
const CHECK_INTERVAL_MS: u32 = 400;

type Popup = RwSignal<Option<Window>, LocalStorage>;

#[component]
pub fn PresenterButton(player: LessonPlayer, locked: bool) -> impl IntoView {
    let popup: Popup = RwSignal::new_local(None);
    let reconnect = move || {
        if Area::Session.get(RECONNECT_KEY).is_some() {
            Area::Session.remove(RECONNECT_KEY);
            reopen(popup, player);
        }
    };
    reconnect();
    add_window_listener("pageshow", reconnect);
    Effect::new(move |_| connect(popup, player, locked));
    on_cleanup(move || {
        if let Some(window) = popup.try_get_untracked().flatten() {
            let _ = window.close();
        }
    });
    let open = move |_| match open_window() {
        Some(window) => {
            // Space should replay the scene, not press this button again.
            dom::focus(dom::query("#learn-text"));
            let _ = window.focus();
            popup.set(Some(window));
        }
        None => player.session().show_notice(t!("presenter-blocked").into()),
    };
    view! { <button class="btn quiet presenter-button" on:click=open>{t!("presenter-title")}</button> }
}

/// Finds the presenter window, or else opens one. `None` if the browser refuses.
fn open_window() -> Option<Window> {
    let opened = window().open_with_url_and_target_and_features("", WINDOW_NAME, WINDOW_FEATURES).ok()??;
    if document_of(&opened).is_none() {
        let _ = opened.close();
        return None;
    }
    Some(opened)
}

/// Restores the window after a reload. Without a click, most browsers allow this only if it is still open.
fn reopen(popup: Popup, player: LessonPlayer) {
    let window = open_window();
    if window.is_none() {
        player.session().show_notice(t!("presenter-closed").into());
    }
    popup.set(window);
}

/// `None` if the window is closed, or the browser denies access to it.
fn document_of(window: &Window) -> Option<Document> {
    let document = Reflect::get(window, &"document".into()).ok()?;
    (window.closed() == Ok(false) && document.is_object()).then(|| document.unchecked_into())
}

/// Fills the window, if there is one, until the current owner ends.
fn connect(popup: Popup, player: LessonPlayer, locked: bool) {
    let Some(window) = popup.get() else { return };
    let Some(page) = document_of(&window) else { return };
    untrack(|| presenter_page::show(&page, player, ScenePreviews::new(Theme::Light), locked));
    let shown = page.clone();
    on_interval(CHECK_INTERVAL_MS, move || match document_of(&window) {
        None if window.closed() == Ok(true) => popup.set(None),
        None => {
            let _ = window.close();
            reopen(popup, player);
        }
        Some(current) if current != shown => popup.notify(),
        Some(_) => {}
    });
    add_window_listener("pagehide", move || {
        let Some(window) = popup.get_untracked().filter(|window| document_of(window).is_some()) else { return };
        Area::Session.set(RECONNECT_KEY, "1");
        presenter_page::show_disconnected(&page);
        // A file gets a new origin with each load, and would have no access to its old window.
        if location().protocol().is_ok_and(|protocol| protocol == "file:") {
            let _ = window.close();
        }
    });
}
