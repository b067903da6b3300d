//! Places labels directly next to plot lines, avoiding the lines and other labels.

/// Where a label may go: whether it is to the right of its anchor, and its vertical offset in label heights.
const POSITIONS: [(bool, f64); 6] = [(true, 0.0), (false, 0.0), (true, -0.9), (false, -0.9), (true, 0.9), (false, 0.9)];

#[derive(Clone, Copy, Debug)]
pub struct Rect {
    pub left: f64,
    pub top: f64,
    pub right: f64,
    pub bottom: f64,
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

    /// Reserves room for a label at the distance `gap` from whichever of `anchors` gives the least overlap. Returns
    /// that room, and whether it is to the right of its anchor.
    pub fn place(&mut self, (width, height): (f64, f64), gap: f64, anchors: &[(f64, f64)]) -> Option<(Rect, bool)> {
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
        let (_, rect, on_right) = best?;
        self.placed.push(rect);
        Some((rect, on_right))
    }

    fn cost(&self, rect: &Rect) -> f64 {
        let Rect { left, top, right, bottom } = self.bounds;
        let outside = rect.left < left || rect.right > right || rect.top < top || rect.bottom > bottom;
        let overlaps = self.placed.iter().filter(|placed| placed.intersects(rect)).count();
        let crossed = self.line_points.iter().filter(|&&point| rect.contains(point)).count();
        f64::from(u8::from(outside)) * 1_000.0 + overlaps as f64 * 400.0 + crossed as f64 * 3.0
    }
}
