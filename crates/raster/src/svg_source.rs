//! Adapts exported SVG for conversion to pixels, where links can't be clicked.

use conclave_engine::sim::Simulation;
use conclave_render::export::{ExportContext, ImageSize, MAX_LINK_CHARS, export_snapshot, frame_size};

/// The width of a GIF in pixels, unless the user picks another.
pub const DEFAULT_GIF_WIDTH: u16 = 800;

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct PixelSize {
    pub width: u16,
    pub height: u16,
}

impl PixelSize {
    /// The size of an animation's frames when they are scaled to `width`.
    pub fn of_frames(context: &ExportContext, width: u16) -> PixelSize {
        let (natural_width, natural_height) = frame_size(context);
        PixelSize { width, height: (natural_height * f64::from(width) / natural_width).round() as u16 }
    }
}

/// The SVG source of a PNG image of the cluster's current state.
pub fn still_image(sim: &dyn Simulation, context: &ExportContext) -> String {
    replace_missing_glyphs(&export_snapshot(sim, &raster_context(context)))
}

/// Removes the link to the run, unless the footer can print it in full for the viewer to type.
pub(crate) fn raster_context<'a>(context: &ExportContext<'a>) -> ExportContext<'a> {
    let link = &context.link;
    let is_printable =
        context.image_size == ImageSize::Desktop && link.starts_with("http") && link.len() <= MAX_LINK_CHARS;
    ExportContext { link: if is_printable { link.clone() } else { String::new() }, ..context.clone() }
}

/// Replaces the stage's symbols that the bundled font lacks with their usual substitutes, so that an ordinary image is
/// the same on every machine.
pub(crate) fn replace_missing_glyphs(svg: &str) -> String {
    svg.replace('✕', "×").replace('µ', "u").replace('\u{202f}', "\u{a0}")
}
