//! Places labels directly next to plot lines, avoiding the lines and other labels.

use super::canvas::{PlotCanvas, PlotColor};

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

/// Tracks the labels placed so far and the lines to avoid.
pub struct LabelPlacer {
    bounds: Rect,
    placed: Vec<Rect>,
    lines: Vec<Vec<(f64, f64)>>,
}

impl LabelPlacer {
    /// Creates a placer that keeps labels within the given bounds.
    pub fn new(left: f64, top: f64, right: f64, bottom: f64) -> LabelPlacer {
        LabelPlacer { bounds: Rect { left, top, right, bottom }, placed: Vec::new(), lines: Vec::new() }
    }

    /// Adds a line to avoid, interpolating it so that a label can't fit unnoticed between two points.
    pub fn avoid(&mut self, points: &[(f64, f64)]) {
        let mut dense = Vec::new();
        for pair in points.windows(2) {
            let ((x0, y0), (x1, y1)) = (pair[0], pair[1]);
            let steps = ((x1 - x0).abs().max((y1 - y0).abs()) / 6.0).ceil().clamp(1.0, 400.0);
            dense.extend((0..steps as u32).map(|step| {
                let fraction = f64::from(step) / steps;
                (x0 + (x1 - x0) * fraction, y0 + (y1 - y0) * fraction)
            }));
        }
        dense.extend(points.last());
        self.lines.push(dense);
    }

    /// Draws a multi-line label next to whichever of the `anchors` gives the least overlap.
    pub fn place(
        &mut self,
        canvas: &PlotCanvas,
        rows: &[&str],
        anchors: &[(f64, f64)],
        color: PlotColor,
        bold_first: bool,
    ) {
        let size = 0.8125;
        let line_height = canvas.rem * 1.05;
        let widths =
            rows.iter().enumerate().map(|(index, text)| canvas.text_width(text, size, bold_first && index == 0));
        let width = widths.fold(0.0, f64::max);
        let height = line_height * rows.len() as f64;
        let gap = 0.6 * canvas.rem;
        let mut best: Option<(f64, Rect, bool)> = None;
        for (rank, &(x, y)) in anchors.iter().enumerate() {
            for (on_right, offset) in
                [(true, 0.0), (false, 0.0), (true, -0.9), (false, -0.9), (true, 0.9), (false, 0.9)]
            {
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
            let (x, align) = if on_right { (rect.left, 0.0) } else { (rect.right, 1.0) };
            canvas.text(text, (x, y), size, bold_first && index == 0, color, align);
        }
        self.placed.push(rect);
    }

    fn cost(&self, rect: &Rect) -> f64 {
        let outside = rect.left < self.bounds.left
            || rect.right > self.bounds.right
            || rect.top < self.bounds.top
            || rect.bottom > self.bounds.bottom;
        let overlaps = self.placed.iter().filter(|placed| placed.intersects(rect)).count();
        let crossed = self.lines.iter().flatten().filter(|&&point| rect.contains(point)).count();
        f64::from(u8::from(outside)) * 1_000.0 + overlaps as f64 * 400.0 + crossed as f64 * 3.0
    }
}
