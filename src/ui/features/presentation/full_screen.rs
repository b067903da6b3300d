//! Enters and exits full screen, and notifies the user if the browser refuses.

use crate::ui::session::Session;
use conclave_text::t;
use js_sys::Promise;
use leptos::prelude::*;
use wasm_bindgen::prelude::*;
use wasm_bindgen_futures::JsFuture;

#[wasm_bindgen]
extern "C" {
    // The `web_sys` binding discards the promise that reports a refusal.
    type Root;
    #[wasm_bindgen(method, catch, js_name = requestFullscreen)]
    fn request_fullscreen(this: &Root) -> Result<Promise, JsValue>;
}

/// Requests full screen. Browsers allow this only shortly after a click or key press.
pub fn enter(session: Session) {
    let Some(root) = document().document_element() else { return };
    let request = root.unchecked_ref::<Root>().request_fullscreen();
    session.spawn(async move {
        let granted = match request {
            Ok(promise) => JsFuture::from(promise).await.is_ok(),
            Err(_) => false,
        };
        if !granted {
            session.show_notice(t!("notice-full-screen-blocked").into());
        }
    });
}

/// Exits full screen, unless the user already has (with Escape, for example).
pub fn exit() {
    if is_active() {
        document().exit_fullscreen();
    }
}

pub fn is_active() -> bool {
    document().fullscreen_element().is_some()
}
