//! Activates the deferred style sheets that a chunk needs.
//!
//! The page has a `<link rel="later" data-styles="NAME ...">` for each deferred file, so that the order of the cascade
//! doesn't depend on the order of loading. A sheet without such a link is active from the start.

use super::chunk_table;
use crate::ui::browser::dom;
use crate::ui::browser::listeners::load_or_error;
use crate::ui::browser::thread::is_main_thread;
use js_sys::{Promise, Reflect};
use wasm_bindgen::JsCast;
use wasm_bindgen_futures::JsFuture;
use web_sys::{Element, Event};

/// The property of a link element that holds the promise of its download.
const SETTLED: &str = "settled";

/// Starts downloading the chunk's style sheets.
pub fn request(chunk: &str) {
    for link in links(chunk).filter(|link| link.get_attribute("rel").as_deref() == Some("later")) {
        let settled = load_or_error(&link);
        let _ = Reflect::set(&link, &SETTLED.into(), &settled);
        let _ = link.set_attribute("rel", "stylesheet");
    }
}

/// Waits for the requested sheets, and returns whether all arrived. The next request retries those that didn't.
pub async fn load(chunk: &str) -> bool {
    let mut has_all = true;
    for link in links(chunk) {
        let Ok(settled) = Reflect::get(&link, &SETTLED.into()).and_then(JsCast::dyn_into::<Promise>) else { continue };
        if JsFuture::from(settled).await.is_ok_and(|event| event.unchecked_into::<Event>().type_() == "error") {
            let _ = link.set_attribute("rel", "later");
            has_all = false;
        }
    }
    has_all
}

fn links(chunk: &str) -> impl Iterator<Item = Element> {
    // A worker has no document.
    let names = chunk_table::styles(chunk).filter(|_| is_main_thread());
    names.filter_map(|name| dom::query(&format!("link[data-styles~={name}]")))
}
