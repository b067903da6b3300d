//! Shows an experiment's results as a table. Each number links to a trial that produced it.

use super::case_results::CaseResults;
use super::loader::LoadedExperiment;
use super::plots::trade_off;
use super::state::LabState;
use conclave_engine::lab::display_config::{Plot, Reference, ReferencePoints};
use conclave_engine::lab::metric::{Metric, Unit};
use conclave_engine::lab::summary::{Summary, sorted_values};
use conclave_engine::lab::{formulas, statistics};
use conclave_formats::url::TrialId;
use conclave_text::formatting::{format_duration, format_number};
use conclave_text::messages::lab_metrics::{format_mean, format_metric, format_share, metric_hint, metric_name};
use conclave_text::messages::lab_page;
use conclave_text::t;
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
    let numbers = move || {
        lab.revision.track();
        let loaded = lab.loaded.get()?;
        Some(lab.with_visible_results(|results| build_table(&loaded, results)))
    };
    let row = move |row: Row| {
        let cell = move |cell: Cell| {
            let content = match cell.trial {
                Some(trial) => {
                    let title = lab_page::open_run(trial.seed);
                    view! { <a href=lab.trial_url(trial) title=title>{cell.text}</a> }.into_any()
                }
                None => cell.text.into_any(),
            };
            view! { <td class:loud=cell.is_alert>{content}</td> }
        };
        view! {
            <tr class:ours=row.is_highlighted>
                <th scope="row">{row.name}</th>
                {row.cells.into_iter().map(cell).collect_view()}
            </tr>
        }
    };
    view! {
        <div class="lab-table" tabindex="0" role="region" aria-label=t!("lab-table")>
            {move || numbers().map(|numbers| view! {
                <table>
                    <thead><tr>
                        <th scope="col"><span class="sr">{t!("lab-column-case")}</span></th>
                        {numbers.headers.into_iter().map(|(heading, hint)| view! { <th scope="col" title=hint>{heading}</th> }).collect_view()}
                    </tr></thead>
                    <tbody>{numbers.rows.into_iter().map(row).collect_view()}</tbody>
                </table>
            })}
        </div>
    }
}

fn build_table(loaded: &LoadedExperiment, results: &[CaseResults]) -> TableData {
    match loaded.experiment.display.plot {
        Plot::Table => matrix_table(loaded, results),
        Plot::TradeOff => trade_off_table(loaded, results),
        Plot::Cdf | Plot::Curve => distribution_table(loaded, results),
    }
}

/// One row per case: the distribution of the first metric, the other metrics and any reference value.
fn distribution_table(loaded: &LoadedExperiment, results: &[CaseResults]) -> TableData {
    let experiment = &loaded.experiment;
    let metric = experiment.metrics[0];
    let is_proportion = metric.unit() == Unit::Boolean;
    let mut headers: Vec<(String, &'static str)> = vec![(t!("lab-column-runs").into(), "")];
    if is_proportion {
        headers.push((metric_name(metric).into(), metric_hint(metric)));
        headers.push((t!("lab-column-interval").into(), t!("lab-column-wilson-hint")));
    } else {
        headers.push((t!("lab-column-median").into(), metric_hint(metric)));
        headers.push((t!("lab-column-interval").into(), t!("lab-column-median-interval-hint")));
        for name in ["p5", "p90", "p99", t!("lab-column-max"), t!("lab-column-mean")] {
            headers.push((name.into(), ""));
        }
        if metric.can_be_censored() {
            headers.push((t!("lab-column-over-limit").into(), t!("lab-column-over-limit-hint")));
        }
    }
    for &other in &experiment.metrics[1..] {
        headers.push((metric_name(other).into(), metric_hint(other)));
    }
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
        if is_proportion {
            push_proportion_cells(&mut cells, case_results, case, metric, &summary);
        } else {
            push_distribution_cells(&mut cells, case_results, case, metric, &summary);
        }
        for (index, &other) in experiment.metrics.iter().enumerate().skip(1) {
            cells.push(summary_cell(case_results, case, index, other));
        }
        if reference_column.is_some() {
            cells.push(Cell::plain(reference_text(loaded, case, metric)));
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
        Row { name, is_highlighted, cells }
    });
    TableData { headers, rows: rows.collect() }
}

fn push_proportion_cells(cells: &mut Vec<Cell>, results: &CaseResults, case: usize, metric: Metric, summary: &Summary) {
    match (summary.mean, summary.proportion_interval) {
        (Some(hits), Some((low, high))) => {
            cells.push(Cell::linked(results, case, 0, u64::from(hits > 0), format_mean(metric, hits)));
            cells.push(Cell::plain(t!("lab-range", low = format_share(low), high = format_share(high))));
        }
        _ => cells.extend([Cell::empty(), Cell::empty()]),
    }
}

fn push_distribution_cells(
    cells: &mut Vec<Cell>,
    results: &CaseResults,
    case: usize,
    metric: Metric,
    summary: &Summary,
) {
    let value_cell = |value: Option<u64>| match value {
        Some(value) => Cell::linked(results, case, 0, value, format_metric(metric, value)),
        None => Cell::empty(),
    };
    cells.push(value_cell(summary.median()));
    cells.push(match summary.median_interval {
        Some(interval) => {
            let high =
                interval.high.map_or_else(|| t!("lab-value-unknown").to_owned(), |high| format_metric(metric, high));
            Cell::plain(t!("lab-range", low = format_metric(metric, interval.low), high))
        }
        None => Cell::empty(),
    });
    for quantile in [50, 900, 990] {
        cells.push(value_cell(summary.quantile(quantile)));
    }
    let none_censored = summary.censored == 0;
    cells.push(value_cell(summary.max.filter(|_| none_censored)));
    cells
        .push(summary.mean.filter(|_| none_censored).map_or_else(Cell::empty, |m| Cell::plain(format_mean(metric, m))));
    if metric.can_be_censored() {
        let mut cell =
            Cell::linked(results, case, 0, conclave_engine::lab::metric::CENSORED, format_number(summary.censored));
        cell.is_alert = summary.censored > 0;
        cells.push(cell);
    }
}

/// Summarizes a metric in one cell: a proportion, a range or a median.
fn summary_cell(results: &CaseResults, case: usize, index: usize, metric: Metric) -> Cell {
    let summary = Summary::new(metric, results.values(index));
    if metric.unit() == Unit::Boolean {
        // Link to a trial in which the event occurred, or to any trial if it never did.
        let to_cell = |hits| Cell::linked(results, case, index, u64::from(hits > 0), format_mean(metric, hits));
        return summary.mean.map_or_else(Cell::empty, to_cell);
    }
    if let (Metric::LostWrites | Metric::StaleReads, Some(min), Some(max)) = (metric, summary.min, summary.max) {
        // A median would hide occasional data loss, so show the range and link to the worst trial.
        let text = if min == max { format_number(max) } else { lab_page::range_label(min, max) };
        return Cell { is_alert: max > 0, ..Cell::linked(results, case, index, max, text) };
    }
    match summary.median() {
        Some(median) => {
            let mut cell = Cell::linked(results, case, index, median, format_metric(metric, median));
            cell.is_alert = metric == Metric::CorruptedWrites && median > 0;
            cell
        }
        None if summary.runs > 0 => Cell::plain(t!("lab-value-over-limit")),
        None => Cell::empty(),
    }
}

fn reference_header(references: &[Reference]) -> Option<(&'static str, &'static str)> {
    references.first().map(|reference| match reference.points {
        ReferencePoints::Measured { .. } => (t!("lab-column-measured"), t!("lab-column-measured-hint")),
        ReferencePoints::Formula(_) => (t!("lab-column-formula"), ""),
        ReferencePoints::Inline(_) => (t!("lab-column-published"), ""),
    })
}

fn reference_text(loaded: &LoadedExperiment, case: usize, metric: Metric) -> String {
    let experiment = &loaded.experiment;
    let config = &experiment.cases[case];
    let (name, series) = (experiment.case_name(case), &experiment.series[config.series].name);
    let is_for_case = |reference: &&Reference| reference.compared_to == name || reference.compared_to == *series;
    let index = experiment.display.references.iter().position(|reference| is_for_case(&reference));
    let Some(index) = index else { return "–".into() };
    let x = experiment.points[config.point].x;
    match &experiment.display.references[index].points {
        ReferencePoints::Inline(points) => {
            points.iter().find(|&&(_, share)| share == 500_000).map_or_else(|| "–".into(), |&(x, _)| format_duration(x))
        }
        ReferencePoints::Measured { .. } => {
            statistics::quantile(&loaded.measured[index], 500).map_or_else(|| "–".into(), format_duration)
        }
        ReferencePoints::Formula(id) if id == "split" => {
            let down = config.scenario.initial.iter().filter(|initial| initial.down).count() as u64;
            let nodes = u64::from(config.scenario.nodes);
            format_share(formulas::split_vote_ppm(nodes, nodes - down, x.unwrap_or(0)))
        }
        ReferencePoints::Formula(id) => x
            .and_then(|x| formulas::message_count(id, x))
            .map_or_else(|| "–".into(), |count| format_metric(metric, count)),
    }
}

fn trade_off_table(loaded: &LoadedExperiment, results: &[CaseResults]) -> TableData {
    let (points, knee_index) = trade_off::compute_points(&loaded.experiment, results);
    let headers = vec![
        (t!("lab-column-failover").to_owned(), metric_hint(Metric::NewLeader)),
        (t!("lab-column-false-elections").to_owned(), ""),
        (String::new(), ""),
    ];
    let rows = points.iter().enumerate().map(|(index, point)| {
        let failover = format_metric(loaded.experiment.metrics[0], point.failover);
        let tenths = (point.false_elections * 10.0).round() as u64;
        Row {
            name: point.name.clone(),
            is_highlighted: point.name == loaded.experiment.display.highlighted,
            cells: vec![
                Cell::linked(&results[point.case], point.case, 0, point.failover, failover),
                Cell::plain(format!("{}{}{}", format_number(tenths / 10), t!("number-decimal-point"), tenths % 10)),
                Cell::plain(if knee_index == Some(index) { t!("lab-plot-knee") } else { "" }),
            ],
        }
    });
    TableData { headers, rows: rows.collect() }
}

/// One row per case and one column per metric.
fn matrix_table(loaded: &LoadedExperiment, results: &[CaseResults]) -> TableData {
    let experiment = &loaded.experiment;
    let headers = experiment.metrics.iter().map(|&metric| (metric_name(metric).to_owned(), metric_hint(metric)));
    let mut rows = Vec::new();
    // Group the rows by point, so that the series being compared are adjacent.
    for point in 0..experiment.points.len() {
        for series in 0..experiment.series.len() {
            let Some(case) = experiment.case_at(series, point) else { continue };
            let Some(case_results) = results.get(case) else { continue };
            let cells = experiment
                .metrics
                .iter()
                .enumerate()
                .map(|(index, &metric)| summary_cell(case_results, case, index, metric));
            let name = match experiment.points[point].name.as_str() {
                "" => experiment.series[series].name.clone(),
                point => format!("{}: {point}", experiment.series[series].name),
            };
            let is_highlighted = experiment.series[series].name == experiment.display.highlighted;
            rows.push(Row { name, is_highlighted, cells: cells.collect() });
        }
    }
    TableData { headers: headers.collect(), rows }
}
