//! The keyboard shortcuts dialog.

use crate::ui::browser::preferences::Preferences;
use crate::ui::features::overlays::Overlays;
use crate::ui::widgets::dialog::Dialog;
use conclave_text::messages::shortcuts;
use conclave_text::t;
use leptos::prelude::*;

#[component]
pub fn ShortcutsDialog(is_compare_page: bool) -> impl IntoView {
    let overlays = Overlays::from_context();
    let preferences = Preferences::from_context();
    let row = |(key, description): &(&'static str, &'static str)| {
        view! { <div class="key-row"><dt><kbd>{*key}</kbd></dt><dd>{*description}</dd></div> }
    };
    // The Compare page has no dialogs or per-run actions, so it supports fewer shortcuts.
    let is_available = move |(key, _): &&(&str, &str)| !is_compare_page || shortcuts::compare_page_keys().contains(key);
    view! {
        <Dialog open=overlays.shortcuts title=t!("menu-keyboard-shortcuts") class="narrow">
            <label class="switch-row">
                <input
                    type="checkbox"
                    role="switch"
                    prop:checked=move || preferences.single_key_shortcuts.get()
                    on:change=move |event| preferences.set_single_key_shortcuts(event_target_checked(&event))
                />
                {t!("keys-enable-letters")}
            </label>
            <dl class="keys">{shortcuts::shortcuts().iter().filter(is_available).map(row).collect_view()}</dl>
        </Dialog>
    }
}
