//! Plots the cumulative distribution of a time metric: one curve per case, next to published and measured references.

use super::Hotspot;
use super::axes::Axes;
use super::canvas::{DASHES, PlotCanvas, PlotColor, SOLID};
use crate::ui::features::experiments::loader::LoadedExperiment;
use conclave_engine::lab::statistics::quantile;
use conclave_engine::lab::{CENSORED, ReferencePoints, sorted_values};
use conclave_render::plot_scale::{AxisUnit, Scale, TIGHT};
use conclave_state::lab::case_results::CaseResults;
use conclave_state::lab::label_placement::LabelPlacer;
use conclave_text::messages::{format_metric, format_share, lab_page};
use conclave_text::t;
use plotters::style::text_anchor::HPos;

/// Curves are downsampled to about this many points, since more wouldn't be visible.
const MAX_POINTS: usize = 240;
const FULL_PPM: f64 = 1e6;

/// The cumulative distribution curve for one case (one configuration in the experiment).
struct Curve {
    case: usize,
    name: String,
    /// The value measured in each trial, sorted. Censored trials, which hit the time limit, come last.
    values: Vec<u64>,
    is_highlighted: bool,
}

impl Curve {
    fn uncensored(&self) -> &[u64] {
        &self.values[..self.values.partition_point(|&value| value < CENSORED)]
    }
}

pub fn draw(canvas: &PlotCanvas, loaded: &LoadedExperiment, results: &[CaseResults]) -> Vec<Hotspot> {
    let experiment = &loaded.experiment;
    let curves = results.iter().enumerate().map(|(case, results)| {
        let name = experiment.case_name(case);
        let is_highlighted = name == experiment.display.highlighted;
        Curve { case, name, values: sorted_values(results.values(0)), is_highlighted }
    });
    let mut curves: Vec<Curve> = curves.collect();
    let axes = fit_axes(canvas, loaded, &curves);
    let x_label = if experiment.display.x_label.is_empty() { t!("lab-plot-time") } else { &experiment.display.x_label };
    axes.draw(canvas, x_label, t!("lab-plot-share-finished"));
    let mut labels = LabelPlacer::new(axes.x.from, axes.y.to - 4.0, canvas.width, axes.y.from);
    let mut hotspots = Vec::new();
    draw_references(canvas, &axes, loaded, &mut labels);
    // Draw the highlighted curve last, on top of the others.
    curves.sort_by_key(|curve| curve.is_highlighted);
    let mut dash_index = 0;
    for curve in &curves {
        let path = step_path(curve.uncensored(), curve.values.len(), &axes);
        if path.len() < 2 {
            continue;
        }
        if curve.is_highlighted {
            canvas.line(&path, PlotColor::Accent, 3.0, SOLID);
        } else {
            canvas.line(&path, PlotColor::Soft, 1.5, DASHES[dash_index % DASHES.len()]);
            dash_index += 1;
        }
        labels.avoid(&path);
        hotspots.extend(curve_hotspots(&axes, curve, loaded));
    }
    for curve in curves.iter().rev() {
        draw_label(canvas, &axes, curve, loaded, &mut labels);
    }
    hotspots
}

fn fit_axes(canvas: &PlotCanvas, loaded: &LoadedExperiment, curves: &[Curve]) -> Axes {
    let display = &loaded.experiment.display;
    let limit = loaded.experiment.cases.iter().map(|case| case.plan.limit).max().unwrap_or(0) as f64;
    let mut values: Vec<f64> = Vec::new();
    for curve in curves {
        let uncensored = curve.uncensored();
        let last = uncensored.len().saturating_sub(1);
        // On a linear axis, the slowest 0.5% would squeeze the rest into a corner.
        let max_index = if display.log_x { last } else { last * 995 / 1_000 };
        values.extend([0, max_index].iter().filter_map(|&index| uncensored.get(index)).map(|&micros| micros as f64));
    }
    for (reference, measured) in display.references.iter().zip(&loaded.measured) {
        if let ReferencePoints::Inline(points) = &reference.points {
            values.extend(points.iter().map(|&(x, _)| x as f64).filter(|&x| x <= limit));
        }
        values.extend(measured.first().into_iter().chain(measured.last()).map(|&micros| micros as f64));
    }
    let x = Scale::fit(values.into_iter(), display.log_x, AxisUnit::Time, TIGHT);
    let y = Scale { low: 0.0, high: FULL_PPM, is_log: false, unit: AxisUnit::Proportion, from: 0.0, to: 1.0 };
    Axes::new(canvas, x, y, 1.5)
}

/// Returns the pixel coordinates of a downsampled CDF step curve. `uncensored` holds the values of those of the `total`
/// trials that finished within the time limit.
fn step_path(uncensored: &[u64], total: usize, axes: &Axes) -> Vec<(f64, f64)> {
    let mut path = Vec::new();
    let Some(&first) = uncensored.first() else { return path };
    path.push(axes.to_px(first as f64, 0.0));
    let stride = (uncensored.len() / MAX_POINTS).max(1);
    let mut previous_count = 0;
    for index in (0..uncensored.len()).filter(|index| index % stride == 0 || index + 1 == uncensored.len()) {
        let (x, y) = axes.to_px(uncensored[index] as f64, (index + 1) as f64 / total as f64 * FULL_PPM);
        if x > axes.x.to + 0.5 {
            break;
        }
        if uncensored.len() <= MAX_POINTS {
            path.push((x, axes.y.to_px(previous_count as f64 / total as f64 * FULL_PPM)));
        }
        path.push((x, y));
        previous_count = index + 1;
    }
    // Extend the curve horizontally to the edge, since some trials may not finish within the plotted range.
    if let Some(&(x, y)) = path.last()
        && (uncensored.len() < total || x < axes.x.to)
    {
        path.push((axes.x.to, y));
    }
    path
}

fn curve_hotspots(axes: &Axes, curve: &Curve, loaded: &LoadedExperiment) -> Vec<Hotspot> {
    let uncensored = curve.uncensored();
    let stride = (uncensored.len() / 80).max(1);
    let metric = loaded.experiment.metrics[0];
    let indexes = (0..uncensored.len()).filter(|index| index % stride == 0 || index + 1 == uncensored.len());
    let hotspot = |index: usize| {
        let ppm = (index + 1) as u64 * 1_000_000 / curve.values.len() as u64;
        let (x, y) = axes.to_px(uncensored[index] as f64, ppm as f64);
        let name = if curve.name.is_empty() { String::new() } else { format!("{}: ", curve.name) };
        let description =
            t!("lab-plot-within", name, share = format_share(ppm), time = format_metric(metric, uncensored[index]));
        Hotspot { x, y, case: curve.case, metric: 0, value: uncensored[index], description }
    };
    indexes.map(hotspot).filter(|hotspot| hotspot.x <= axes.x.to + 1.0).collect()
}

fn draw_references(canvas: &PlotCanvas, axes: &Axes, loaded: &LoadedExperiment, labels: &mut LabelPlacer) {
    let display = &loaded.experiment.display;
    let mut legend_items: Vec<&str> = Vec::new();
    for (reference, measured) in display.references.iter().zip(&loaded.measured) {
        let color = if reference.compared_to == display.highlighted { PlotColor::Accent } else { PlotColor::Faint };
        match &reference.points {
            ReferencePoints::Inline(points) => {
                for &(x, y) in points {
                    let at = axes.to_px(x as f64, y as f64);
                    if at.0 >= axes.x.from && at.0 <= axes.x.to {
                        canvas.dot(at, 4.0, color, false);
                        labels.avoid(&[(at.0 - 8.0, at.1), (at.0 + 8.0, at.1)]);
                    }
                }
                push_unique(&mut legend_items, t!("lab-plot-legend-published"));
            }
            ReferencePoints::Measured { .. } => {
                let path = step_path(measured, measured.len(), axes);
                canvas.line(&path, color, 1.5, (2.0, 2.0));
                labels.avoid(&path);
                push_unique(&mut legend_items, t!("lab-plot-legend-measured"));
            }
            ReferencePoints::Formula(_) => {}
        }
    }
    if !legend_items.is_empty() {
        let text = lab_page::legend(&legend_items);
        canvas.text(&text, (axes.x.to, 0.7 * canvas.rem), false, PlotColor::Soft, HPos::Right);
    }
}

fn push_unique<'a>(legend_items: &mut Vec<&'a str>, item: &'a str) {
    if !legend_items.contains(&item) {
        legend_items.push(item);
    }
}

/// Labels a curve with its name, the share of trials that hit the time limit and, if it is highlighted, its median.
fn draw_label(canvas: &PlotCanvas, axes: &Axes, curve: &Curve, loaded: &LoadedExperiment, labels: &mut LabelPlacer) {
    let uncensored = curve.uncensored();
    if curve.values.is_empty() {
        return;
    }
    let metric = loaded.experiment.metrics[0];
    let censored = curve.values.len() - uncensored.len();
    let censored_text = (censored > 0).then(|| {
        let limit = loaded.experiment.cases[curve.case].plan.limit;
        let share = format_share(censored as u64 * 1_000_000 / curve.values.len() as u64);
        t!("lab-plot-over-limit", share, time = format_metric(metric, limit))
    });
    let color = PlotColor::for_series(curve.is_highlighted);
    let quantile_point = |permille: usize| {
        let rank = (curve.values.len() * permille).div_ceil(1_000).max(1);
        uncensored.get(rank - 1).map(|&value| axes.to_px(value as f64, permille as f64 * 1_000.0))
    };
    let mut anchors: Vec<(f64, f64)> =
        [500, 620, 380, 740, 260, 860, 150, 930].into_iter().filter_map(quantile_point).collect();
    anchors.retain(|&(x, _)| x <= axes.x.to);
    let mut rows = vec![curve.name.as_str()];
    let median = curve.is_highlighted.then(|| quantile(&curve.values, 500)).flatten();
    let median_text = median.map(|median| t!("lab-plot-median", median = format_metric(metric, median)));
    rows.extend(median_text.as_deref());
    rows.extend(censored_text.as_deref());
    if let Some(median) = median {
        canvas.dot(axes.to_px(median as f64, FULL_PPM / 2.0), 5.0, PlotColor::Accent, true);
    }
    if anchors.is_empty() {
        // The curve is off the chart, so draw an arrow at the edge.
        let y = axes.y.to_px(uncensored.len() as f64 / curve.values.len() as f64 * FULL_PPM) - 0.7 * canvas.rem;
        let x = axes.x.to;
        canvas.line(&[(x - 26.0, y), (x, y)], color, 1.5, SOLID);
        canvas.line(&[(x - 7.0, y - 4.0), (x, y), (x - 7.0, y + 4.0)], color, 1.5, SOLID);
        anchors = vec![(x - 26.0, y), (x - 26.0, y - 2.0 * canvas.rem)];
    }
    canvas.label(labels, &rows, &anchors, color, curve.is_highlighted);
}
