//! The timer that runs while the candidate answers out loud.

use conclave_text::t;
use gloo_timers::callback::Interval;
use leptos::prelude::*;

/// A countdown timer. It is not a live region, so screen readers don't announce every second.
#[component]
pub fn Countdown(seconds: u64) -> impl IntoView {
    let remaining = RwSignal::new(seconds);
    let interval = StoredValue::new_local(Some(Interval::new(1_000, move || {
        remaining.try_update(|remaining| *remaining = remaining.saturating_sub(1));
    })));
    on_cleanup(move || {
        interval.try_update_value(|interval| drop(interval.take()));
    });
    let text = move || format!("{}:{:02}", remaining.get() / 60, remaining.get() % 60);
    view! {
        <p class="countdown" class:over=move || remaining.get() == 0 role="timer" aria-label=t!("learn-time-left")>
            <b>{text}</b>
            <span>{move || if remaining.get() == 0 { t!("learn-time-up") } else { "" }}</span>
        </p>
    }
}
