//! Sets the browser tab's title from the page heading.

use conclave_text::t;
use leptos::prelude::*;
use std::time::Duration;

/// How often to check for the page heading that supplies the tab title. Polling is needed because content loads
/// asynchronously.
const POLL_INTERVAL: Duration = Duration::from_millis(100);
const MAX_POLLS: u32 = 100;

/// Updates the title once the heading appears. Call this after each navigation.
pub fn update_tab_title() {
    poll_heading(MAX_POLLS);
}

fn poll_heading(remaining: u32) {
    let heading = || document().query_selector("#learn-text h1").ok()??.text_content();
    let check = move || match heading() {
        Some(heading) => document().set_title(&t!("learn-tab-title", heading)),
        None if remaining > 0 => poll_heading(remaining - 1),
        None => {}
    };
    set_timeout(check, POLL_INTERVAL);
}
