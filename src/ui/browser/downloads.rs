//! Saves files to the download folder.

use super::scope::spawn_for_app;
use super::timers::sleep;
use leptos::prelude::*;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{Blob, BlobPropertyBag, HtmlAnchorElement, Url};

pub fn download(name: &str, text: &str, mime_type: &str) -> Result<(), JsValue> {
    let options = BlobPropertyBag::new();
    options.set_type(mime_type);
    let blob = Blob::new_with_str_sequence_and_options(&js_sys::Array::of1(&text.into()), &options)?;
    let url = Url::create_object_url_with_blob(&blob)?;
    let link: HtmlAnchorElement = document().create_element("a")?.unchecked_into();
    link.set_href(&url);
    link.set_download(name);
    link.click();
    // The browser will have started the download by then.
    spawn_for_app(async move {
        sleep(20_000).await;
        let _ = Url::revoke_object_url(&url);
    });
    Ok(())
}

/// Downloads a data URL as a file.
pub fn download_url(url: &str, name: &str) {
    let element = document().create_element("a").ok().and_then(|link| link.dyn_into::<web_sys::HtmlElement>().ok());
    let Some(link) = element else { return };
    let _ = link.set_attribute("href", url);
    let _ = link.set_attribute("download", name);
    link.click();
}

pub fn svg_data_url(svg: &str) -> String {
    format!("data:image/svg+xml,{}", js_sys::encode_uri_component(svg))
}
