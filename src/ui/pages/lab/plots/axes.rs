//! Lays out and draws a plot's grid, tick labels and axis titles.

use super::canvas::{PlotCanvas, PlotColor, SOLID};
use conclave_render::plot_scale::Scale;
use plotters::style::text_anchor::HPos;

/// The two scales that map data to the plot area.
#[derive(Clone, Copy, Debug)]
pub struct Axes {
    pub x: Scale,
    pub y: Scale,
}

impl Axes {
    /// Fits the scales to the canvas, with room for labels on the left and bottom, and `margin_rem` on the right.
    pub fn new(canvas: &PlotCanvas, x: Scale, y: Scale, margin_rem: f64) -> Axes {
        let rem = canvas.rem;
        let widest =
            y.ticks(5.0).iter().map(|&tick| canvas.text_width(&y.format_tick(tick), false)).fold(0.0, f64::max);
        let (left, right) = (widest + 1.0 * rem, canvas.width - margin_rem * rem);
        let (top, bottom) = (1.9 * rem, canvas.height - 3.1 * rem);
        Axes { x: x.with_pixel_range(left, right), y: y.with_pixel_range(bottom, top) }
    }

    pub fn draw(&self, canvas: &PlotCanvas, x_label: &str, y_label: &str) {
        let rem = canvas.rem;
        let (left, right, bottom, top) = (self.x.from, self.x.to, self.y.from, self.y.to);
        for tick in self.y.ticks(((bottom - top) / (3.0 * rem)).clamp(2.0, 8.0)) {
            let y = self.y.to_px(tick);
            canvas.line(&[(left, y), (right, y)], PlotColor::Grid, 1.0, SOLID);
            canvas.text(&self.y.format_tick(tick), (left - 0.5 * rem, y), false, PlotColor::Soft, HPos::Right);
        }
        let mut next_free_x = f64::NEG_INFINITY;
        for tick in self.x.ticks(((right - left) / (4.6 * rem)).clamp(2.0, 10.0)) {
            let x = self.x.to_px(tick);
            canvas.line(&[(x, top), (x, bottom)], PlotColor::Grid, 1.0, SOLID);
            let text = self.x.format_tick(tick);
            let half_width = canvas.text_width(&text, false) / 2.0;
            if x - half_width > next_free_x && x + half_width < canvas.width {
                canvas.text(&text, (x, bottom + 0.9 * rem), false, PlotColor::Soft, HPos::Center);
                next_free_x = x + half_width + 0.6 * rem;
            }
        }
        canvas.line(&[(left, bottom), (right, bottom)], PlotColor::Faint, 1.0, SOLID);
        canvas.text(x_label, ((left + right) / 2.0, bottom + 2.3 * rem), false, PlotColor::Soft, HPos::Center);
        canvas.text(y_label, (0.25 * rem, 0.7 * rem), false, PlotColor::Soft, HPos::Left);
    }

    pub fn to_px(self, x: f64, y: f64) -> (f64, f64) {
        (self.x.to_px(x), self.y.to_px(y))
    }
}
