//! Plots failover time against spurious elections, with one dot per timeout and a mark on the recommended one.

use super::Hotspot;
use super::axes::Axes;
use super::canvas::{DASHES, PlotCanvas, PlotColor, SOLID};
use crate::ui::pages::lab::recommendation::TradeOff;
use conclave_engine::lab::Experiment;
use conclave_engine::lab::trade_off::TradeOffPoint;
use conclave_engine::sim::SECOND;
use conclave_render::plot_scale::{AxisUnit, PREFER_ZERO, Scale};
use conclave_state::lab::label_placement::LabelPlacer;
use conclave_text::messages::{format_metric, lab_page};
use conclave_text::t;

pub fn draw(canvas: &PlotCanvas, experiment: &Experiment, trade_off: &TradeOff) -> Vec<Hotspot> {
    let display = &experiment.display;
    let (points, limit) = (&trade_off.points, f64::from(trade_off.limit));
    // Until there are results, placeholder values give the axes sensible ticks.
    let placeholder_ys: &[f64] = if points.is_empty() { &[1.0, 100.0] } else { &[] };
    let placeholder_x = if points.is_empty() { SECOND as f64 } else { 0.0 };
    let failovers = points.iter().map(|point| point.failover as f64);
    let x = Scale::fit(failovers.chain([0.0, placeholder_x]), false, AxisUnit::Time, PREFER_ZERO);
    let rates = || points.iter().map(|point| point.spurious_per_hour);
    let has_zero_on_log_axis = display.log_y && rates().any(|rate| rate == 0.0);
    let min = rates().filter(|&rate| rate > 0.0).fold(limit, f64::min);
    let floor = if has_zero_on_log_axis { min / 3.0 } else { min };
    let y_values = rates().chain([floor, limit]).chain(placeholder_ys.iter().copied());
    let y = Scale {
        low_is_zero: has_zero_on_log_axis,
        ..Scale::fit(y_values, display.log_y, AxisUnit::Count, PREFER_ZERO)
    };
    let axes = Axes::new(canvas, x, y, 3.0);
    axes.draw(canvas, &display.x_label, &display.y_label);
    let to_px = |point: &TradeOffPoint| axes.to_px(point.failover as f64, point.spurious_per_hour.max(y.low));
    let path: Vec<(f64, f64)> = points.iter().map(to_px).collect();
    if path.len() > 1 {
        canvas.line(&path, PlotColor::Soft, 2.0, SOLID);
    }
    let mut labels = LabelPlacer::new(axes.x.from, axes.y.to - 8.0, canvas.width, axes.y.from);
    labels.avoid(&path);
    let limit_line = [(axes.x.from, axes.y.to_px(limit)), (axes.x.to, axes.y.to_px(limit))];
    canvas.line(&limit_line, PlotColor::Soft, 1.0, DASHES[1]);
    labels.avoid(&limit_line);
    canvas.label(&mut labels, &[t!("lab-plot-limit")], &limit_line[..1], PlotColor::Soft, false);
    let mut hotspots = Vec::new();
    let mut last_label = (f64::INFINITY, 0.0);
    for (index, point) in points.iter().enumerate() {
        let (x, y) = to_px(point);
        let is_recommended = trade_off.recommended == Some(index);
        if is_recommended {
            canvas.dot((x, y), 10.0, PlotColor::Strong, false);
        }
        canvas.dot(
            (x, y),
            if is_recommended { 7.0 } else { 5.0 },
            PlotColor::for_series(is_recommended),
            is_recommended,
        );
        let name =
            if point.spurious_per_hour == 0.0 { t!("lab-plot-none", name = point.name) } else { point.name.clone() };
        let mut rows = vec![name.as_str()];
        rows.extend(is_recommended.then_some(t!("lab-plot-recommended")));
        // Dots that nearly touch have no room for a label each.
        if is_recommended || (x - last_label.0).hypot(y - last_label.1) > 1.1 * canvas.rem {
            canvas.label(&mut labels, &rows, &[(x, y)], PlotColor::for_series(is_recommended), is_recommended);
            last_label = (x, y);
        }
        let failover = format_metric(experiment.metrics[0], point.failover);
        let description = lab_page::trade_off_label(&point.name, &failover, point.spurious_per_hour.round() as u64);
        hotspots.push(Hotspot { x, y, case: point.case, metric: 0, value: point.failover, description });
    }
    hotspots
}
