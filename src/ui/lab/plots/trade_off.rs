//! Plots failover time against false elections, with one dot per parameter value and a mark at the knee.

use super::Hotspot;
use super::axes::Axes;
use super::canvas::{PlotCanvas, PlotColor, SOLID};
use super::label_placement::LabelPlacer;
use super::scale::{AxisUnit, PREFER_ZERO, Scale};
use crate::ui::lab::case_results::CaseResults;
use crate::ui::lab::loader::LoadedExperiment;
use conclave_engine::lab::statistics::{knee, quantile};
use conclave_engine::lab::{Experiment, Summary, sorted_values};
use conclave_engine::sim::{HOUR, SECOND};
use conclave_text::messages::{format_metric, lab_page};
use conclave_text::t;

#[derive(Clone, Debug, PartialEq)]
pub struct TradeOffPoint {
    pub case: usize,
    pub name: String,
    /// Median failover time in microseconds, taken from the first metric of the experiment's first series.
    pub failover: u64,
    /// Mean number of unnecessary elections per hour, taken from the second metric of the experiment's second series.
    pub false_elections: f64,
}

/// Returns the points that plot false elections against failover time, and the index of the knee (where the curve bends
/// most), if there is one.
pub fn compute_points(experiment: &Experiment, results: &[CaseResults]) -> (Vec<TradeOffPoint>, Option<usize>) {
    let point_at = |point: usize| {
        let (failover_case, quiet_case) = (experiment.case_at(0, point)?, experiment.case_at(1, point)?);
        let failover = quantile(&sorted_values(results.get(failover_case)?.values(0)), 500)?;
        let metric = *experiment.metrics.get(1)?;
        let false_elections = Summary::new(metric, results.get(quiet_case)?.values(1)).mean?;
        let duration = experiment.cases[quiet_case].plan.limit.max(1);
        let per_hour = false_elections as f64 / 1_000.0 * HOUR as f64 / duration as f64;
        let name = experiment.points[point].name.clone();
        Some(TradeOffPoint { case: failover_case, name, failover, false_elections: per_hour })
    };
    let points: Vec<TradeOffPoint> = (0..experiment.points.len()).filter_map(point_at).collect();
    // Find the knee on a log scale, as drawn. Points with no false elections have no logarithm.
    let nonzero = points.iter().filter(|point| point.false_elections > 0.0);
    let curve: Vec<(f64, f64)> = nonzero.map(|point| (point.failover as f64, point.false_elections.ln())).collect();
    let knee_index = knee(&curve);
    (points, knee_index)
}

pub fn draw(canvas: &PlotCanvas, loaded: &LoadedExperiment, results: &[CaseResults]) -> Vec<Hotspot> {
    let experiment = &loaded.experiment;
    let display = &experiment.display;
    let (points, knee_index) = compute_points(experiment, results);
    // Until there are results, placeholder values give the axes sensible ticks.
    let placeholder_ys: &[f64] = if points.is_empty() { &[1.0, 100.0] } else { &[] };
    let placeholder_x = if points.is_empty() { SECOND as f64 } else { 0.0 };
    let failovers = points.iter().map(|point| point.failover as f64);
    let x = Scale::fit(failovers.chain([0.0, placeholder_x]), false, AxisUnit::Time, PREFER_ZERO);
    let rates = || points.iter().map(|point| point.false_elections);
    let min = rates().filter(|&rate| rate > 0.0).fold(f64::INFINITY, f64::min);
    let floor = if rates().any(|rate| rate == 0.0) && min.is_finite() { min / 3.0 } else { min };
    let y_values = rates().chain([floor]).chain(placeholder_ys.iter().copied());
    let y = Scale::fit(y_values, display.log_y, AxisUnit::Count, PREFER_ZERO);
    let axes = Axes::new(canvas, x, y, 3.0);
    axes.draw(canvas, &display.x_label, &display.y_label);
    let to_px = |point: &TradeOffPoint| axes.to_px(point.failover as f64, point.false_elections.max(floor));
    let path: Vec<(f64, f64)> = points.iter().map(to_px).collect();
    if path.len() > 1 {
        canvas.line(&path, PlotColor::Soft, 2.0, SOLID);
    }
    let mut labels = LabelPlacer::new(axes.x.from, axes.y.to - 8.0, canvas.width, axes.y.from);
    labels.avoid(&path);
    let mut hotspots = Vec::new();
    for (index, point) in points.iter().enumerate() {
        let (x, y) = to_px(point);
        let is_highlighted = point.name == display.highlighted;
        let is_knee = knee_index == Some(index);
        if is_knee {
            canvas.dot((x, y), 10.0, PlotColor::Strong, false);
        }
        canvas.dot(
            (x, y),
            if is_highlighted { 7.0 } else { 5.0 },
            PlotColor::for_series(is_highlighted),
            is_highlighted,
        );
        let name =
            if point.false_elections == 0.0 { t!("lab-plot-none", name = point.name) } else { point.name.clone() };
        let mut rows = vec![name.as_str()];
        rows.extend(is_knee.then_some(t!("lab-plot-knee")));
        labels.place(canvas, &rows, &[(x, y)], PlotColor::for_series(is_highlighted), is_highlighted || is_knee);
        let failover = format_metric(experiment.metrics[0], point.failover);
        let description = lab_page::trade_off_label(&point.name, &failover, point.false_elections.round() as u64);
        hotspots.push(Hotspot { x, y, case: point.case, metric: 0, value: point.failover, description });
    }
    hotspots
}
