//! Opens a Learn page at the passage that the URL's `find=` parameter quotes, as search results do.

use crate::ui::browser::history;
use conclave_formats::url::Url;
use leptos::prelude::*;
use wasm_bindgen::JsCast;
use web_sys::HtmlElement;

const PASSAGES: &str = "#learn-text :is(p,li,dt,dd,tr)";

/// Highlights, focuses and scrolls to the first passage that contains the quoted words. Call this once content has
/// rendered. If the text has changed since the link was made, the page stays at its top.
pub fn reveal() {
    let Some(words) = Url::parse(&history::hash()).passage() else { return };
    let Ok(passages) = document().query_selector_all(PASSAGES) else { return };
    let mut passages = (0..passages.length()).filter_map(|index| passages.item(index));
    let Some(passage) = passages.find(|passage| passage.text_content().is_some_and(|text| text.contains(&words)))
    else {
        return;
    };
    let passage: HtmlElement = passage.unchecked_into();
    let _ = passage.set_attribute("data-found", "");
    let _ = passage.set_attribute("tabindex", "-1");
    let _ = passage.focus();
    passage.scroll_into_view_with_bool(true);
}
