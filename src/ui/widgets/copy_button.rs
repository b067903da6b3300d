//! A button and a text field for copying text.

use crate::ui::browser::clipboard::write_clipboard;
use crate::ui::browser::scope::spawn;
use crate::ui::browser::timers::Timer;
use conclave_text::t;
use leptos::html;
use leptos::prelude::*;

/// A read-only text field with a Copy button.
#[component]
pub fn CopyField(
    #[prop(into)] text: Signal<String>,
    label: &'static str,
    #[prop(default = 3)] rows: u32,
) -> impl IntoView {
    let field: NodeRef<html::Textarea> = NodeRef::new();
    view! {
        <div class="copied">
            <textarea node_ref=field readonly rows=rows aria-label=label spellcheck="false" prop:value=text></textarea>
            <CopyButton text label=t!("share-copy") primary=true field/>
        </div>
    }
}

/// Copies text to the clipboard. If the browser refuses, selects the text in `field` instead.
#[component]
pub fn CopyButton(
    #[prop(into)] text: Signal<String>,
    label: &'static str,
    #[prop(default = false)] primary: bool,
    #[prop(optional)] field: NodeRef<html::Textarea>,
) -> impl IntoView {
    let feedback = RwSignal::new(None::<&'static str>);
    let reset_timer = Timer::default();
    let copy = move |_| {
        let text = text.get_untracked();
        spawn(async move {
            let outcome = write_clipboard(&text).await;
            if let (Err(_), Some(field)) = (&outcome, field.get_untracked()) {
                field.select();
            }
            feedback.set(Some(if outcome.is_ok() { t!("share-copied") } else { t!("share-copy-manually") }));
            reset_timer.start(2_500, move || feedback.set(None));
        });
    };
    view! {
        <button class="btn" class:primary=primary data-act="Copy" on:click=copy>
            <span aria-live="polite">{move || feedback.get().unwrap_or(label)}</span>
        </button>
    }
}
