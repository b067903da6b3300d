//! A toast that shows a notice for a few seconds.

use crate::ui::browser::timers::after_delay;
use leptos::prelude::*;

const TOAST_DURATION_MS: u32 = 4_000;

#[component]
pub fn Toast(#[prop(into)] notice: Signal<Option<String>>, #[prop(into)] on_expire: Callback<()>) -> impl IntoView {
    move || {
        let text = notice.get()?;
        after_delay(TOAST_DURATION_MS, move || on_expire.run(()));
        Some(view! { <p class="notice">{text}</p> })
    }
}
