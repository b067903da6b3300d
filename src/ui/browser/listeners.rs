//! Event listeners and observers that are removed when the current owner ends.
#![expect(clippy::disallowed_methods, reason = "wraps the unscoped calls")]

use super::scope::{js_callback, on_cleanup_local};
use js_sys::{Array, Function, Promise};
use leptos::prelude::window;
use wasm_bindgen::prelude::*;
use web_sys::{
    Element, Event, EventTarget, IntersectionObserver, IntersectionObserverEntry, ResizeObserver, ResizeObserverEntry,
};

pub fn add_listener<E: JsCast>(target: &EventTarget, event: &'static str, handler: impl Fn(E) + 'static) {
    listen(target.clone(), event, js_callback(handler), false);
}

/// Like `add_listener`, but the handler runs before those of the event's target.
pub fn add_capturing_listener<E: JsCast>(target: &EventTarget, event: &'static str, handler: impl Fn(E) + 'static) {
    listen(target.clone(), event, js_callback(handler), true);
}

/// Adds a `window` listener that ignores the event's data. Document events also bubble up to it.
pub fn add_window_listener(event: &'static str, handler: impl Fn() + 'static) {
    add_listener(&window(), event, move |_: Event| handler());
}

fn listen(target: EventTarget, event: &'static str, handler: Function, captures: bool) {
    let _ = target.add_event_listener_with_callback_and_bool(event, &handler, captures);
    on_cleanup_local(move || drop(target.remove_event_listener_with_callback_and_bool(event, &handler, captures)));
}

/// Adds a listener that lasts as long as `target`. The handler is a plain function, so it can't capture a signal.
pub fn add_app_listener<E: JsCast + 'static>(target: &EventTarget, event: &str, handler: fn(E)) {
    let handler = Closure::<dyn Fn(JsValue)>::new(move |event: JsValue| handler(event.unchecked_into()));
    let _ = target.add_event_listener_with_callback(event, handler.into_js_value().unchecked_ref());
}

/// A promise of the next `load` or `error` event of an image, a script or a style sheet link.
pub fn load_or_error(element: &Element) -> Promise {
    Promise::new(&mut |resolve, _| {
        let _ = element.add_event_listener_with_callback("load", &resolve);
        let _ = element.add_event_listener_with_callback("error", &resolve);
    })
}

/// Calls `handler` once the element has been laid out, and whenever its size changes.
pub fn observe_size(element: &Element, handler: impl Fn(ResizeObserverEntry) + 'static) {
    let callback = js_callback(move |entries: Array| handler(entries.pop().unchecked_into()));
    if let Ok(observer) = ResizeObserver::new(&callback) {
        observer.observe(element);
        on_cleanup_local(move || observer.disconnect());
    }
}

/// Tells `handler` whether the element is on screen, after the next layout and on every change.
pub fn observe_visibility(element: &Element, handler: impl Fn(bool) + 'static) {
    let callback = js_callback(move |entries: Array| {
        handler(entries.pop().unchecked_into::<IntersectionObserverEntry>().is_intersecting());
    });
    if let Ok(observer) = IntersectionObserver::new(&callback) {
        observer.observe(element);
        on_cleanup_local(move || observer.disconnect());
    }
}
