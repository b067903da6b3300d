//! The pixel formats of `conclave-cli export`: GIF and PNG.

use crate::output::{print_stderr, sanitize};
use crate::progress::progress_bar;
use conclave_engine::playback::Recording;
use conclave_engine::sim::{MILLISECOND, Micros, Simulation};
use conclave_raster::{Clip, Frame, GifEncoder, PixelSize, RasterError, Rasterizer, choose_span, still_image};
use conclave_render::export::ExportContext;
use rayon::prelude::*;
use std::error::Error;

/// How many frames are drawn in parallel and held in memory before they are compressed.
const BATCH_SIZE: usize = 16;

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
    let (rasterizer, size) = (Rasterizer::default(), PixelSize::of_frames(context, width));
    let mut encoder = GifEncoder::new(context, size);
    let mut frames = clip.frames(context);
    let progress = progress_bar(clip.frame_count() as u64, "{pos}/{len} frames");
    for _ in 0..clip.frame_count().div_ceil(BATCH_SIZE) {
        let batch: Vec<Frame> = frames.by_ref().take(BATCH_SIZE).collect();
        let pictures: Result<Vec<_>, _> = batch.par_iter().map(|frame| rasterizer.rgba(&frame.svg, size)).collect();
        for (frame, rgba) in batch.iter().zip(pictures?) {
            encoder.add_frame(&rgba, frame.duration);
            progress.inc(1);
        }
    }
    drop(progress);
    warn_about_missing_characters(&rasterizer);
    Ok(encoder.finish())
}

fn warn_about_missing_characters(rasterizer: &Rasterizer) {
    let missing = sanitize(&rasterizer.missing_characters());
    if !missing.is_empty() {
        print_stderr(format_args!(
            "warning: no installed font has the characters {missing}, so they appear as boxes; install a font that has them, or export an SVG"
        ));
    }
}
