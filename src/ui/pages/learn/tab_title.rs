//! Sets the browser tab's title from the page heading.

use crate::ui::browser::dom;
use crate::ui::browser::scope::spawn;
use crate::ui::browser::timers::sleep;
use conclave_text::t;
use leptos::prelude::*;

/// How often to check for the page heading that supplies the tab title. Polling is needed because content loads
/// asynchronously.
const POLL_INTERVAL_MS: u32 = 100;
const MAX_POLLS: u32 = 100;

/// Updates the title once the heading appears. Call this after each navigation.
pub fn update_tab_title() {
    spawn(async {
        for _ in 0..MAX_POLLS {
            sleep(POLL_INTERVAL_MS).await;
            if let Some(heading) = dom::query("#learn-text h1").and_then(|heading| heading.text_content()) {
                return document().set_title(&t!("learn-tab-title", heading));
            }
        }
    });
}
