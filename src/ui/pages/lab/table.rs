//! Shows an experiment's results as a table. Each number links to a trial that produced it.

use super::plots::line_chart;
use super::recommendation::{TradeOff, format_rate};
use super::state::LabState;
use crate::ui::features::experiments::loader::LoadedExperiment;
use conclave_engine::lab::{
    CENSORED, Metric, Plot, Reference, ReferencePoints, Summary, Unit, formulas, sorted_values, statistics,
};
use conclave_formats::url::TrialId;
use conclave_state::lab::case_results::CaseResults;
use conclave_state::lab::readings::{Readings, caveat, reading_label};
use conclave_text::messages::{format_mean, format_metric, format_share, lab_page, metric_hint};
use conclave_text::{format_duration, format_number, t};
use leptos::prelude::*;

struct Cell {
    text: String,
    trial: Option<TrialId>,
    is_alert: bool,
}

impl Cell {
    fn plain(text: impl Into<String>) -> Cell {
        Cell { text: text.into(), trial: None, is_alert: false }
    }

    fn empty() -> Cell {
        Cell::plain("–")
    }

    fn linked(results: &CaseResults, case: usize, metric: usize, value: u64, text: String) -> Cell {
        let trial = results.find_seed(metric, value).map(|seed| TrialId { case, seed });
        Cell { text, trial, is_alert: false }
    }
}

struct Row {
    name: String,
    caveat: String,
    is_highlighted: bool,
    cells: Vec<Cell>,
}

struct TableData {
    /// Each column's heading and tooltip.
    headers: Vec<(String, &'static str)>,
    rows: Vec<Row>,
}

#[component]
pub fn ResultsTable(lab: LabState) -> impl IntoView {
    let table = move || {
        lab.track_results();
        let loaded = lab.loaded()?;
        Some(lab.with_visible_results(|results| build_table(lab, &loaded, results)))
    };
    let counts_losses = move || lab.with_experiment(|it| it.metrics.contains(&Metric::LostWrites)) == Some(true);
    let row = move |row: Row| {
        let cell = move |cell: Cell| {
            let content = match cell.trial {
                Some(trial) => {
                    let title = lab_page::open_run(trial.seed);
                    view! { <a href=lab.trial_url(trial) title=title>{cell.text}</a> }.into_any()
                }
                None => cell.text.into_any(),
            };
            view! { <td class:alert=cell.is_alert>{content}</td> }
        };
        view! {
            <tr class:highlighted=row.is_highlighted>
                <th scope="row">{row.name}" "<small>{row.caveat}</small></th>
                {row.cells.into_iter().map(cell).collect_view()}
            </tr>
        }
    };
    view! {
        <div class="lab-table" tabindex="0" role="region" aria-label=t!("lab-table")>
            {move || table().map(|table| view! {
                <table>
                    <thead><tr>
                        <th scope="col"><span class="sr">{t!("lab-column-case")}</span></th>
                        {table.headers.into_iter().map(|(heading, hint)| view! { <th scope="col" title=hint>{heading}</th> }).collect_view()}
                    </tr></thead>
                    <tbody>{table.rows.into_iter().map(row).collect_view()}</tbody>
                </table>
            })}
            <Show when=counts_losses><p class="lab-source">{t!("lab-table-since-fault")}</p></Show>
        </div>
    }
}

fn build_table(lab: LabState, loaded: &LoadedExperiment, results: &[CaseResults]) -> TableData {
    match loaded.experiment.display.plot {
        Plot::Table => matrix_table(loaded, results),
        Plot::TradeOff => trade_off_table(lab, loaded, results),
        Plot::Cdf | Plot::Curve => distribution_table(loaded, results),
    }
}

/// Builds a table with one row per configuration: the distribution of the first metric, the other metrics and any
/// outside value to compare with.
fn distribution_table(loaded: &LoadedExperiment, results: &[CaseResults]) -> TableData {
    let experiment = &loaded.experiment;
    let metric = experiment.metrics[0];
    let is_proportion = metric.unit() == Unit::Boolean;
    let mut headers: Vec<(String, &'static str)> = vec![(t!("lab-column-runs").into(), "")];
    if is_proportion {
        headers.push(metric_header(&metric));
        headers.push((t!("lab-column-interval").into(), t!("lab-column-wilson-hint")));
    } else {
        headers.push((t!("lab-column-median").into(), metric_hint(metric)));
        headers.push((t!("lab-column-interval").into(), t!("lab-column-median-interval-hint")));
        headers.extend(["p5", "p90", "p99", t!("lab-column-max"), t!("lab-column-mean")].map(|name| (name.into(), "")));
        if metric.can_be_censored() {
            headers.push((t!("lab-column-over-limit").into(), t!("lab-column-over-limit-hint")));
        }
    }
    headers.extend(experiment.metrics[1..].iter().map(metric_header));
    let reference_column = reference_header(&experiment.display.references);
    headers.extend(reference_column.map(|(heading, hint)| (heading.to_owned(), hint)));
    let has_measured = loaded.measured.iter().any(|measured| !measured.is_empty());
    if has_measured {
        headers.push((t!("lab-column-distance").into(), t!("lab-column-distance-hint")));
    }
    let rows = results.iter().enumerate().map(|(case, case_results)| {
        let name = experiment.case_name(case);
        let summary = Summary::new(metric, case_results.values(0));
        let mut cells = vec![Cell::plain(format_number(summary.runs))];
        let metric_cells = if is_proportion { proportion_cells } else { distribution_cells };
        cells.extend(metric_cells(case_results, case, metric, &summary));
        for metric_index in 1..experiment.metrics.len() {
            cells.push(summary_cell(Readings { experiment, results, metric_index }, case));
        }
        if reference_column.is_some() {
            cells.push(reference_text(loaded, case, metric).map_or_else(Cell::empty, Cell::plain));
        }
        if has_measured {
            let simulated = sorted_values(case_results.values(0));
            let index = loaded.experiment.display.references.iter().position(|reference| reference.compared_to == name);
            let distance = index.and_then(|index| statistics::ks_distance(&simulated, &loaded.measured[index]));
            cells.push(distance.map_or_else(Cell::empty, |distance| Cell::plain(format_share(distance.ppm))));
        }
        let series = &experiment.series[experiment.cases[case].series].name;
        let is_highlighted =
            name == experiment.display.highlighted || (!series.is_empty() && *series == experiment.display.highlighted);
        Row { name, caveat: caveat(experiment, case), is_highlighted, cells }
    });
    TableData { headers, rows: rows.collect() }
}

fn proportion_cells(results: &CaseResults, case: usize, metric: Metric, summary: &Summary) -> Vec<Cell> {
    let (Some(hits), Some((low, high))) = (summary.mean, summary.proportion_interval) else {
        return vec![Cell::empty(), Cell::empty()];
    };
    let interval = Cell::plain(t!("lab-range", low = format_share(low), high = format_share(high)));
    vec![Cell::linked(results, case, 0, u64::from(hits > 0), format_mean(metric, hits)), interval]
}

fn distribution_cells(results: &CaseResults, case: usize, metric: Metric, summary: &Summary) -> Vec<Cell> {
    let value_cell = |value: Option<u64>| match value {
        Some(value) => Cell::linked(results, case, 0, value, format_metric(metric, value)),
        None => Cell::empty(),
    };
    let interval = summary.median_interval.map_or_else(Cell::empty, |interval| {
        let high = interval.high.map_or_else(|| t!("lab-value-unknown").to_owned(), |high| format_metric(metric, high));
        Cell::plain(t!("lab-range", low = format_metric(metric, interval.low), high))
    });
    let mut cells = vec![value_cell(summary.median()), interval];
    cells.extend([50, 900, 990].map(|permille| value_cell(summary.quantile(permille))));
    let (max, mean) = if summary.censored == 0 { (summary.max, summary.mean) } else { (None, None) };
    cells.push(value_cell(max));
    cells.push(mean.map_or_else(Cell::empty, |mean| Cell::plain(format_mean(metric, mean))));
    if metric.can_be_censored() {
        let cell = Cell::linked(results, case, 0, CENSORED, format_number(summary.censored));
        cells.push(Cell { is_alert: summary.censored > 0, ..cell });
    }
    cells
}

/// Summarizes one metric over the runs of a case, as the share of runs with an incident or as the median.
fn summary_cell(readings: Readings<'_>, case: usize) -> Cell {
    let (results, index, metric) = (&readings.results[case], readings.metric_index, readings.metric());
    let summary = Summary::new(metric, results.values(index));
    if metric.unit() == Unit::Boolean {
        // Link to a trial in which the event occurred, or to any trial if it never did.
        let to_cell = |hits| Cell::linked(results, case, index, u64::from(hits > 0), format_mean(metric, hits));
        return summary.mean.map_or_else(Cell::empty, to_cell);
    }
    if let Some(max) = summary.max.filter(|_| metric.is_incident()) {
        let share = readings.of_case(case).map(|reading| readings.format(reading.value)).unwrap_or_default();
        let text = if max == 0 { share } else { t!("lab-reading-worst", share, count = format_number(max)) };
        return Cell { is_alert: max > 0, ..Cell::linked(results, case, index, max, text) };
    }
    match summary.median() {
        Some(median) => Cell::linked(results, case, index, median, format_metric(metric, median)),
        None if summary.runs > 0 => Cell::plain(t!("lab-value-over-limit")),
        None => Cell::empty(),
    }
}

fn metric_header(&metric: &Metric) -> (String, &'static str) {
    (reading_label(metric), metric_hint(metric))
}

fn reference_header(references: &[Reference]) -> Option<(&'static str, &'static str)> {
    references.first().map(|reference| match reference.points {
        ReferencePoints::Measured { .. } => (t!("lab-column-measured"), t!("lab-column-measured-hint")),
        ReferencePoints::Formula(_) => (t!("lab-column-formula"), ""),
        ReferencePoints::Inline(_) => (t!("lab-column-published"), ""),
    })
}

fn reference_text(loaded: &LoadedExperiment, case: usize, metric: Metric) -> Option<String> {
    let experiment = &loaded.experiment;
    let config = &experiment.cases[case];
    let (name, series) = (experiment.case_name(case), &experiment.series[config.series].name);
    let is_for_case = |reference: &Reference| reference.compared_to == name || reference.compared_to == *series;
    let index = experiment.display.references.iter().position(is_for_case)?;
    let x = experiment.points[config.point].x;
    Some(match &experiment.display.references[index].points {
        ReferencePoints::Inline(points) => format_duration(points.iter().find(|&&(_, share)| share == 500_000)?.0),
        ReferencePoints::Measured { .. } => format_duration(statistics::quantile(&loaded.measured[index], 500)?),
        ReferencePoints::Formula(id) if id == "split" => {
            format_share(line_chart::split_vote_ppm(&config.scenario, x.unwrap_or(0)))
        }
        ReferencePoints::Formula(id) => format_metric(metric, formulas::message_count(id, x?)?),
    })
}

fn trade_off_table(lab: LabState, loaded: &LoadedExperiment, results: &[CaseResults]) -> TableData {
    let TradeOff { points, recommended, .. } = TradeOff::new(lab, &loaded.experiment, results);
    let headers = vec![
        (t!("lab-column-failover").to_owned(), metric_hint(Metric::NewLeader)),
        (t!("lab-column-false-elections").to_owned(), ""),
        (String::new(), ""),
    ];
    let rows = points.iter().enumerate().map(|(index, point)| {
        let failover = format_metric(loaded.experiment.metrics[0], point.failover);
        Row {
            name: point.name.clone(),
            caveat: String::new(),
            is_highlighted: recommended == Some(index),
            cells: vec![
                Cell::linked(&results[point.case], point.case, 0, point.failover, failover),
                Cell::plain(format_rate(point.spurious_per_hour)),
                Cell::plain(if recommended == Some(index) { t!("lab-plot-recommended") } else { "" }),
            ],
        }
    });
    TableData { headers, rows: rows.collect() }
}

/// Builds a results table with one row per configuration of the experiment and one column per metric.
fn matrix_table(loaded: &LoadedExperiment, results: &[CaseResults]) -> TableData {
    let experiment = &loaded.experiment;
    let headers = experiment.metrics.iter().map(metric_header);
    let mut rows = Vec::new();
    // Group the rows by point, so that the series being compared are adjacent.
    for point in 0..experiment.points.len() {
        for series in 0..experiment.series.len() {
            let Some(case) = experiment.case_at(series, point).filter(|&case| case < results.len()) else { continue };
            let cells = (0..experiment.metrics.len())
                .map(|metric_index| summary_cell(Readings { experiment, results, metric_index }, case));
            let name = match experiment.points[point].name.as_str() {
                "" => experiment.series[series].name.clone(),
                point => format!("{}: {point}", experiment.series[series].name),
            };
            let is_highlighted = experiment.series[series].name == experiment.display.highlighted;
            rows.push(Row { name, caveat: caveat(experiment, case), is_highlighted, cells: cells.collect() });
        }
    }
    TableData { headers: headers.collect(), rows }
}
