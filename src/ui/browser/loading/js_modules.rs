//! Imports the JavaScript bundles that load on demand.

use super::catalogs;
use super::chunk_macro::ChunkLoadError;
use js_sys::Promise;
use std::cell::Cell;
use wasm_bindgen::prelude::*;
use wasm_bindgen_futures::JsFuture;

#[wasm_bindgen]
extern "C" {
    /// Resolves `url` against the app's own module, which is in the site's root folder for every language.
    #[wasm_bindgen(js_name = import)]
    fn dynamic_import(url: &str) -> Promise;
}

thread_local! {
    /// Browsers remember a failed import, so each retry needs a new URL.
    static FAILED_IMPORTS: Cell<u32> = const { Cell::new(0) };
}

/// Imports the bundle `NAME.js` and returns its exports. After a failure, the next call tries again.
pub async fn import_module(name: &str) -> Result<JsValue, ChunkLoadError> {
    let folder = catalogs::fetch_text("modules").await.ok_or(ChunkLoadError)?;
    let url = format!("./{folder}/{name}.js?{}", FAILED_IMPORTS.get());
    JsFuture::from(dynamic_import(&url)).await.map_err(|_| {
        FAILED_IMPORTS.set(FAILED_IMPORTS.get() + 1);
        ChunkLoadError
    })
}
