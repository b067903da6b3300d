//! The keyboard shortcut hint shown on a button.

use leptos::prelude::*;

#[component]
pub fn KeyCap(key: &'static str) -> impl IntoView {
    view! { <kbd aria-hidden="true" data-key=key></kbd> }
}
