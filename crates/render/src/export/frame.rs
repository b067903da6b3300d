//! Draws one frame of a video-like export, such as a GIF: a still image with a clock and a progress bar.

use super::foreign_text::fit_labels;
use super::stage_area::StageArea;
use super::svg_document::{ExportContext, render_footer, render_ground};
use crate::model::{fmt_num, format_ms, render_text};
use crate::span::TimeSpan;
use crate::stylesheet::build_stylesheet;
use conclave_engine::sim::{Micros, Simulation};
use conclave_text::messages::captions::time_range;

/// How a frame relates to the rest of its animation.
#[derive(Clone, Copy)]
pub struct FrameOptions<'a> {
    /// The simulated time that the whole animation covers.
    pub span: TimeSpan,
    /// The time of the frame in its story, which chooses the caption.
    pub at: Micros,
    /// The fraction of the animation's playing time that has passed, from 0 to 1.
    pub progress: f64,
    /// A note on the playback speed, shown above the clock. May be empty.
    pub speed_note: &'a str,
    pub shows_messages: bool,
}

/// The (width, height) in pixels of the frames that `render_frame` draws for `context`.
pub fn frame_size(context: &ExportContext) -> (f64, f64) {
    StageArea::new(context).image_size(context.image_size, context.image_size.clock_height())
}

/// Renders the cluster's current state and its headline as markup for `frame_document`.
pub fn render_frame(sim: &dyn Simulation, context: &ExportContext, options: FrameOptions) -> String {
    let size = context.image_size;
    let (width, height) = frame_size(context);
    let area = StageArea::new(context);
    let bottom = height - if area.figure.is_some() { 0.0 } else { size.footer_height() };
    // A phone image has a separate row for the clock, with room for the note beside it.
    let note = match size.clock_height() > 0.0 {
        true => render_text("small end", width - 20.0, bottom - 12.0, options.speed_note),
        false => render_text("small", area.clock_x(), bottom - 32.0, options.speed_note),
    };
    let bar = |class: &str, length: f64| {
        format!("<rect class=\"{class}\" y=\"{}\" width=\"{}\" height=\"3\"/>", fmt_num(bottom - 3.0), fmt_num(length))
    };
    let clock = [render_text("bold", area.clock_x(), bottom - 12.0, &format_ms(sim.now())), note].join("\n");
    let body = [
        render_ground((width, height)),
        area.story(sim, context, options.at),
        area.render_with(sim, context, size.header_height(), options.shows_messages),
        if area.figure.is_some() { String::new() } else { clock },
        bar("whole", width),
        bar("past", width * options.progress),
    ]
    .join("\n");
    if area.figure.is_some() {
        return fit_labels(&body);
    }
    let title = format!("{}, {}", context.signature(), time_range(options.span.from, options.span.to));
    body + &render_footer(&context.link, width, height, &title)
}

/// Wraps the markup of frames in an SVG document of `size` (width, height), with the styles that it needs.
pub fn frame_document(context: &ExportContext, size: (f64, f64), markup: &str) -> String {
    let [width, height] = [size.0, size.1].map(fmt_num);
    let css = build_stylesheet(markup, &context.sheets, context.theme);
    format!(
        "<svg xmlns=\"http://www.w3.org/2000/svg\" class=\"stage\" viewBox=\"0 0 {width} {height}\" width=\"{width}\" height=\"{height}\"><style>{css}</style>{markup}</svg>"
    )
}
