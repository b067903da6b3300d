//! The sidebar of the Logs page: tabs for the report, the event list and details of the input.

use super::report_tab::ReportTab;
use super::state::{Incident, LogViewer, SidebarTab};
use crate::ui::files::export::download;
use crate::ui::panels::event_log::EventLog;
use crate::ui::panels::why_panel::ExplanationPanel;
use conclave_logs::replay::{scene, without_context};
use conclave_text::t;
use leptos::prelude::*;
use std::sync::Arc;

fn tabs() -> [(SidebarTab, &'static str, &'static str); 3] {
    [
        (SidebarTab::Report, "story", t!("logs-tab-report")),
        (SidebarTab::Events, "events", t!("logs-tab-events")),
        (SidebarTab::Input, "sources", t!("logs-tab-input")),
    ]
}

#[component]
pub fn Sidebar(viewer: LogViewer, incident: Arc<Incident>) -> impl IntoView {
    let active = viewer.tab;
    // Close any explanation, which would cover the tab.
    let select_tab = move |id: SidebarTab| {
        viewer.question.set(None);
        active.set(id);
    };
    let tab = move |(id, name, label): (SidebarTab, &'static str, &'static str)| {
        view! {
            <button role="tab" data-tab=name aria-selected=move || (active.get() == id).to_string() on:click=move |_| select_tab(id)>{label}</button>
        }
    };
    let content = move || {
        let incident = Arc::clone(&incident);
        match active.get() {
            SidebarTab::Report => view! { <ReportTab viewer incident/> }.into_any(),
            SidebarTab::Events => view! { <EventLog run=viewer filter=viewer.filter/> }.into_any(),
            SidebarTab::Input => view! { <InputTab incident/> }.into_any(),
        }
    };
    // The control that opened the logs is gone, so focus moves to the report. On a narrow screen, that also scrolls to it.
    let panel: NodeRef<leptos::html::Div> = NodeRef::new();
    if !viewer.has_chosen_group() && !super::embed::is_embedded() {
        panel.on_load(|panel| {
            request_animation_frame(move || {
                drop(panel.focus());
                // Browsers center an element that is taller than the window, which hides the diagnosis.
                if panel.get_bounding_client_rect().top() < 0.0 {
                    panel.scroll_into_view();
                }
            });
        });
    }
    view! {
        <aside class="logs-side">
            <div class="logs-tabs" role="tablist">{tabs().map(tab).collect_view()}</div>
            <div class="logs-page" class:events=move || active.get() == SidebarTab::Events role="tabpanel" tabindex="-1" node_ref=panel>{content}</div>
            <ExplanationPanel run=viewer footer=|_| view! { <p class="why-foot">{t!("logs-why-method")}</p> }.into_any()/>
        </aside>
    }
}

#[component]
fn InputTab(incident: Arc<Incident>) -> impl IntoView {
    let run = &incident.run;
    let skipped = (run.unparsed_lines > 0).then(|| {
        let remaining = run.unparsed_lines - (run.unparsed_samples.len() as u64).min(run.unparsed_lines);
        view! {
            <p>{t!("logs-skipped-lines", count = run.unparsed_lines)}</p>
            <ul class="logs-unread">
                {run.unparsed_samples.iter().map(|line| view! { <li>{line.clone()}</li> }).collect_view()}
                {(remaining > 0).then(|| view! { <li class="hint">{t!("logs-and-more", count = remaining)}</li> })}
            </ul>
        }
    });
    let all_recognized = (run.unparsed_lines == 0).then(|| view! { <p>{t!("logs-all-lines-recognized")}</p> });
    let member_limit_note = (run.members.len() > scene::MAX_DRAWN_MEMBERS)
        .then(|| view! { <p>{t!("logs-members-shown", count = scene::MAX_DRAWN_MEMBERS)}</p> });
    let text = without_context(&incident.trace);
    let save = move |_| {
        let _ = download("incident.jsonl", &text, "application/x-ndjson");
    };
    view! {
        <p><b>{run.describe_cluster()}</b></p>
        {member_limit_note}
        <p>{run.describe_missing_data()}</p>
        <p>{t!("logs-privacy")}</p>
        {all_recognized}
        {skipped}
        <div class="logs-onward">
            <button class="btn" data-act="SaveTrace" on:click=save>{t!("logs-export-trace")}</button>
            <p class="hint">{t!("logs-export-trace-hint")}</p>
        </div>
    }
}
