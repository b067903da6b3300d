//! Writes to the clipboard.

use leptos::prelude::*;
use wasm_bindgen::prelude::*;

/// Writes text to the clipboard.
///
/// # Errors
/// Fails if the browser denies clipboard access.
pub async fn write_clipboard(text: &str) -> Result<JsValue, JsValue> {
    let clipboard = window().navigator().clipboard();
    if clipboard.is_undefined() {
        return Err(JsValue::NULL);
    }
    wasm_bindgen_futures::JsFuture::from(clipboard.write_text(text)).await
}
