//! The ARIA live regions that pass the session's announcements to screen readers.

use crate::ui::browser::reactive::render_effect;
use crate::ui::session::announcer::Announcer;
use leptos::html;
use leptos::prelude::*;

/// Number of announcements kept in the DOM, because a screen reader may lag behind.
const MAX_RETAINED: u32 = 4;

/// The polite and assertive live regions. They stay mounted even when empty.
#[component]
pub fn LiveRegions(announcer: Announcer) -> impl IntoView {
    view! {
        <LiveRegion id="spoken" role="status" latest=announcer.polite()/>
        <LiveRegion id="alarms" role="alert" latest=announcer.assertive()/>
    }
}

/// Appends a paragraph each time `latest` is set, and removes them all if it is empty. Only a new one is announced.
#[component]
fn LiveRegion(id: &'static str, role: &'static str, latest: ReadSignal<String>) -> impl IntoView {
    let region = NodeRef::<html::Div>::new();
    // `For` would add Leptos's list diffing to the first load and to embeds.
    render_effect(move || {
        let Some(region) = region.get() else { return };
        let text = latest.get();
        if text.is_empty() {
            return region.set_text_content(None);
        }
        if region.child_element_count() == MAX_RETAINED
            && let Some(oldest) = region.first_element_child()
        {
            oldest.remove();
        }
        if let Ok(paragraph) = document().create_element("p") {
            paragraph.set_text_content(Some(&text));
            let _ = region.append_child(&paragraph);
        }
    });
    view! { <div node_ref=region class="sr" role=role aria-atomic="false" id=id></div> }
}
