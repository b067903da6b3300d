//! A dismissible bar that shows errors in the URL, a link or a file.

use super::icon::{Glyph, Icon};
use conclave_text::t;
use leptos::prelude::*;

/// The most errors that the alert bar lists. Further errors are shown only as a count.
const MAX_LINES: usize = 6;

/// The bar that shows the page's error messages. It stays mounted even when empty, so that screen readers announce new
/// errors.
#[component]
pub fn AlertBar() -> impl IntoView {
    let messages = Alerts::from_context().page;
    // Every update gets new keys and therefore new paragraphs, so that a repeated error is announced again.
    let next_key = StoredValue::new(0_usize);
    let lines = move || {
        let mut lines = messages.get();
        if lines.len() > MAX_LINES {
            let count = lines.drain(MAX_LINES..).count();
            lines.push(t!("files-more-errors", count));
        }
        let first_key = next_key.get_value();
        next_key.set_value(first_key + lines.len());
        (first_key..).zip(lines).collect::<Vec<_>>()
    };
    view! {
        <div class="complaints" role="alert">
            <Show when=move || !messages.with(Vec::is_empty)>
                <div class="complaints-lines">
                    <For each=lines key=|(key, _)| *key children=|(_, line)| view! { <p>{line}</p> }/>
                </div>
                <button
                    class="btn icon quiet"
                    data-act="CloseComplaints"
                    aria-label=t!("files-dismiss")
                    title=t!("files-dismiss")
                    on:click=move |_| messages.set(Vec::new())
                >
                    <Icon glyph=Glyph::Close/>
                </button>
            </Show>
        </div>
    }
}

/// Error messages to show to the user, one per line.
#[derive(Clone, Copy, Default)]
pub struct Alerts {
    /// Errors in the URL, a link or a dropped file. They stay in the alert bar until dismissed.
    pub page: RwSignal<Vec<String>>,
    /// Errors in a file chosen in the import dialog, which shows them.
    pub file_dialog: RwSignal<Vec<String>>,
}

impl Alerts {
    pub fn from_context() -> Alerts {
        use_context().expect("the page provides alerts")
    }
}
