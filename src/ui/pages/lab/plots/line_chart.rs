//! Plots a metric against the varied parameter: one line per series, with confidence intervals. Formulas are dotted.

use super::Hotspot;
use super::axes::Axes;
use super::canvas::{DASHES, PlotCanvas, PlotColor, SOLID};
use crate::ui::features::experiments::loader::LoadedExperiment;
use conclave_engine::lab::{Experiment, Metric, Point, ReferencePoints, Summary, Unit, formulas};
use conclave_engine::scenarios::Scenario;
use conclave_render::plot_scale::{AxisUnit, PREFER_ZERO, Scale, TIGHT};
use conclave_state::lab::case_results::CaseResults;
use conclave_state::lab::readings::Readings;
use conclave_text::messages::format_metric;
use conclave_text::t;
use plotters::style::text_anchor::HPos;

/// A plotted point with its confidence interval. A click on it opens a trial that measured `value`.
struct Dot {
    case: usize,
    x: f64,
    y: f64,
    low: f64,
    high: f64,
    value: u64,
    description: String,
}

/// A comparison line from a formula or a publication: the index of the simulated series it belongs to, and its (x, y)
/// points.
type Formula = (usize, Vec<(f64, f64)>);

pub fn draw(canvas: &PlotCanvas, loaded: &LoadedExperiment, results: &[CaseResults]) -> Vec<Hotspot> {
    let experiment = &loaded.experiment;
    let display = &experiment.display;
    let metric = experiment.metrics[0];
    let lines: Vec<Vec<Dot>> =
        (0..experiment.series.len()).map(|series| series_dots(experiment, results, series, metric)).collect();
    let formulas = display.references.iter().filter_map(|reference| {
        let series = experiment.series.iter().position(|series| series.name == reference.compared_to)?;
        Some((series, formula_points(experiment, series, &reference.points)?))
    });
    let formulas: Vec<Formula> = formulas.collect();
    let axes = fit_axes(canvas, experiment, &lines, &formulas);
    axes.draw(canvas, &display.x_label, &display.y_label);
    if !formulas.is_empty() {
        let text = t!("lab-plot-legend-formula");
        canvas.text(text, (canvas.width - 0.5 * canvas.rem, 0.7 * canvas.rem), false, PlotColor::Soft, HPos::Right);
    }
    for (series, points) in &formulas {
        let is_highlighted = experiment.series[*series].name == display.highlighted;
        let path: Vec<(f64, f64)> = points.iter().map(|&(x, y)| axes.to_px(x, y)).collect();
        canvas.line(&path, if is_highlighted { PlotColor::Accent } else { PlotColor::Faint }, 1.5, (2.0, 3.0));
    }
    let mut hotspots = Vec::new();
    let mut dash_index = 0;
    // Draw the highlighted series last, on top of the others.
    let mut order: Vec<usize> = (0..lines.len()).collect();
    order.sort_by_key(|&series| experiment.series[series].name == display.highlighted);
    for series in order {
        let dots = &lines[series];
        let is_highlighted = experiment.series[series].name == display.highlighted;
        let color = PlotColor::for_series(is_highlighted);
        let path: Vec<(f64, f64)> = dots.iter().map(|dot| axes.to_px(dot.x, dot.y)).collect();
        let has_formula = formulas.iter().any(|(formula_series, _)| *formula_series == series);
        if path.len() > 1 && !has_formula {
            let style = if is_highlighted { SOLID } else { DASHES[dash_index % DASHES.len()] };
            canvas.line(&path, color, if is_highlighted { 3.0 } else { 1.5 }, style);
            dash_index += 1;
        }
        for dot in dots {
            let (x, y) = axes.to_px(dot.x, dot.y);
            let [low, high] = [dot.low, dot.high].map(|end| axes.y.to_px(end).clamp(axes.y.to, axes.y.from));
            if low - high > 3.0 {
                canvas.line(&[(x, low), (x, high)], color, 1.5, SOLID);
            }
            canvas.dot((x, y), if is_highlighted { 5.0 } else { 4.0 }, color, is_highlighted);
            let description = dot.description.clone();
            hotspots.push(Hotspot { x, y, case: dot.case, metric: 0, value: dot.value, description });
        }
    }
    label_lines(canvas, &axes, experiment, &lines, &formulas);
    hotspots
}

fn series_dots(experiment: &Experiment, results: &[CaseResults], series: usize, metric: Metric) -> Vec<Dot> {
    let dot_at = |point: usize| {
        let case = experiment.case_at(series, point)?;
        let summary = Summary::new(metric, results.get(case)?.values(0));
        let name = experiment.case_name(case);
        let x = x_value(experiment, point);
        if metric.is_incident() {
            let readings = Readings::new(experiment, results);
            let share = readings.of_case(case)?.value;
            let (low, high) = summary.proportion_interval.unwrap_or((share, share));
            let (description, value) = (format!("{name}: {}", readings.format(share)), summary.max?);
            return Some(Dot { case, x, y: share as f64, low: low as f64, high: high as f64, value, description });
        }
        let median = summary.median()?;
        let low = summary.median_interval.map_or(median, |interval| interval.low) as f64;
        let high = summary.median_interval.and_then(|interval| interval.high).unwrap_or(median) as f64;
        let description = t!("lab-plot-named-median", name, median = format_metric(metric, median));
        Some(Dot { case, x, y: median as f64, low, high, value: median, description })
    };
    (0..experiment.points.len()).filter_map(dot_at).collect()
}

/// The x coordinate, in data units, of the experiment's x-axis point at index `point`: the value of the varied
/// parameter, or the index itself if the parameter isn't numeric.
fn x_value(experiment: &Experiment, point: usize) -> f64 {
    experiment.points[point].x.map_or(point as f64, |x| x as f64)
}

fn fit_axes(canvas: &PlotCanvas, experiment: &Experiment, lines: &[Vec<Dot>], formulas: &[Formula]) -> Axes {
    let display = &experiment.display;
    let metric = experiment.metrics[0];
    let x_values = (0..experiment.points.len()).map(|point| x_value(experiment, point));
    let x = Scale::fit(x_values, display.log_x, x_unit(experiment), TIGHT);
    let dots = lines.iter().flatten().flat_map(|dot| [dot.y, dot.low, dot.high]);
    let formula_values = formulas.iter().flat_map(|(_, points)| points.iter().map(|&(_, y)| y));
    let unit = match metric.unit() {
        Unit::Time => AxisUnit::Time,
        Unit::Count if !metric.is_incident() => AxisUnit::Count,
        Unit::Count | Unit::Boolean => AxisUnit::Proportion,
    };
    let y = Scale::fit(dots.chain(formula_values), display.log_y, unit, PREFER_ZERO);
    let name_widths = experiment.series.iter().map(|series| canvas.text_width(&series.name, false));
    let margin = name_widths.fold(0.0, f64::max) / canvas.rem + 1.4;
    // On a phone, the lines are numbered and a legend is shown below the plot.
    let margin = if is_narrow(canvas) { 1.8 } else { margin };
    Axes::new(canvas, x, y, margin)
}

/// Infers the x axis unit from the label of the first x value: `1%` is a proportion, `5ms` a time, and `3` a count.
fn x_unit(experiment: &Experiment) -> AxisUnit {
    let first = experiment.points.first().map_or("", |point| point.name.as_str());
    if first.contains('%') {
        AxisUnit::Proportion
    } else if first.ends_with('s') || first.ends_with("min") || first.ends_with('h') {
        AxisUnit::Time
    } else {
        AxisUnit::Count
    }
}

/// Returns the (x, y) points of a line to compare with the simulated series at index `series`, if the experiment file
/// lists them or names a formula, so that no trials are needed. Returns `None` for data measured on real clusters.
fn formula_points(experiment: &Experiment, series: usize, points: &ReferencePoints) -> Option<Vec<(f64, f64)>> {
    if let ReferencePoints::Inline(points) = points {
        return Some(points.iter().map(|&(x, y)| (x as f64, y as f64)).collect());
    }
    let ReferencePoints::Formula(id) = points else { return None };
    let first = &experiment.cases.get(experiment.case_at(series, 0)?)?.scenario;
    if id == "split" {
        let last = experiment.points.last().and_then(|point| point.x).unwrap_or(0);
        // Sample 40 intervals for a smooth line. `x` is the latency as a fraction of the timeout range.
        let xs = (0..=40).map(|step| last * step / 40);
        return Some(xs.map(|x| (x as f64, split_vote_ppm(first, x) as f64)).collect());
    }
    let evaluate = |point: &Point| {
        let x = point.x?;
        Some((x as f64, formulas::message_count(id, x)? as f64))
    };
    Some(experiment.points.iter().filter_map(evaluate).collect())
}

/// The predicted probability of a split vote, in parts per million, among the nodes that are up at the start of
/// `scenario`. `x` is the one-way latency, in millionths of the width of the election timeout range.
pub fn split_vote_ppm(scenario: &Scenario, x: u64) -> u64 {
    let down = scenario.initial.iter().filter(|initial| initial.down).count() as u64;
    let nodes = u64::from(scenario.nodes);
    formulas::split_vote_ppm(nodes, nodes - down, x)
}

/// Labels each line at its right end, spreading out labels that would overlap.
fn label_lines(canvas: &PlotCanvas, axes: &Axes, experiment: &Experiment, lines: &[Vec<Dot>], formulas: &[Formula]) {
    let mut ends: Vec<(usize, f64, f64)> = Vec::new();
    for (series, dots) in lines.iter().enumerate() {
        let formula_end = formulas.iter().find(|(other, _)| *other == series).and_then(|(_, points)| points.last());
        let end = dots.last().map(|dot| (dot.x, dot.y)).or(formula_end.copied());
        if let Some((x, y)) = end {
            let (x, y) = axes.to_px(x, y);
            ends.push((series, x, y));
        }
    }
    ends.sort_by(|a, b| a.2.total_cmp(&b.2));
    let line_height = 1.05 * canvas.rem;
    let mut label_ys: Vec<f64> = ends.iter().map(|&(_, _, y)| y).collect();
    for index in 1..label_ys.len() {
        label_ys[index] = label_ys[index].max(label_ys[index - 1] + line_height);
    }
    // Move labels back up if they were pushed below the x axis.
    let overflow = label_ys.last().map_or(0.0, |&last| (last - axes.y.from).max(0.0));
    let mut ceiling = f64::INFINITY;
    for label_y in label_ys.iter_mut().rev() {
        *label_y = (*label_y).min(ceiling).min(if ceiling.is_infinite() { *label_y - overflow } else { ceiling });
        ceiling = *label_y - line_height;
    }
    for (&(series, x, y), &label_y) in ends.iter().zip(&label_ys) {
        let is_highlighted = experiment.series[series].name == experiment.display.highlighted;
        let start = axes.x.to + if is_narrow(canvas) { 0.6 } else { 0.9 } * canvas.rem;
        if (label_y - y).abs() > 4.0 {
            canvas.line(&[(x + 7.0, y), (start - 3.0, label_y)], PlotColor::Grid, 1.0, SOLID);
        }
        let number = (series + 1).to_string();
        let name = if is_narrow(canvas) { &number } else { &experiment.series[series].name };
        canvas.text(name, (start, label_y), is_highlighted, PlotColor::for_series(is_highlighted), HPos::Left);
    }
}

/// Whether the canvas is narrower than 36 rem, the stylesheet's narrowest breakpoint.
fn is_narrow(canvas: &PlotCanvas) -> bool {
    canvas.width < 36.0 * canvas.rem
}
