//! The Report tab of the Logs page: the diagnosis, the incident report with its evidence, and the safety checks.

use super::cited_lines::cited_lines;
use super::diagnosis::{add_logs_button, diagnosis_card, nearby_warnings};
use super::group_picker::GroupPicker;
use super::image_export::ImageExport;
use super::start_screen::previous_report_button;
use super::state::{Incident, LogViewer};
use super::what_if::WhatIfPanel;
use crate::ui::browser::loading::protocols;
use crate::ui::browser::scope::spawn;
use crate::ui::features::inspector::safety_properties::{PropertyRow, SafetyProperties};
use crate::ui::widgets::copy_button::CopyButton;
use crate::ui::widgets::icon::Glyph;
use conclave_formats::link::ShareLink;
use conclave_logs::replay::{ObservedInvariant, ObservedRun};
use conclave_logs::report::{Citation, append_citations, format_duration};
use conclave_text::messages::panels;
use conclave_text::t;
use leptos::prelude::*;
use std::sync::Arc;

#[component]
pub fn ReportTab(viewer: LogViewer, incident: Arc<Incident>) -> impl IntoView {
    let report = plain_text(&incident.run);
    let run = &incident.run;
    let elections = t!("logs-election-count", elections = run.elections);
    // Zero may only mean that an excerpt doesn't show how long there was no leader.
    let totals = match run.leaderless_ms {
        0 => elections,
        ms => t!("logs-totals", elections, leaderless = format_duration(ms as i64 * 1000)),
    };
    let lines = statements(run)
        .map(|(text, lines)| view! { <li>{text.to_owned()}{cited_lines(run, lines)}</li> })
        .collect_view();
    let invariants: Vec<PropertyRow> =
        run.check_invariants().into_iter().enumerate().map(|invariant| invariant_row(run, invariant)).collect();
    let invariants = (!invariants.is_empty()).then(|| {
        let rows = Memo::new(move |_| invariants.clone());
        view! {
            <section class="inspect-section" data-panel="promises" aria-labelledby="promises-title">
                <SafetyProperties run=viewer rows assumptions=t!("logs-safety-scope")/>
            </section>
        }
    });
    let simulation = run.algorithm().map(|algorithm| {
        let shared = Arc::clone(&incident);
        let simulate = move |_| {
            let incident = Arc::clone(&shared);
            spawn(async move {
                if protocols::load_protocol(algorithm).await.is_ok()
                    && let Some((recording, at)) = incident.run.to_recording()
                {
                    let _ = window()
                        .location()
                        .set_hash(&format!("/play?s={}", ShareLink::from_recording(recording, at).encode()));
                }
            });
        };
        view! {
            <div class="logs-onward">
                <button class="btn" data-act="Onward" on:click=simulate>{t!("logs-simulate")}</button>
                <p class="hint">{t!("logs-simulate-hint")}</p>
            </div>
            <WhatIfPanel incident=Arc::clone(&incident) algorithm/>
        }
    });
    view! {
        <GroupPicker viewer incident=Arc::clone(&incident)/>
        {run.diagnosis.clone().map(|diagnosis| diagnosis_card(viewer, run, diagnosis))}
        {(run.diagnosis.is_none() && !run.nearby_warnings.is_empty())
            .then(|| view! { <section class="logs-diagnosis">{nearby_warnings(run)}</section> })}
        {(run.elections > 0).then(|| view! { <p class="logs-sum">{totals}</p> })}
        <ol class="logs-story">{lines}</ol>
        {invariants}
        <div class="logs-acts">
            <CopyButton text=report label=t!("logs-copy-report") class="btn primary"/>
            {run.diagnosis.as_ref().is_none_or(|diagnosis| diagnosis.missing.is_none()).then(|| add_logs_button(viewer))}
            <button class="btn" data-act="OtherLogsToo" on:click=move |_| viewer.close_report()>{t!("logs-open-other")}</button>
            {previous_report_button(viewer)}
        </div>
        {simulation}
        <ImageExport viewer incident/>
    }
}

fn invariant_row(run: &ObservedRun, (index, invariant): (usize, ObservedInvariant)) -> PropertyRow {
    let (class, icon, state) = match invariant.violation {
        Some(_) => ("broken", Glyph::Alarm, t!("panel-safety-violated").into()),
        None => ("kept", Glyph::Check, panels::check_count(invariant.checks)),
    };
    let event_link =
        |&event: &usize| Some((event as u64, t!("logs-safety-at", time = run.format_time(run.events.get(event)?.at))));
    let event = invariant.violating_events.get(1).and_then(event_link);
    PropertyRow {
        class,
        icon,
        name: invariant.text,
        status: state,
        detail: invariant.violation,
        event,
        sort_key: 0,
        index,
    }
}

/// The report's statements with the lines that they cite, except for the one that repeats the diagnosis.
fn statements(run: &ObservedRun) -> impl Iterator<Item = (&str, &[Citation])> {
    let lines = |index: usize| run.citations.get(index).map_or(&[][..], Vec::as_slice);
    let all = run.report.iter().enumerate().map(move |(index, text)| (text.as_str(), lines(index)));
    all.filter(|(text, _)| run.diagnosis.as_ref().is_none_or(|diagnosis| diagnosis.text != *text))
}

/// The diagnosis and the report as text for the clipboard.
fn plain_text(run: &ObservedRun) -> String {
    let mut lines = Vec::new();
    if let Some(diagnosis) = &run.diagnosis {
        lines.push(append_citations(&diagnosis.text, &diagnosis.lines));
        lines.extend(diagnosis.also.iter().map(|cause| append_citations(&cause.text, &cause.lines)));
        lines.extend(diagnosis.missing.clone());
        lines.extend(diagnosis.checks.iter().map(|check| format!("- {} {}", check.text, check.source)));
        lines.push(String::new());
    }
    lines.extend(statements(run).map(|(text, cited)| append_citations(text, cited)));
    lines.extend(run.nearby_warnings.first().map(|_| format!("\n{}:", t!("logs-nearby-warnings"))));
    let quotes = run.nearby_warnings.iter().map(|warning| append_citations(&warning.text, &warning.lines));
    lines.extend(quotes.map(|quote| format!("- {quote}")));
    lines.join("\n")
}
