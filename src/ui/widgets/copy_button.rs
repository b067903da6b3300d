//! A button and a text field for copying text.

use crate::ui::browser::clipboard::write_clipboard;
use crate::ui::browser::scope::spawn;
use crate::ui::browser::timers::{Timer, wait_while};
use conclave_text::t;
use leptos::html;
use leptos::prelude::*;

/// A read-only text field with a Copy button.
#[component]
pub fn CopyField(
    #[prop(into)] text: Signal<String>,
    label: &'static str,
    #[prop(default = 3)] rows: u32,
    #[prop(optional)] is_outdated: Signal<bool>,
) -> impl IntoView {
    let field: NodeRef<html::Textarea> = NodeRef::new();
    view! {
        <div class="copied">
            <textarea node_ref=field readonly rows=rows aria-label=label spellcheck="false" prop:value=text></textarea>
            <CopyButton text label=t!("share-copy") class="btn primary" field is_outdated/>
        </div>
    }
}

/// Copies text to the clipboard. If the browser refuses, selects the text in `field`, or else says so.
#[component]
pub fn CopyButton(
    #[prop(into)] text: Signal<String>,
    label: &'static str,
    #[prop(default = "btn")] class: &'static str,
    #[prop(optional)] field: NodeRef<html::Textarea>,
    /// While `text` is about to change, a click waits for it.
    #[prop(optional)]
    is_outdated: Signal<bool>,
) -> impl IntoView {
    let feedback = RwSignal::new(None::<&'static str>);
    let reset_timer = Timer::default();
    let copy = move |_| {
        spawn(async move {
            wait_while(is_outdated).await;
            let text = text.get_untracked();
            // A failed export must not empty the clipboard.
            if text.is_empty() {
                return;
            }
            let message = match (write_clipboard(&text).await, field.get_untracked()) {
                (Ok(_), _) => t!("share-copied"),
                (Err(_), Some(field)) => {
                    field.select();
                    t!("share-copy-manually")
                }
                (Err(_), None) => t!("share-copy-failed"),
            };
            feedback.set(Some(message));
            reset_timer.start(2_500, move || feedback.set(None));
        });
    };
    view! {
        <button class=class data-act="Copy" on:click=copy>
            <span aria-live="polite">{move || feedback.get().unwrap_or(label)}</span>
        </button>
    }
}
