//! Fetches built-in experiments and their data files on demand.

use conclave_text::t;
use wasm_bindgen::JsCast;
use wasm_bindgen_futures::JsFuture;

/// Fetches one of the app's files as text.
///
/// # Errors
/// Returns a message if the file doesn't exist or the download fails.
pub async fn fetch_text(url: &str) -> Result<String, String> {
    let load_failed = || t!("lab-error-load-failed", url);
    let response = JsFuture::from(leptos::prelude::window().fetch_with_str(url)).await.map_err(|_| load_failed())?;
    let response: web_sys::Response = response.dyn_into().map_err(|_| load_failed())?;
    if response.status() == 404 {
        return Err(t!("lab-error-file-not-found", url));
    }
    if !response.ok() {
        return Err(load_failed());
    }
    let text = JsFuture::from(response.text().map_err(|_| load_failed())?).await.map_err(|_| load_failed())?;
    text.as_string().ok_or_else(load_failed)
}
