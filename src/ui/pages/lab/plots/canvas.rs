//! Drawing primitives for plots. Callers use CSS pixels, which are converted to device pixels for plotters.

use crate::ui::browser::media::root_font_size;
use conclave_state::lab::label_placement::LabelPlacer;
use leptos::prelude::{document, window};
use plotters::coord::Shift;
use plotters::drawing::{DrawingArea, IntoDrawingArea};
use plotters::element::{Circle, DashedPathElement, PathElement, Rectangle};
use plotters::style::text_anchor::{HPos, Pos, VPos};
use plotters::style::{Color, FontStyle, IntoFont, RGBColor, ShapeStyle, TextStyle};
use plotters_canvas::CanvasBackend;
use wasm_bindgen::JsCast;
use web_sys::{CanvasRenderingContext2d, HtmlCanvasElement};

/// The color roles of a plot, in the order of `PlotCanvas::colors`.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum PlotColor {
    Soft,
    Faint,
    Grid,
    Background,
    /// The plot's only saturated color, used for the highlighted curve or line.
    Accent,
}

impl PlotColor {
    pub fn for_series(is_highlighted: bool) -> Self {
        if is_highlighted { Self::Accent } else { Self::Soft }
    }
}

const FONT_FAMILY: &str = "\"Atkinson Hyperlegible Next\", system-ui, sans-serif";
const FONT_SIZE_REM: f64 = 0.8125;

/// A dash length and a gap length, in pixels. Zeros mean a solid line.
pub type Dash = (f64, f64);
pub const SOLID: Dash = (0.0, 0.0);
/// Dash patterns that distinguish a plot's lines without relying on color.
pub const DASHES: [Dash; 5] = [SOLID, (7.0, 4.0), (2.0, 3.0), (12.0, 4.0), (4.0, 8.0)];

pub struct PlotCanvas {
    area: DrawingArea<CanvasBackend, Shift>,
    pub width: f64,
    pub height: f64,
    /// The root font size in pixels, which scales all text.
    pub rem: f64,
    pixel_ratio: f64,
    colors: [RGBColor; 5],
}

impl PlotCanvas {
    /// Resizes the canvas to its layout size and clears it. Returns `None` if it is hidden or too small.
    pub fn new(canvas: &HtmlCanvasElement) -> Option<PlotCanvas> {
        let (width, height) = (f64::from(canvas.client_width()), f64::from(canvas.client_height()));
        if width < 60.0 || height < 60.0 {
            return None;
        }
        let pixel_ratio = window().device_pixel_ratio().clamp(1.0, 4.0);
        let device_size = ((width * pixel_ratio).round() as u32, (height * pixel_ratio).round() as u32);
        if (canvas.width(), canvas.height()) != device_size {
            canvas.set_width(device_size.0);
            canvas.set_height(device_size.1);
        }
        let root = document().document_element()?;
        let style = window().get_computed_style(&root).ok()??;
        let css_color = |name: &str| parse_hex_color(&style.get_property_value(name).unwrap_or_default());
        let rem = root_font_size();
        let colors = ["--ink-2", "--ink-3", "--line", "--sheet", "--term-1-ink"].map(css_color);
        let context = canvas.get_context("2d").ok()??.dyn_into::<CanvasRenderingContext2d>().ok()?;
        context.set_line_join("round");
        let area = CanvasBackend::with_canvas_object(canvas.clone())?.into_drawing_area();
        let plot = PlotCanvas { area, width, height, rem, pixel_ratio, colors };
        plot.fill((0.0, 0.0), (width, height), PlotColor::Background);
        Some(plot)
    }

    pub fn line(&self, points: &[(f64, f64)], color: PlotColor, width: f64, dash: Dash) {
        let path: Vec<(i32, i32)> = points.iter().map(|&point| self.to_device(point)).collect();
        let style = self.style(color, width);
        if dash == SOLID {
            let _ = self.area.draw(&PathElement::new(path, style));
        } else {
            let [dash_len, gap_len] = [dash.0, dash.1].map(|length| (length * self.pixel_ratio).round() as i32);
            let _ = self.area.draw(&DashedPathElement::new(path, dash_len, gap_len, style));
        }
    }

    pub fn dot(&self, at: (f64, f64), radius: f64, color: PlotColor, is_filled: bool) {
        let size = (radius * self.pixel_ratio).round() as i32;
        let fill = self.rgb(if is_filled { color } else { PlotColor::Background }).filled();
        let _ = self.area.draw(&Circle::new(self.to_device(at), size, fill));
        if !is_filled {
            let _ = self.area.draw(&Circle::new(self.to_device(at), size, self.style(color, 1.5)));
        }
    }

    pub fn fill(&self, from: (f64, f64), to: (f64, f64), color: PlotColor) {
        let _ = self.area.draw(&Rectangle::new([self.to_device(from), self.to_device(to)], self.rgb(color).filled()));
    }

    /// Draws text that is vertically centered on `at`.
    pub fn text(&self, text: &str, at: (f64, f64), bold: bool, color: PlotColor, align: HPos) {
        let font = (FONT_FAMILY, FONT_SIZE_REM * self.rem * self.pixel_ratio).into_font();
        let font = font.style(if bold { FontStyle::Bold } else { FontStyle::Normal });
        let rgb = self.rgb(color);
        let style = TextStyle::from(font).color(&rgb).pos(Pos::new(align, VPos::Center));
        let _ = self.area.draw_text(text, &style, self.to_device(at));
    }

    /// Draws a label with the text lines `rows` next to whichever of `anchors` (candidate points, in pixels) gives the
    /// least overlap. `bold` applies only to the first line.
    pub fn label(&self, placer: &mut LabelPlacer, rows: &[&str], anchors: &[(f64, f64)], color: PlotColor, bold: bool) {
        let line_height = self.rem * 1.05;
        let widths = rows.iter().enumerate().map(|(index, text)| self.text_width(text, bold && index == 0));
        let width = widths.fold(0.0, f64::max);
        let height = line_height * rows.len() as f64;
        let gap = 0.6 * self.rem;
        let Some((rect, on_right)) = placer.place((width, height), gap, anchors) else { return };
        self.fill((rect.left - 2.0, rect.top), (rect.right + 2.0, rect.bottom), PlotColor::Background);
        for (index, text) in rows.iter().enumerate() {
            let y = rect.top + line_height * (index as f64 + 0.5);
            let (x, align) = if on_right { (rect.left, HPos::Left) } else { (rect.right, HPos::Right) };
            self.text(text, (x, y), bold && index == 0, color, align);
        }
    }

    /// Estimates the width of `text`. Measuring it would cost a page layout for every label.
    pub fn text_width(&self, text: &str, bold: bool) -> f64 {
        let char_width = if bold { 0.54 } else { 0.5 };
        text.chars().count() as f64 * char_width * FONT_SIZE_REM * self.rem
    }

    fn to_device(&self, (x, y): (f64, f64)) -> (i32, i32) {
        ((x * self.pixel_ratio).round() as i32, (y * self.pixel_ratio).round() as i32)
    }

    fn rgb(&self, color: PlotColor) -> RGBColor {
        self.colors[color as usize]
    }

    fn style(&self, color: PlotColor, width: f64) -> ShapeStyle {
        self.rgb(color).stroke_width((width * self.pixel_ratio).round().max(1.0) as u32)
    }
}

/// Parses a hex color, such as `#4F46E5`.
fn parse_hex_color(text: &str) -> RGBColor {
    let digits = text.trim().trim_start_matches('#');
    let channel =
        |from: usize| digits.get(from..from + 2).and_then(|pair| u8::from_str_radix(pair, 16).ok()).unwrap_or(0);
    RGBColor(channel(0), channel(2), channel(4))
}
