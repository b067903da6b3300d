//! Media queries and the root font size.

use super::history;
use super::listeners::add_listener;
use conclave_formats::url::PageKind;
use leptos::prelude::*;
use web_sys::Event;

/// The windows that get the phone layout. `style/phone.css` and `style/header.css` have the same query.
const PHONE_LAYOUT: &str = "(max-width: 47.9em), (max-height: 30em)";

/// The size of one rem in CSS pixels.
pub fn root_font_size() -> f64 {
    let style = document().document_element().and_then(|root| window().get_computed_style(&root).ok().flatten());
    let size = style.and_then(|style| style.get_property_value("font-size").ok());
    size.and_then(|size| size.strip_suffix("px")?.parse().ok()).unwrap_or(16.0)
}

pub fn prefers_reduced_motion() -> bool {
    matches_media("(prefers-reduced-motion: reduce)")
}

pub fn has_touch_screen() -> bool {
    matches_media("(pointer: coarse)")
}

/// An embed keeps its own layout at every size.
pub fn has_phone_layout() -> bool {
    history::current_page() != PageKind::Embed && matches_media(PHONE_LAYOUT)
}

pub fn is_play_on_phone() -> bool {
    history::current_page() == PageKind::Play && has_phone_layout()
}

/// Follows `has_phone_layout` as the window changes.
pub fn watch_phone_layout() -> Memo<bool> {
    let changed = Trigger::new();
    if let Ok(Some(query)) = window().match_media(PHONE_LAYOUT) {
        add_listener(&query, "change", move |_: Event| changed.notify());
    }
    Memo::new(move |_| {
        changed.track();
        has_phone_layout()
    })
}

pub fn prefers_dark() -> bool {
    matches_media("(prefers-color-scheme: dark)")
}

fn matches_media(query: &str) -> bool {
    window().match_media(query).ok().flatten().is_some_and(|query| query.matches())
}
