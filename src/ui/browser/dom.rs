//! Shorthands for common DOM operations.

use super::scope::spawn_for_app;
use super::timers::next_frame;
use leptos::prelude::document;
use wasm_bindgen::prelude::*;
use web_sys::{Element, Event, HtmlElement};

/// The first element in the document that matches `selector`.
pub fn query(selector: &str) -> Option<Element> {
    document().query_selector(selector).ok().flatten()
}

pub fn target_element(event: &Event) -> Option<Element> {
    event.target()?.dyn_into().ok()
}

/// Focuses an HTML or SVG element, if there is one.
pub fn focus(element: Option<Element>) {
    if let Some(element) = element {
        let _ = element.unchecked_ref::<HtmlElement>().focus();
    }
}

pub fn set_root_attribute(name: &str, value: &str) {
    if let Some(root) = document().document_element() {
        let _ = root.set_attribute(name, value);
    }
}

/// Focuses the element that matches `selector` once pending changes have reached the DOM. The caller may be gone by then.
pub fn focus_after_render(selector: impl Into<String>) {
    let selector = selector.into();
    spawn_for_app(async move {
        next_frame().await;
        focus(query(&selector));
    });
}
