//! Draws the lab's plots on a canvas with plotters, at the device's pixel density and in the theme's colors.
//!
//! Each plot type has a `draw` function that returns the plot's clickable hotspots.

mod axes;
pub mod canvas;
pub mod cdf;
pub mod line_chart;

/// A clickable point on a lab plot. It represents one trial (a single simulated run), which a click opens.
#[derive(Clone, PartialEq, Debug)]
pub struct Hotspot {
    /// Horizontal position, in CSS pixels from the left edge of the canvas.
    pub x: f64,
    pub y: f64,
    pub case: usize,
    /// Index of the plotted metric. With `case` (the configuration) and `value`, it identifies the trial that a click
    /// opens.
    pub metric: usize,
    pub value: u64,
    /// The text shown on hover.
    pub description: String,
}
