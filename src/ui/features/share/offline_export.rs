//! Saves the whole app as one HTML file. The on-demand script `offline.js` assembles it.

use crate::ui::browser::listeners::add_listener;
use conclave_text::t;
use leptos::prelude::*;
use web_sys::Event;

/// A button that saves the app as a single file that works offline and opens at the URL fragment `fragment`.
#[component]
pub fn OfflineExport(#[prop(into)] fragment: Signal<String>, hint: &'static str) -> impl IntoView {
    let label = RwSignal::new(t!("share-offline-save"));
    let save = move |_| {
        let Some(root) = document().document_element() else { return };
        let _ = root.set_attribute("data-offline", &fragment.get_untracked());
        label.set(t!("share-offline-preparing"));
        let Ok(script) = document().create_element("script") else { return };
        let set_label = |text: &'static str| move |_: Event| label.set(text);
        add_listener(&root, "conclave-saved", set_label(t!("share-offline-saved")));
        add_listener(&root, "conclave-not-saved", set_label(t!("share-offline-failed")));
        add_listener(&script, "error", set_label(t!("share-offline-failed")));
        let _ = script.set_attribute("type", "module");
        // A unique URL makes the module run again on each click.
        let _ = script.set_attribute("src", &format!("offline.js?{}", js_sys::Date::now()));
        let _ = root.append_child(&script);
    };
    view! {
        <section class="share-offline online-only">
            <button class="btn" data-act="Offline" on:click=save><span aria-live="polite">{label}</span></button>
            <p class="hint">{hint}</p>
        </section>
    }
}
