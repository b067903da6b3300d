//! Shorthands for common DOM operations.

use super::scope::spawn_for_app;
use super::timers::next_frame;
use leptos::prelude::{document, window};
use wasm_bindgen::prelude::*;
use web_sys::{Element, Event, HtmlElement, MouseEvent};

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

/// Whether a finger on `element` may be meant to scroll. A frame can't tell, and assumes that its host scrolls.
pub fn is_in_scrolling_page(element: &Element) -> bool {
    let is_framed = window().parent().ok().flatten().is_some_and(|parent| parent != window());
    let scrolls = |ancestor: Element| {
        let style = window().get_computed_style(&ancestor).ok().flatten();
        let overflow = style.and_then(|style| style.get_property_value("overflow-y").ok()).unwrap_or_default();
        let may_scroll = matches!(overflow.as_str(), "auto" | "scroll") || ancestor.parent_element().is_none();
        may_scroll && ancestor.scroll_height() > ancestor.client_height() + 1
    };
    let mut ancestors = std::iter::successors(element.parent_element(), |ancestor| ancestor.parent_element());
    is_framed && document().fullscreen_element().is_none() || ancestors.any(scrolls)
}

/// A `click` handler that ignores the mouse and touch. Assistive technology clicks without pressing a pointer.
pub fn on_assistive_click(handler: impl Fn()) -> impl Fn(MouseEvent) {
    move |event| {
        if event.detail() == 0 {
            event.stop_propagation();
            handler();
        }
    }
}
