//! Saves the whole app as one HTML file. The on-demand script `offline.js` assembles it.

use conclave_text::t;
use leptos::prelude::*;
use wasm_bindgen::prelude::*;

/// A button that saves the app as a single file that works offline and opens at the URL fragment `fragment`.
#[component]
pub fn OfflineExport(#[prop(into)] fragment: Signal<String>, hint: &'static str) -> impl IntoView {
    let label = RwSignal::new(t!("share-offline-save"));
    let save = move |_| {
        let Some(root) = document().document_element() else { return };
        let _ = root.set_attribute("data-offline", &fragment.get_untracked());
        label.set(t!("share-offline-preparing"));
        let Ok(script) = document().create_element("script") else { return };
        let set_label = |text: &'static str| Closure::<dyn FnMut()>::new(move || label.set(text)).into_js_value();
        let _ = root
            .add_event_listener_with_callback("conclave-saved", set_label(t!("share-offline-saved")).unchecked_ref());
        let _ = root.add_event_listener_with_callback(
            "conclave-not-saved",
            set_label(t!("share-offline-failed")).unchecked_ref(),
        );
        let _ = script.add_event_listener_with_callback("error", set_label(t!("share-offline-failed")).unchecked_ref());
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
