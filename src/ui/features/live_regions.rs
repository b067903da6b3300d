//! The ARIA live regions that pass the session's announcements to screen readers.

use crate::ui::session::announcer::Announcer;
use leptos::prelude::*;

/// Number of announcements kept in the DOM, because a screen reader may lag behind.
const MAX_RETAINED: usize = 4;

/// The polite and assertive live regions. They stay mounted even when empty.
#[component]
pub fn LiveRegions(announcer: Announcer) -> impl IntoView {
    view! {
        <LiveRegion id="spoken" role="status" latest=announcer.polite()/>
        <LiveRegion id="alarms" role="alert" latest=announcer.assertive()/>
    }
}

/// Appends a paragraph each time `latest` is set. Screen readers announce only the new paragraph.
#[component]
fn LiveRegion(id: &'static str, role: &'static str, latest: ReadSignal<String>) -> impl IntoView {
    let count = StoredValue::new(0_usize);
    let retained = move || {
        let total = count.get_value() + usize::from(!latest.with(String::is_empty));
        count.set_value(total);
        total.saturating_sub(MAX_RETAINED)..total
    };
    let paragraph = move |_| view! { <p>{latest.get_untracked()}</p> }.into_any();
    view! {
        <div class="sr" role=role aria-atomic="false" id=id>
            <For each=retained key=|number| *number children=paragraph/>
        </div>
    }
}
