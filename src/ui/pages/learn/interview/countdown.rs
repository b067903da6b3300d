//! The timer that runs while the candidate answers out loud.

use crate::ui::browser::timers::on_interval;
use conclave_text::t;
use leptos::prelude::*;

/// A countdown timer. It is not a live region, so screen readers don't announce every second.
#[component]
pub fn Countdown(seconds: u64) -> impl IntoView {
    let remaining = RwSignal::new(seconds);
    on_interval(1_000, move || remaining.update(|remaining| *remaining = remaining.saturating_sub(1)));
    let text = move || format!("{}:{:02}", remaining.get() / 60, remaining.get() % 60);
    view! {
        <p class="countdown" class:over=move || remaining.get() == 0 role="timer" aria-label=t!("learn-time-left")>
            <b>{text}</b>
            <span>{move || if remaining.get() == 0 { t!("learn-time-up") } else { "" }}</span>
        </p>
    }
}
