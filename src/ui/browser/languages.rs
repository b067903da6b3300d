//! Switches languages. Each has its own folder on the site, listed in the page's `<link rel="alternate">` tags.

use leptos::prelude::{document, window};
use wasm_bindgen::JsCast;
use web_sys::Element;

/// A translation of the site.
#[derive(Clone)]
pub struct Language {
    /// A BCP 47 tag, such as `de`.
    pub code: String,
    /// The language's name for itself, such as `Deutsch`.
    pub name: String,
    /// The URL of the folder that holds this translation of the site, relative to the current page.
    pub folder: String,
}

/// Every language of the site except the one being shown.
pub fn alternatives() -> Vec<Language> {
    let Ok(links) = document().query_selector_all("link[rel=alternate][hreflang]") else { return Vec::new() };
    let language = |index| {
        let link: Element = links.get(index)?.unchecked_into();
        let attribute = |name| link.get_attribute(name);
        Some(Language { code: attribute("hreflang")?, name: attribute("title")?, folder: attribute("href")? })
    };
    (0..links.length()).filter_map(language).collect()
}

/// Whether the site has been translated into the language with this tag.
pub fn is_available(code: &str) -> bool {
    let current = document().document_element().and_then(|root| root.get_attribute("lang"));
    current.as_deref() == Some(code) || alternatives().iter().any(|language| language.code == code)
}

/// Redirects to the language that `lang=` asks for. Replaces the history entry, so that Back does not redirect again.
pub fn redirect_to(code: &str) {
    let Some(language) = alternatives().into_iter().find(|language| language.code == code) else { return };
    let location = window().location();
    let search = location.search().unwrap_or_default();
    let _ = location.replace(&format!("{}{search}{}", language.folder, location.hash().unwrap_or_default()));
}
