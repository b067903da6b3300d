//! Places labels directly next to plot lines, avoiding the lines and other labels.

use super::canvas::{PlotCanvas, PlotColor};
use plotters::style::text_anchor::HPos;

/// Where a label may go: whether it is to the right of its anchor, and its vertical offset in label heights.
const POSITIONS: [(bool, f64); 6] = [(true, 0.0), (false, 0.0), (true, -0.9), (false, -0.9), (true, 0.9), (false, 0.9)];

#[derive(Clone, Copy, Debug)]
struct Rect {
    left: f64,
    top: f64,
    right: f64,
    bottom: f64,
}

impl Rect {
    fn intersects(&self, other: &Rect) -> bool {
        self.left < other.right && other.left < self.right && self.top < other.bottom && other.top < self.bottom
    }

    fn contains(&self, (x, y): (f64, f64)) -> bool {
        x > self.left - 2.0 && x < self.right + 2.0 && y > self.top - 2.0 && y < self.bottom + 2.0
    }
}

/// Positions a plot's labels so that they avoid each other and the plotted lines.
pub struct LabelPlacer {
    bounds: Rect,
    placed: Vec<Rect>,
    line_points: Vec<(f64, f64)>,
}

impl LabelPlacer {
    /// Creates a placer that keeps labels within the given bounds.
    pub fn new(left: f64, top: f64, right: f64, bottom: f64) -> LabelPlacer {
        LabelPlacer { bounds: Rect { left, top, right, bottom }, placed: Vec::new(), line_points: Vec::new() }
    }

    /// Adds a line to avoid, interpolating it so that a label can't fit unnoticed between two points.
    pub fn avoid(&mut self, points: &[(f64, f64)]) {
        for pair in points.windows(2) {
            let ((x0, y0), (x1, y1)) = (pair[0], pair[1]);
            let steps = ((x1 - x0).abs().max((y1 - y0).abs()) / 6.0).ceil().clamp(1.0, 400.0);
            self.line_points.extend((0..steps as u32).map(|step| {
                let fraction = f64::from(step) / steps;
                (x0 + (x1 - x0) * fraction, y0 + (y1 - y0) * fraction)
            }));
        }
        self.line_points.extend(points.last());
    }

    /// Draws a label with the text lines `rows` next to whichever of `anchors` (candidate points, in pixels) gives the
    /// least overlap. `bold` applies only to the first line.
    pub fn place(&mut self, canvas: &PlotCanvas, rows: &[&str], anchors: &[(f64, f64)], color: PlotColor, bold: bool) {
        let line_height = canvas.rem * 1.05;
        let widths = rows.iter().enumerate().map(|(index, text)| canvas.text_width(text, bold && index == 0));
        let width = widths.fold(0.0, f64::max);
        let height = line_height * rows.len() as f64;
        let gap = 0.6 * canvas.rem;
        let mut best: Option<(f64, Rect, bool)> = None;
        for (rank, &(x, y)) in anchors.iter().enumerate() {
            for (on_right, offset) in POSITIONS {
                let left = if on_right { x + gap } else { x - gap - width };
                let top = y - height / 2.0 + offset * height;
                let rect = Rect { left, top, right: left + width, bottom: top + height };
                let cost = self.cost(&rect) + rank as f64 * 0.5 + f64::from(u8::from(offset != 0.0));
                if best.as_ref().is_none_or(|(best_cost, ..)| cost < *best_cost) {
                    best = Some((cost, rect, on_right));
                }
            }
        }
        let Some((_, rect, on_right)) = best else { return };
        canvas.fill((rect.left - 2.0, rect.top), (rect.right + 2.0, rect.bottom), PlotColor::Background);
        for (index, text) in rows.iter().enumerate() {
            let y = rect.top + line_height * (index as f64 + 0.5);
            let (x, align) = if on_right { (rect.left, HPos::Left) } else { (rect.right, HPos::Right) };
            canvas.text(text, (x, y), bold && index == 0, color, align);
        }
        self.placed.push(rect);
    }

    fn cost(&self, rect: &Rect) -> f64 {
        let Rect { left, top, right, bottom } = self.bounds;
        let outside = rect.left < left || rect.right > right || rect.top < top || rect.bottom > bottom;
        let overlaps = self.placed.iter().filter(|placed| placed.intersects(rect)).count();
        let crossed = self.line_points.iter().filter(|&&point| rect.contains(point)).count();
        f64::from(u8::from(outside)) * 1_000.0 + overlaps as f64 * 400.0 + crossed as f64 * 3.0
    }
}
