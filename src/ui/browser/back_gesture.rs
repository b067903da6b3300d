//! Android's Back gesture, which closes a modal dialog by itself, but would leave the page while a sheet is open.

use super::listeners::add_listener;
use leptos::prelude::*;
use send_wrapper::SendWrapper;
use wasm_bindgen::prelude::*;
use web_sys::{Event, EventTarget};

#[wasm_bindgen]
extern "C" {
    #[wasm_bindgen(extends = EventTarget)]
    type CloseWatcher;
    #[wasm_bindgen(constructor, catch)]
    fn new() -> Result<CloseWatcher, JsValue>;
    #[wasm_bindgen(method)]
    fn destroy(this: &CloseWatcher);
}

/// Makes the gesture call `close` for as long as the current owner exists, in browsers that allow it.
pub fn on_back_gesture(close: impl Fn() + 'static) {
    let Ok(watcher) = CloseWatcher::new() else { return };
    add_listener(&watcher, "close", move |_: Event| close());
    let watcher = SendWrapper::new(watcher);
    on_cleanup(move || watcher.destroy());
}
