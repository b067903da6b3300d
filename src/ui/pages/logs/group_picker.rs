//! Lets the user choose among the independent elections in one input, such as several Sentinel masters or leases.

use super::state::{Incident, LogViewer};
use crate::ui::browser::timers::on_next_frame;
use conclave_text::t;
use leptos::prelude::*;
use std::sync::Arc;

#[component]
pub fn GroupPicker(viewer: LogViewer, incident: Arc<Incident>) -> impl IntoView {
    let run = &incident.run;
    (run.groups.len() > 1).then(|| {
        let options = run.groups.iter().map(|group| {
            let label = t!("logs-group-option", name = group.id, count = group.events);
            view! { <option value=group.id.clone() selected={run.group.as_ref() == Some(&group.id)}>{label}</option> }
        });
        let can_switch = viewer.has_input();
        // The page is rebuilt for the new group, so the focus has to be restored.
        let picker: NodeRef<leptos::html::Select> = NodeRef::new();
        if viewer.has_chosen_group() {
            picker.on_load(|picker| on_next_frame(move || drop(picker.focus())));
        }
        view! {
            <div class="logs-groups">
                <label class="field">{t!("logs-group")}
                    <select class="pick" node_ref=picker data-act="Group" disabled=!can_switch on:change=move |event| viewer.select_group(event_target_value(&event))>
                        {options.collect_view()}
                    </select>
                </label>
                <p class="hint">{if can_switch { t!("logs-group-hint") } else { t!("logs-group-reopen") }}</p>
            </div>
        }
    })
}
