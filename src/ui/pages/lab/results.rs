//! The Lab's main pane: the experiment's title, plot or table, findings and caveats.

use super::answer::AnswerCard;
use super::bar_chart::BarChart;
use super::controls::LabControls;
use super::export;
use super::notes::Notes;
use super::picker::ExperimentPicker;
use super::plot_view::PlotView;
use super::state::{LabState, Status};
use super::table::ResultsTable;
use crate::ui::widgets::copy_button::CopyButton;
use conclave_engine::lab::job_scheduler::Phase;
use conclave_engine::lab::{Experiment, Plot, Summary, sorted_values, statistics};
use conclave_text::messages::{distance_sentence, empty_plot_hint, summary_sentence};
use conclave_text::t;
use leptos::html;
use leptos::prelude::*;

#[component]
pub fn ResultsPane(lab: LabState) -> impl IntoView {
    let canvas: NodeRef<html::Canvas> = NodeRef::new();
    let title = move || lab.with_experiment(heading);
    Effect::new(move |_| title().inspect(|title| document().set_title(&t!("learn-tab-title", heading = title))));
    let has_errors = move || !lab.errors().is_empty();
    let description = move || lab.with_experiment(|experiment| experiment.description.clone());
    let has_bars =
        move || matches!(lab.with_experiment(|experiment| experiment.display.plot), Some(Plot::Table | Plot::TradeOff));
    let shows_table = Memo::new(move |_| lab.with_route(|route| route.show_table));
    let hides_canvas = Memo::new(move |_| has_bars() || shows_table.get());
    let summary = Signal::derive(move || {
        lab.track_results();
        lab.loaded().map(|loaded| main_summary(lab, &loaded.experiment)).unwrap_or_default()
    });
    let toggle_table = move |_| lab.toggle_table();
    let link = Signal::derive(move || export::link(lab));
    // A legend for plots that are too narrow to label their lines directly.
    let names = move || {
        let loaded = lab.loaded()?;
        let is_curve = loaded.experiment.display.plot == Plot::Curve && !shows_table.get();
        let names = loaded.experiment.series.iter().map(|series| series.name.clone());
        is_curve.then(|| names.collect::<Vec<_>>())
    };
    // The plot of a running experiment changes while the file is being saved.
    let has_final_results = move || lab.progress().phase != Phase::Running && lab.progress().done > 0;
    let csv_hint = move || (lab.progress().phase == Phase::Running).then(|| t!("lab-export-csv-running"));
    let is_ready = move || lab.status() == Status::Ready;
    let on_export_png = move |_| {
        if let Some(canvas) = canvas.get_untracked() {
            export::download_png(lab, &canvas);
        }
    };
    view! {
        <main class="lab-main" class:rejected=move || lab.status() == Status::Rejected id="lab-main" tabindex="-1">
            <ExperimentPicker lab/>
            <header class="lab-title">
                <h1>{move || title().or_else(|| has_errors().then(|| t!("lab-error-not-found").into()))}</h1>
                <p>{description}</p>
            </header>
            <AnswerCard lab/>
            <section class="lab-plot" aria-label=t!("lab-results")>
                <ul class="lab-errors" role="alert">
                    {move || lab.errors().into_iter().map(|error| view! { <li>{error}</li> }).collect_view()}
                </ul>
                <div class="lab-view" class:hidden=hides_canvas>
                    <PlotView lab canvas summary/>
                </div>
                <Show when=move || has_bars() && !shows_table.get()><BarChart lab/></Show>
                {move || names().map(|names| view! { <ol class="lab-legend">{names.into_iter().map(|name| view! { <li>{name}</li> }).collect_view()}</ol> })}
                {move || shows_table.get().then(|| view! { <ResultsTable lab/> })}
            </section>
            <LabControls lab/>
            <div class="lab-exports">
                <button class="btn" data-act="LabTable" aria-pressed=move || shows_table.get().to_string() on:click=toggle_table>
                    {move || if shows_table.get() { t!("lab-show-plot") } else { t!("lab-show-table") }}
                </button>
                <span class="grow"></span>
                <button class="btn quiet" data-act="SaveRows" title=csv_hint aria-disabled=move || (!has_final_results()).to_string() on:click=move |_| if has_final_results() { export::download_csv(lab) }>{t!("lab-export-csv")}</button>
                <button class="btn quiet" data-act="SavePicture" class:hidden=move || hides_canvas.get() || lab.status() == Status::Rejected on:click=on_export_png>{t!("lab-export-png")}</button>
                <button class="btn quiet" data-act="SaveDocument" title=t!("lab-export-experiment-hint") aria-disabled=move || (!is_ready()).to_string() on:click=move |_| if is_ready() { export::download_experiment(lab) }>{t!("lab-export-experiment")}</button>
                <CopyButton text=link label=t!("lab-copy-link") class="btn quiet"/>
            </div>
            <Findings lab/>
            <Notes lab/>
        </main>
    }
}

/// The experiment's title, or the question that it answers if the page recommends a timeout.
fn heading(experiment: &Experiment) -> String {
    match experiment.display.plot {
        Plot::TradeOff => t!("lab-answer-question").into(),
        _ => experiment.title.clone(),
    }
}

/// A sentence that summarizes the first metric for the highlighted configuration, or else for the first configuration.
fn main_summary(lab: LabState, experiment: &Experiment) -> String {
    lab.with_visible_results(|results| {
        if results.iter().all(|results| results.seeds.is_empty()) {
            return empty_plot_hint(untrack(|| lab.form_plan()).unwrap_or_default().trials, experiment.cases.len());
        }
        let (cases, highlighted) = (&experiment.cases, &experiment.display.highlighted);
        let by_name = (0..cases.len()).find(|&case| experiment.case_name(case) == *highlighted);
        let by_series = || cases.iter().rposition(|case| experiment.series[case.series].name == *highlighted);
        let by_point = || cases.iter().position(|case| experiment.points[case.point].name == *highlighted);
        let case = by_name.or_else(by_series).or_else(by_point).unwrap_or(0);
        let metric = experiment.metrics[0];
        let summary = Summary::new(metric, results[case].values(0));
        summary_sentence(&experiment.case_name(case), metric, &summary, experiment.cases[case].plan.limit)
    })
}

/// One summary sentence per configuration, with how far it is from measurements of real clusters where they exist.
#[component]
fn Findings(lab: LabState) -> impl IntoView {
    let lines = move || {
        lab.track_results();
        let loaded = lab.loaded()?;
        let has_ended = matches!(lab.progress().phase, Phase::Done | Phase::Stopped);
        let experiment = &loaded.experiment;
        if !has_ended || experiment.display.plot != Plot::Cdf {
            return None;
        }
        let metric = experiment.metrics[0];
        let summarize = |case: usize| {
            lab.with_results(|results| {
                let name = experiment.case_name(case);
                let values = results.get(case)?.values(0);
                let summary = Summary::new(metric, values);
                let index = experiment.display.references.iter().position(|reference| reference.compared_to == name);
                let distance =
                    index.and_then(|index| statistics::ks_distance(&sorted_values(values), &loaded.measured[index]));
                let mut line = summary_sentence(&name, metric, &summary, experiment.cases[case].plan.limit);
                if let Some(distance) = distance {
                    line = format!("{line} {}", distance_sentence(&distance));
                }
                Some(line)
            })
        };
        Some((0..experiment.cases.len()).filter_map(summarize).collect::<Vec<_>>())
    };
    view! {
        <section class="lab-findings" aria-label=t!("lab-findings")>
            {move || lines().map(|lines| view! {
                <h2>{t!("lab-findings")}</h2>
                <ul>{lines.into_iter().map(|line| view! { <li>{line}</li> }).collect_view()}</ul>
            })}
        </section>
    }
}
