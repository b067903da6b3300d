//! Fast-forwards through idle time after a fault, and says so next to the timeline.

use crate::ui::session::Session;
use conclave_text::t;
use leptos::prelude::*;

/// Fast-forwards playback through idle periods and shows an indicator meanwhile. All sessions follow the first one's
/// clock, and no role change in any of them is skipped.
#[component]
pub fn FastForwardIndicator(sessions: Vec<Session>) -> impl IntoView {
    let session = sessions[0];
    Session::skip_idle_time(sessions);
    view! {
        <p class="fast-forward" hidden=move || session.fast_forward().get() == 1>
            {move || t!("playback-fast-forward", factor = session.fast_forward().get())}
        </p>
    }
}
