//! The side panel of the Logs page: tabs for the report, the event list and details of the input.

use super::report_tab::ReportTab;
use super::state::{Incident, LogViewer};
use crate::ui::browser::dom;
use crate::ui::browser::downloads::download;
use crate::ui::browser::timers::on_next_frame;
use crate::ui::features::event_log::list::EventLog;
use crate::ui::features::overlays::open_panels::Tab;
use crate::ui::features::side_panel::tabs::SidePanel;
use crate::ui::features::why::panel::ExplanationPanel;
use conclave_logs::replay::{scene, without_context};
use conclave_text::t;
use leptos::prelude::*;
use std::sync::Arc;

#[component]
pub fn Sidebar(viewer: LogViewer, incident: Arc<Incident>) -> impl IntoView {
    let content = Callback::new(move |tab| {
        let incident = Arc::clone(&incident);
        let content = match tab {
            Tab::Events => view! { <EventLog run=viewer filter=viewer.filter_form()/> }.into_any(),
            Tab::Input => view! { <InputTab incident/> }.into_any(),
            _ => view! { <ReportTab viewer incident/> }.into_any(),
        };
        Some(view! { <div class="logs-page" class:events=tab == Tab::Events>{content}</div> }.into_any())
    });
    // The control that opened the logs is gone, so focus moves to the report. On a narrow screen, that also scrolls to it.
    if !viewer.has_chosen_group() && !super::embed::is_embedded() {
        on_next_frame(|| {
            let Some(page) = dom::query(".panel-page") else { return };
            dom::focus(dom::query(".panel-content"));
            // Browsers center an element that is taller than the window, which hides the diagnosis.
            if page.get_bounding_client_rect().top() < 0.0 {
                page.scroll_into_view();
            }
        });
    }
    view! {
        <SidePanel tabs=vec![Tab::Report, Tab::Events, Tab::Input] content>
            <ExplanationPanel run=viewer footer=|_| view! { <p class="why-foot">{t!("logs-why-method")}</p> }.into_any()/>
        </SidePanel>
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
