//! The card at the top of the report: the likely cause, its evidence and what to check next.

use super::cited_lines::cited_lines;
use super::state::LogViewer;
use conclave_logs::replay::{ObservedCheck, ObservedDiagnosis, ObservedRun};
use conclave_text::t;
use leptos::prelude::*;

pub fn diagnosis_card(viewer: LogViewer, run: &ObservedRun, diagnosis: ObservedDiagnosis) -> impl IntoView + use<> {
    let (lead, details) = diagnosis.split_lead();
    let (lead, details) = (lead.to_owned(), details.to_owned());
    let further_causes = diagnosis
        .also
        .into_iter()
        .map(|cause| view! { <p>{cause.text}</p>{cited_lines(run, &cause.lines)} })
        .collect_view();
    let checks = (!diagnosis.checks.is_empty()).then(|| {
        view! {
            <h3>{t!("logs-checks-heading")}</h3>
            <ul>{diagnosis.checks.into_iter().map(check_item).collect_view()}</ul>
        }
    });
    // An imported trace can hold any URL, so only links into the app are followed.
    let simulation = diagnosis.simulation.filter(|url| url.starts_with("#/")).map(|url| {
        view! {
            <a class="btn" data-act="SimulateCause" href=url target="_blank">{t!("logs-simulate-cause")}</a>
            <p class="hint">{t!("logs-simulate-cause-hint")}</p>
        }
    });
    view! {
        <section class="logs-diagnosis" aria-labelledby="logs-diagnosis-title">
            <h2 id="logs-diagnosis-title">{t!("logs-diagnosis-heading")}</h2>
            <p class="logs-cause"><strong>{lead}</strong>{details}</p>
            {cited_lines(run, &diagnosis.lines)}
            {further_causes}
            {nearby_warnings(run)}
            {diagnosis.missing.map(|text| view! { <p>{text}</p>{add_logs_button(viewer)} })}
            {checks}
            {simulation}
        </section>
    }
}

/// The warnings that the report quotes because it can't name a cause.
pub fn nearby_warnings(run: &ObservedRun) -> impl IntoView + use<> {
    let quotes = run
        .nearby_warnings
        .iter()
        .map(|warning| view! { <li>{warning.text.clone()}{cited_lines(run, &warning.lines)}</li> })
        .collect_view();
    (!run.nearby_warnings.is_empty()).then(|| {
        view! {
            <h3>{t!("logs-nearby-warnings")}</h3>
            <ul data-panel="nearby-warnings">{quotes}</ul>
        }
    })
}

/// The button for adding logs to the report, if the report's own files are still available.
pub fn add_logs_button(viewer: LogViewer) -> impl IntoView {
    viewer.has_input().then(|| {
        view! { <button class="btn" data-act="AddLogs" on:click=move |_| viewer.start_adding()>{t!("logs-add")}</button> }
    })
}

/// One thing to check, with a link to its source that is labeled with the site's name.
fn check_item(check: ObservedCheck) -> impl IntoView {
    let site = check.source.strip_prefix("https://").and_then(|rest| rest.split('/').next()).map(str::to_owned);
    let link = site.map(|site| view! { " "<a href=check.source target="_blank" rel="noreferrer">{site}</a> });
    view! { <li>{check.text}{link}</li> }
}
