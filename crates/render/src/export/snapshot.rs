//! Exports one instant of a run as an SVG image of the stage, with its headline, legend and recent events.

use super::foreign_text::render_caption_line;
use super::image_size::ImageSize;
use super::stage_area::StageArea;
use super::svg_document::{ExportContext, render_document};
use crate::model::{fmt_num, render_text, wrap_text};
use crate::picture::Font;
use conclave_engine::sim::Simulation;
use conclave_text::headline::{Headline, Severity};
use conclave_text::messages::captions::timestamp;
use std::fmt::Write;

pub const HEADER_HEIGHT_PX: f64 = 76.0;

/// Renders the cluster's current state and a one-sentence summary as a standalone SVG document.
pub fn export_snapshot(sim: &dyn Simulation, context: &ExportContext) -> String {
    let area = StageArea::new(context);
    let stage = area.render(sim, context, context.image_size.header_height());
    let body = format!("{}\n{stage}", area.story(sim, context, sim.now()));
    let description = context.description(sim);
    let size = area.image_size(context.image_size, 0.0);
    area.document(context, size, &timestamp(sim.now()), &description, area.small_screen_css(), &body)
}

/// Renders the current state without the headline or alt text, which would give away the answer to an exercise.
pub fn export_snapshot_without_headline(sim: &dyn Simulation, context: &ExportContext) -> String {
    let context = &ExportContext { figure: None, ..context.clone() };
    let body = StageArea::new(context).render(sim, context, 0.0);
    let image_size = context.image_size;
    let size = (image_size.width(), image_size.stage_height() + image_size.footer_height());
    render_document(context, size, &timestamp(sim.now()), "", "", &body)
}

pub fn render_desktop_headline(summary: &Headline) -> String {
    render_headline(summary, ImageSize::Desktop)
}

/// Draws the headline: a one-sentence summary of the state, and its explanation.
pub fn render_headline(summary: &Headline, image_size: ImageSize) -> String {
    let is_alert = summary.severity > Severity::Normal;
    let mut svg = String::new();
    if is_alert {
        let _ = write!(svg, "<rect class=\"alarm-bar\" width=\"{}\" height=\"4\"/>", fmt_num(image_size.width()));
    }
    let class = if is_alert { "title alarm-words" } else { "title" };
    let (title_chars, explanation_chars, max_lines) = image_size.headline_limits();
    let titles = wrap_text(&summary.title, title_chars, 2);
    let mut y = 32.0;
    for line in &titles {
        svg.push_str(&render_text(class, 20.0, y, line));
        y += 24.0;
    }
    y -= 2.0;
    for line in &wrap_text(&summary.details, explanation_chars, max_lines - titles.len()) {
        svg.push_str(&render_text("why", 20.0, y, line));
        y += 18.0;
    }
    svg
}

/// Draws an author's caption in the headline's place, in the largest font that fits.
pub(super) fn render_caption(caption: &str, image_size: ImageSize) -> String {
    let (width, height) = (image_size.width() - 40.0, image_size.header_height() - 12.0);
    let line_count = |size: f64| Font::bold(size).wrap(caption, width).len() as f64;
    let size = [22.0, 18.0, 16.0, 14.0].into_iter().find(|&size| 1.25 * size * line_count(size) <= height);
    let size = size.unwrap_or(12.0);
    let line = |(row, line): (usize, &String)| {
        let y = fmt_num(10.0 + size + 1.25 * size * row as f64);
        let attributes = format!("class=\"bold\" x=\"20\" y=\"{y}\" style=\"font-size:{size}px\"");
        render_caption_line(caption, line, Font::bold(size), width, &attributes)
    };
    Font::bold(size).wrap(caption, width).iter().enumerate().map(line).collect()
}
