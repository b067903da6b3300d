//! A toast that shows the session's current notice for a few seconds.

use crate::ui::reactive::render_effect;
use crate::ui::session::Session;
use gloo_timers::callback::Timeout;
use leptos::prelude::*;

const TOAST_DURATION_MS: u32 = 4_000;

#[component]
pub fn Toast(session: Session) -> impl IntoView {
    let mut _timer = None::<Timeout>;
    render_effect(move || {
        let is_shown = session.notice.with(Option::is_some);
        _timer = is_shown.then(|| Timeout::new(TOAST_DURATION_MS, move || session.notice.set(None)));
    });
    let text = move || session.notice.get().unwrap_or_default();
    view! { <p class="notice" hidden=move || session.notice.with(Option::is_none)>{text}</p> }
}
