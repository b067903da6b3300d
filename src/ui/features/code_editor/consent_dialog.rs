//! Shows code from a link, a file or a host page, and waits for the user to run it.

use crate::ui::browser::host_messages::post_event;
use crate::ui::browser::listeners::add_window_listener;
use crate::ui::browser::preferences::Preferences;
use crate::ui::browser::scope::{js_callback, on_cleanup_local};
use crate::ui::browser::timers::after_delay;
use crate::ui::browser::{dom, history};
use conclave_formats::embed::Event;
use conclave_formats::url::PageKind;
use conclave_render::Theme;
use conclave_text::t;
use js_sys::{Function, Promise};
use leptos::html;
use leptos::mount::UnmountHandle;
use leptos::prelude::*;
use leptos::tachys::view::any_view::AnyViewState;
use wasm_bindgen::JsValue;
use wasm_bindgen_futures::JsFuture;

/// The button is disabled at first, so that a click that was meant for something else can't run the code.
const BUTTON_DELAY_MS: u32 = 400;

/// Returns whether the user clicked "Run this code". Cancelling the task removes the dialog. So does a new URL or
/// another request for consent, after which this never returns.
pub async fn ask(code: &'static str) -> bool {
    let mut dialog = None;
    let answer = Promise::new(&mut |resolve, _| dialog = show(code, Purpose::Ask(resolve)));
    let answer = JsFuture::from(answer).await;
    drop(dialog);
    answer.is_ok_and(|answer| answer.is_truthy())
}

/// Shows code that doesn't load, in an embed, which has no editor. It stays until the current owner ends.
pub fn show_error(code: &'static str, error: String) {
    post_event(&Event::Error { message: t!("embed-load-failed", reason = error) });
    let dialog = show(code, Purpose::ShowError(error));
    on_cleanup_local(move || drop(dialog));
}

enum Purpose {
    /// Holds the function that receives the answer.
    Ask(Function),
    ShowError(String),
}

/// Shows the dialog in place of any earlier one, until the result is dropped.
fn show(code: &'static str, purpose: Purpose) -> Option<UnmountHandle<AnyViewState>> {
    super::dismiss_consent();
    let is_embed = history::current_page() == PageKind::Embed;
    Some(mount_to(document().body()?, move || {
        // At startup, no page has applied the theme yet.
        if dom::query(":root[data-theme]").is_none() {
            Preferences::load(history::current_route().view.theme.or(is_embed.then_some(Theme::Auto)), false, false);
        }
        view! { <ConsentDialog code purpose is_embed/> }.into_any()
    }))
}

#[component]
fn ConsentDialog(code: &'static str, purpose: Purpose, is_embed: bool) -> impl IntoView {
    let dialog = NodeRef::<html::Dialog>::new();
    // A modal dialog would take the focus from the host page.
    if !is_embed {
        dialog.on_load(|dialog| drop(dialog.show_modal()));
    }
    add_window_listener("hashchange", move || dialog.get_untracked().iter().for_each(|dialog| dialog.remove()));
    let (resolve, error) = match purpose {
        Purpose::Ask(resolve) => (Some(resolve), None),
        Purpose::ShowError(error) => (None, Some(error)),
    };
    let resolve = StoredValue::new_local(resolve);
    let answer = move |is_approved: bool| {
        if let Some(resolve) = resolve.get_value() {
            let _ = resolve.call1(&JsValue::NULL, &is_approved.into());
        }
        // Closing returns the focus to where it was.
        if let Some(dialog) = dialog.get_untracked() {
            dialog.close();
        }
    };
    // The browser fires `close` late, possibly after the dialog's owner has ended.
    let on_close = js_callback(move |_: JsValue| answer(false));
    dialog.on_load(move |dialog| dialog.set_onclose(Some(&on_close)));
    let is_new = RwSignal::new(true);
    after_delay(BUTTON_DELAY_MS, move || is_new.set(false));
    let footer = match error {
        Some(error) => view! { <p class="code-error" role="alert">{error}</p> }.into_any(),
        None => {
            if is_embed {
                post_event(&Event::Consent);
            }
            view! {
                <div class="dialog-foot">
                    <button class="btn" data-act="DeclineCode" hidden=is_embed on:click=move |_| answer(false)>{t!("code-consent-cancel")}</button>
                    <button class="btn primary" data-act="ApproveCode" disabled=is_new on:click=move |_| answer(true)>{t!("code-consent-run")}</button>
                </div>
            }
            .into_any()
        }
    };
    view! {
        // The page's shortcuts must not act behind the dialog.
        <dialog
            node_ref=dialog
            class="dialog consent"
            open=is_embed
            aria-labelledby="consent-title"
            on:keydown=|event| event.stop_propagation()
        >
            <div class="dialog-body">
                <h2 id="consent-title">{t!("code-consent-title")}</h2>
                <p>{t!("code-consent-text")}</p>
                <pre tabindex="0" role="region" aria-label=t!("code-label")>{code}</pre>
                {footer}
            </div>
        </dialog>
    }
}
