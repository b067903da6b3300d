//! The pixel formats of `conclave-cli export`: GIF and PNG.

use crate::output::{print_stderr, sanitize};
use crate::progress::progress_bar;
use conclave_engine::playback::Recording;
use conclave_engine::sim::{MILLISECOND, Micros, Simulation};
use conclave_raster::{Alpha, Clip, GifBuilder, PixelSize, RasterError, Rasterizer, Step, choose_span, still_image};
use conclave_render::export::ExportContext;
use std::error::Error;

pub fn render_png(sim: &dyn Simulation, context: &ExportContext, width: Option<u16>) -> Result<Vec<u8>, RasterError> {
    let rasterizer = Rasterizer::default();
    let png = rasterizer.png(&still_image(sim, context), width)?;
    warn_about_missing_characters(&rasterizer);
    Ok(png)
}

/// Renders the run between two simulated times as a GIF. A missing time is chosen to show the run's faults.
pub fn render_gif(
    recording: &Recording,
    (from, to): (Option<Micros>, Option<Micros>),
    context: &ExportContext,
    width: u16,
) -> Result<Vec<u8>, Box<dyn Error>> {
    let chosen = choose_span(recording, from, to)?;
    let clip = Clip::plan(recording, chosen.span)?;
    if chosen.is_shortened {
        let [from, to] = [chosen.span.from, chosen.span.to].map(|at| at / MILLISECOND);
        print_stderr(format_args!(
            "note: the GIF shows only part of the run (--from {from}ms --to {to}ms); use these options to change it"
        ));
    }
    let rasterizer = Rasterizer::default();
    let mut gif = GifBuilder::new(clip.frames(context), context, PixelSize::of_frames(context, width));
    let progress = progress_bar(clip.frame_count() as u64, "{pos}/{len} frames");
    loop {
        match gif.step() {
            Step::Continue => progress.set_position(gif.finished_frames() as u64),
            Step::Draw(atlas) => {
                let rgba = rasterizer.rgba(&atlas.svg, atlas.size)?;
                gif.add_pixels(atlas, &rgba, Alpha::Premultiplied);
            }
            Step::Finish => break,
        }
    }
    drop(progress);
    warn_about_missing_characters(&rasterizer);
    Ok(gif.finish())
}

fn warn_about_missing_characters(rasterizer: &Rasterizer) {
    let missing = sanitize(&rasterizer.missing_characters());
    if !missing.is_empty() {
        print_stderr(format_args!(
            "warning: no installed font has the characters {missing}, so they appear as boxes; install a font that has them, or export an SVG"
        ));
    }
}
