//! Fetches the Fluent catalogs that a code chunk needs, in the page and in workers.

use super::chunk_macro::ChunkLoadError;
use super::chunk_table;
use crate::ui::browser::dom;
use conclave_text::catalog;
use js_sys::{Promise, Reflect};
use std::cell::RefCell;
use wasm_bindgen::prelude::*;
use wasm_bindgen_futures::JsFuture;
use web_sys::Response;

#[wasm_bindgen]
extern "C" {
    /// The global `fetch`, which unlike `Window::fetch` also exists in workers.
    fn fetch(url: &str) -> Promise;

    #[wasm_bindgen(js_namespace = console, js_name = error)]
    fn console_error(message: &str);
}

enum CatalogState {
    /// The download has started, and the promise resolves to its response. Every chunk that needs the catalog shares
    /// it.
    Requested(Promise),
    Installed,
}

thread_local! {
    static CATALOGS: RefCell<Vec<(&'static str, CatalogState)>> = const { RefCell::new(Vec::new()) };
}

/// Loads the translation catalogs that are needed before anything is shown.
pub async fn load_startup() -> Result<(), ChunkLoadError> {
    catalog::on_missing(|id| console_error(&format!("The message {id} is not in any loaded catalog.")));
    request("startup");
    load("startup").await
}

/// Starts fetching the translation catalogs that the lazily loaded code chunk named `chunk` needs, so that they
/// download in parallel with its code.
pub fn request(chunk: &str) {
    CATALOGS.with_borrow_mut(|catalogs| {
        for name in chunk_table::catalogs(chunk) {
            if catalogs.iter().all(|(known, _)| *known != name) {
                let response = fetch(&format!("{}/{name}.txt", folder()));
                // Attach a handler now, or a request that fails before `load` awaits it is an unhandled rejection.
                drop(JsFuture::from(response.clone()));
                catalogs.push((name, CatalogState::Requested(response)));
            }
        }
    });
}

/// Waits for the catalogs that `request` asked for and installs them. After a failure, the next request tries again.
pub async fn load(chunk: &str) -> Result<(), ChunkLoadError> {
    let mut result = Ok(());
    for name in chunk_table::catalogs(chunk) {
        let source = match pending_request(name) {
            Some(response) => response_text(response).await,
            None => None,
        };
        result = result.and(settle(name, source));
    }
    result
}

/// Fetches `NAME.txt` from the catalogs' folder.
pub async fn fetch_text(name: &str) -> Option<String> {
    response_text(fetch(&format!("{}/{name}.txt", folder()))).await
}

fn pending_request(name: &str) -> Option<Promise> {
    CATALOGS.with_borrow(|catalogs| {
        catalogs.iter().find_map(|(known, state)| match state {
            CatalogState::Requested(response) if *known == name => Some(response.clone()),
            _ => None,
        })
    })
}

async fn response_text(response: Promise) -> Option<String> {
    let response: Response = JsFuture::from(response).await.ok()?.unchecked_into();
    // A body can be read only once, and another chunk may be waiting for the same response.
    let body = response.ok().then(|| Response::clone(&response))?.ok()?.text().ok()?;
    JsFuture::from(body).await.ok()?.as_string()
}

/// Installs the translation catalog `name` from `source`. If the download failed (`None`), forgets the request and
/// returns an error.
fn settle(name: &'static str, source: Option<String>) -> Result<(), ChunkLoadError> {
    CATALOGS.with_borrow_mut(|catalogs| {
        if catalogs.iter().any(|(known, state)| *known == name && matches!(state, CatalogState::Installed)) {
            return Ok(());
        }
        catalogs.retain(|(known, _)| *known != name);
        catalog::install(folder().rsplit('/').nth(1).unwrap_or("en"), source.ok_or(ChunkLoadError)?);
        catalogs.push((name, CatalogState::Installed));
        Ok(())
    })
}

/// The catalogs' folder, `catalogs/LANGUAGE/HASH`, which scripts/site.mjs writes into the page. A worker cannot see
/// the page, so it is started with this folder as its name.
pub fn folder() -> String {
    if !crate::ui::browser::thread::is_main_thread() {
        let name = Reflect::get(&js_sys::global(), &"name".into());
        return name.ok().and_then(|name| name.as_string()).unwrap_or_default();
    }
    dom::query("meta[name=catalogs]").and_then(|meta| meta.get_attribute("content")).unwrap_or_default()
}
