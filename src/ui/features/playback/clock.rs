//! Displays the simulated time. Clicking it opens an input for seeking to a specific time.

use crate::ui::session::Session;
use conclave_engine::sim::MILLISECOND;
use conclave_text::{format_instant, t};
use leptos::html;
use leptos::prelude::*;
use web_sys::KeyboardEvent;

#[component]
pub fn Clock(session: Session) -> impl IntoView {
    let is_editing = RwSignal::new(false);
    let start_editing = move |_| {
        session.pause();
        is_editing.set(true);
    };
    // Omit the time during playback, because a constantly changing name would flood a screen reader.
    let accessible_name = move || match session.playing().get() {
        true => t!("playback-simulated-time").into(),
        false => t!("playback-simulated-time-value", ms = format_instant(session.coarse_now().get())),
    };
    view! {
        <span class="held">
            <Show when=move || !is_editing.get() fallback=move || view! { <SeekInput session is_editing/> }>
                <button class="clock" data-act="Clock" title=t!("playback-seek") on:click=start_editing>
                    <span class="sr">{accessible_name}</span>
                    <b aria-hidden="true">{move || format_instant(session.coarse_now().get())}</b>
                    <small aria-hidden="true">{t!("playback-ms-suffix")}</small>
                </button>
            </Show>
        </span>
    }
}

/// The input for a time in milliseconds. Takes focus when mounted.
#[component]
fn SeekInput(session: Session, is_editing: RwSignal<bool>) -> impl IntoView {
    let input = NodeRef::<html::Input>::new();
    input.on_load(|input| {
        let _ = input.focus();
        input.select();
    });
    let submit = move |text: String| {
        let digits: String = text.chars().filter(char::is_ascii_digit).collect();
        is_editing.set(false);
        if let Ok(time_ms) = digits.parse::<u64>() {
            session.seek(time_ms.min(3_600_000) * MILLISECOND);
        }
    };
    let on_key = move |event: KeyboardEvent| match event.key().as_str() {
        "Enter" => submit(event_target_value(&event)),
        "Escape" => is_editing.set(false),
        _ => {}
    };
    view! {
        <input
            node_ref=input
            class="clock-field"
            inputmode="numeric"
            aria-label=t!("playback-seek-input")
            value=(session.now().get_untracked() / MILLISECOND).to_string()
            on:keydown=on_key
            on:blur=move |_| is_editing.set(false)
        />
    }
}
