//! Tells the main thread from a web worker.

use wasm_bindgen::JsCast;

/// Whether this code is running on the browser's main thread rather than in a web worker.
pub fn is_main_thread() -> bool {
    js_sys::global().dyn_into::<web_sys::Window>().is_ok()
}
