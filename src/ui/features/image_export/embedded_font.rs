//! Embeds the app's font in an exported SVG before it is drawn on a canvas. An SVG image can't load files itself.

use js_sys::Uint8Array;
use leptos::prelude::*;
use wasm_bindgen::prelude::*;
use wasm_bindgen_futures::JsFuture;
use web_sys::Response;

/// The app's `@font-face` rules, with the font files as data URLs.
pub struct EmbeddedFont(String);

impl EmbeddedFont {
    /// Fetches the fonts that `css` declares. A font that fails to load is left out, so a system font replaces it.
    pub async fn load(css: &str) -> EmbeddedFont {
        let mut rules = String::new();
        for rule in css.split("@font-face").skip(1) {
            rules.extend(inline_font(rule).await);
        }
        EmbeddedFont(rules)
    }

    pub fn add_to(&self, svg: &str) -> String {
        svg.replacen("<style>", &format!("<style>{}", self.0), 1)
    }
}

/// Rewrites the `@font-face` rule whose block is at the start of `css`.
async fn inline_font(css: &str) -> Option<String> {
    let (before, rest) = css.split_once('}')?.0.split_once("url(")?;
    let (url, after) = rest.split_once(')')?;
    let url = url.trim_matches('"');
    // The offline file already has its fonts inline.
    let url = if url.starts_with("data:") { url.to_owned() } else { fetch_as_data_url(url).await.ok()? };
    Some(format!("@font-face{before}url({url}){after}}}"))
}

async fn fetch_as_data_url(url: &str) -> Result<String, JsValue> {
    let response: Response = JsFuture::from(window().fetch_with_str(url)).await?.dyn_into()?;
    if !response.ok() {
        return Err(response.into());
    }
    let bytes = Uint8Array::new(&JsFuture::from(response.array_buffer()?).await?).to_vec();
    Ok(format!("data:font/woff2;base64,{}", window().btoa(&bytes.into_iter().map(char::from).collect::<String>())?))
}
