//! A native modal dialog with a title and a close button.

use super::icon::{Glyph, Icon};
use crate::ui::browser::listeners::add_window_listener;
use crate::ui::browser::reactive::{SetIfChanged, render_effect};
use crate::ui::browser::scope::scoped;
use conclave_text::t;
use leptos::html;
use leptos::prelude::*;
use std::cell::Cell;
use wasm_bindgen::JsCast;

thread_local! {
    static IS_UNLOADING: Cell<bool> = const { Cell::new(false) };
}

/// Whether a field is committing its text because the page is about to unload, when the URL can no longer change.
pub fn is_unloading() -> bool {
    IS_UNLOADING.get()
}

/// Clears `open` whenever the user follows a link, edits the URL or goes back or forward. The app's own updates of the
/// URL don't count.
pub fn close_on_navigation(open: RwSignal<bool>) {
    add_window_listener("hashchange", move || open.set_if_changed(false));
}

/// Shows its children while `open` is true. Escape, the close button, a click on the backdrop and navigation close
/// it, and the browser then restores focus.
#[component]
pub fn Dialog(
    open: RwSignal<bool>,
    #[prop(into)] title: Signal<String>,
    /// A CSS class that sets the dialog's width.
    #[prop(default = "")]
    class: &'static str,
    children: ChildrenFn,
) -> impl IntoView {
    close_on_navigation(open);
    let dialog: NodeRef<html::Dialog> = NodeRef::new();
    let is_shown = RwSignal::new(false);
    // A field commits its text when it loses the focus, which must happen while the contents still exist.
    let commit_field = move || {
        if let Some(field) = dialog.get_untracked().and_then(|dialog| dialog.query_selector("input:focus").ok()?) {
            let _ = field.unchecked_into::<web_sys::HtmlElement>().blur();
        }
    };
    add_window_listener("beforeunload", move || {
        IS_UNLOADING.set(true);
        commit_field();
        IS_UNLOADING.set(false);
    });
    render_effect(move || {
        let is_open = open.get();
        if !is_open && let Some(dialog) = dialog.get_untracked() {
            commit_field();
            // Closing forces a layout. Any later, that would cancel the transitions of the dialog's command.
            dialog.close();
        }
        is_shown.set(is_open);
    });
    Effect::new(move |_| {
        if is_shown.get()
            && let Some(dialog) = dialog.get().filter(|dialog| !dialog.open())
        {
            let _ = dialog.show_modal();
        }
    });
    // Ignore events that bubble up from children, such as `cancel` from a dismissed file picker.
    let close_if_target = move |event: web_sys::Event| {
        if event.target() == event.current_target() {
            open.set(false);
        }
    };
    let on_backdrop_click = move |event: web_sys::MouseEvent| close_if_target(event.into());
    // The browser fires `close` up to a frame late. By then, the user may have opened the dialog again.
    let on_close = move |_| {
        if dialog.get_untracked().is_some_and(|dialog| !dialog.open()) {
            open.set(false);
        }
    };
    view! {
        // Handle Escape on `cancel`, because the browser may fire `close` only after the next key press.
        <dialog
            node_ref=dialog
            class=format!("dialog {class}")
            aria-label=title
            on:cancel=close_if_target
            on:close=scoped(on_close)
            on:click=on_backdrop_click
        >
            <div class="dialog-body">
                <div class="dialog-head">
                    <h2>{title}</h2>
                    <button class="btn icon quiet" aria-label=t!("stage-close") on:click=move |_| open.set(false)>
                        <Icon glyph=Glyph::Close/>
                    </button>
                </div>
                <div class="dialog-content">{move || is_shown.get().then(|| untrack(|| children()))}</div>
            </div>
        </dialog>
    }
}
