//! The header's search field and its `/` shortcut. Nothing is downloaded until the user types in it.

use crate::ui::browser::loading::chunk_macro::chunk;
use crate::ui::browser::media::has_phone_layout;
use crate::ui::browser::preferences::Preferences;
use crate::ui::browser::scope::spawn;
use crate::ui::browser::{dom, listeners};
use crate::ui::features::site_search;
use crate::ui::widgets::icon::{Glyph, Icon};
use conclave_text::t;
use leptos::ev::SubmitEvent;
use leptos::prelude::*;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlInputElement, KeyboardEvent};

const FIELD: &str = ".header-search input";
/// Elements in which `/` is text.
const TEXT_FIELDS: &str = "textarea,select,[contenteditable],input:not([type=checkbox],[type=radio],[type=range])";

chunk! { site_search:
    /// Pressing Enter opens the search page, which reports an index that failed to load.
    fn show_suggestions() -> () {
        spawn(async {
            if let Some(field) = dom::query(FIELD) {
                site_search::suggest(field).await;
            }
        });
    }
}

/// What the `/` key focuses.
#[derive(Clone, Copy, Default)]
pub enum SearchShortcut {
    #[default]
    HeaderField,
    /// The page's own search field, which has this selector.
    PageField(&'static str),
    Off,
}

#[component]
pub fn SearchField(shortcut: SearchShortcut) -> impl IntoView {
    let is_enabled = Preferences::from_context().single_key_shortcuts;
    // Capturing, because Learn pages without a simulation stop single keys from reaching other listeners.
    listeners::add_capturing_listener(&document(), "keydown", move |event: KeyboardEvent| {
        let field = match shortcut {
            SearchShortcut::HeaderField => FIELD,
            SearchShortcut::PageField(selector) => selector,
            SearchShortcut::Off => return,
        };
        // The code editor is in a shadow root, where `target` is only its host.
        let target = event.composed_path().get(0).dyn_into::<Element>();
        let is_typing = target.is_ok_and(|target| target.matches(TEXT_FIELDS).unwrap_or(false));
        let is_shortcut = event.key() == "/" && !event.ctrl_key() && !event.meta_key() && is_enabled.get_untracked();
        if is_shortcut && !is_typing && dom::query("dialog[open]").is_none() {
            event.prevent_default();
            if field == FIELD && has_phone_layout() {
                let _ = window().location().set_hash("/search");
            } else {
                dom::focus(dom::query(field));
            }
        }
    });
    let submit = |event: SubmitEvent| {
        event.prevent_default();
        if let Some(field) = dom::query(FIELD) {
            let query = js_sys::encode_uri_component(&field.unchecked_into::<HtmlInputElement>().value());
            let _ = window().location().set_hash(&format!("/search?q={}", String::from(query)));
        }
    };
    let has_typed = StoredValue::new(false);
    let on_input = move |_| {
        if !has_typed.get_value() {
            has_typed.set_value(true);
            spawn(async { drop(show_suggestions().await) });
        }
    };
    view! {
        <form class="header-search" role="search" on:submit=submit>
            <Icon glyph=Glyph::Search/>
            <input type="search" placeholder=t!("nav-search") aria-label=t!("nav-search") aria-keyshortcuts="/" on:input=on_input/>
        </form>
    }
}
