//! Reads the exact source of the app's style sheets, so that exported images match the CLI's byte for byte.

use conclave_render::export::Stylesheets;
use leptos::prelude::*;
use leptos::wasm_bindgen::JsCast;
use serde::{Deserialize, Serialize};
use wasm_bindgen_futures::JsFuture;
use web_sys::{CssStyleSheet, Response};

/// The CSS that exported images need: the design tokens (such as colors) and the cluster view's styles.
#[derive(Clone, Serialize, Deserialize)]
pub struct AppStyles {
    tokens: String,
    stage: String,
}

impl AppStyles {
    pub async fn load() -> AppStyles {
        AppStyles { tokens: find_sheet("--term-1-wash:").await, stage: find_sheet(".st-part-note").await }
    }

    pub fn sheets(&self) -> Stylesheets<'_> {
        Stylesheets { tokens: &self.tokens, stage: &self.stage }
    }
}

/// The source of the style sheet that contains `marker`. It is fetched again, because the browser keeps only a
/// normalized form.
async fn find_sheet(marker: &str) -> String {
    let list = document().style_sheets();
    let sheets = (0..list.length()).filter_map(|index| list.get(index)?.dyn_into::<CssStyleSheet>().ok());
    let found =
        sheets.filter_map(|sheet| Some((serialize_rules(&sheet)?, sheet))).find(|(text, _)| text.contains(marker));
    let Some((text, sheet)) = found else { return String::new() };
    let bundle = source_text(&sheet).await.unwrap_or(text);
    extract_sheet(&bundle, marker).to_owned()
}

/// Extracts the sheet that contains `marker` from a bundle in which each sheet follows a `/*@name*/` line (see
/// scripts/build/styles.mjs).
fn extract_sheet<'a>(bundle: &'a str, marker: &str) -> &'a str {
    let found = bundle.split("/*@").find(|section| section.contains(marker)).unwrap_or(bundle);
    found.split_once("*/\n").filter(|(name, _)| !name.contains(' ')).map_or(found, |(_, sheet)| sheet)
}

fn serialize_rules(sheet: &CssStyleSheet) -> Option<String> {
    let rules = sheet.css_rules().ok()?;
    Some((0..rules.length()).filter_map(|index| Some(rules.get(index)?.css_text() + "\n")).collect())
}

/// A sheet's original text: inline in the offline file, and otherwise fetched from its URL.
async fn source_text(sheet: &CssStyleSheet) -> Option<String> {
    let Some(url) = sheet.href().ok().flatten() else { return sheet.owner_node()?.text_content() };
    let response: Response = JsFuture::from(window().fetch_with_str(&url)).await.ok()?.dyn_into().ok()?;
    let text = response.ok().then(|| response.text().ok()).flatten()?;
    JsFuture::from(text).await.ok()?.as_string()
}
