//! A dismissible bar that shows errors in the URL, a link or a file.

use crate::ui::routing::navigation::Alerts;
use crate::ui::widgets::icon::{Glyph, Icon};
use conclave_text::t;
use leptos::prelude::*;

/// Further errors are shown only as a count.
const MAX_LINES: usize = 6;

/// The bar is always mounted, even when empty, so that screen readers announce new errors.
#[component]
pub fn AlertBar() -> impl IntoView {
    let messages = Alerts::from_context().page;
    let lines = move || {
        let mut lines = messages.get();
        if lines.len() > MAX_LINES {
            let count = lines.drain(MAX_LINES..).count();
            lines.push(t!("files-more-errors", count));
        }
        lines.into_iter().map(|line| view! { <p>{line}</p> }).collect_view()
    };
    view! {
        <div class="complaints" role="alert">
            <Show when=move || !messages.with(Vec::is_empty)>
                <div class="complaints-lines">{lines}</div>
                <button
                    class="btn icon quiet"
                    data-act="CloseComplaints"
                    aria-label=t!("files-dismiss")
                    title=t!("files-dismiss")
                    on:click=move |_| messages.set(Vec::new())
                >
                    <Icon glyph=Glyph::Close/>
                </button>
            </Show>
        </div>
    }
}
