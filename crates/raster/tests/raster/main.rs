//! Tests of GIF and PNG export.

mod assembly;
mod pixels;
mod timing;

use conclave_engine::playback::Recording;
use conclave_formats::RunSource;
use conclave_raster::{Clip, Frame, PixelSize, Rasterizer, choose_span};
use conclave_render::Theme;
use conclave_render::export::{BUNDLED_STYLESHEETS, ExportContext, frame_document, frame_size};

const FAILOVER: &str = include_str!("../../../../docs/examples/failover.yaml");
const FENCED_WRITE: &str = include_str!("../../../../docs/examples/fenced-write.yaml");

/// The run that a scenario file, a link or a built-in name describes.
fn recording(source: &str) -> Recording {
    RunSource::parse(source).expect("a valid run").recordings.remove(0)
}

fn context(recording: &Recording, theme: Theme) -> ExportContext<'static> {
    ExportContext::new(recording, "", BUNDLED_STYLESHEETS, theme)
}

/// Draws all of `frame`, and returns four bytes per pixel.
fn draw_whole(rasterizer: &Rasterizer, frame: &Frame, context: &ExportContext, size: PixelSize) -> Vec<u8> {
    rasterizer.rgba(&frame_document(context, frame_size(context), &frame.markup), size).expect("pixels")
}

fn default_clip(recording: &Recording) -> Clip {
    let chosen = choose_span(recording, None, None).expect("a default span");
    Clip::plan(recording, chosen.span).expect("a default span fits the limits")
}
