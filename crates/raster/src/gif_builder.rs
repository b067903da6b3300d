//! Assembles a GIF's frames from the pixels of their shapes. Only the areas in which a shape changed are redrawn.

use crate::atlas::{Atlas, ShapeCache, SharedBitmap};
use crate::bitmap::Alpha;
use crate::clip::Frame;
use crate::encoder::{GifEncoder, Tile};
use crate::pixel_area::PixelArea;
use crate::shapes::split_into_shapes;
use crate::svg_source::PixelSize;
use conclave_engine::sim::Micros;
use conclave_render::export::ExportContext;
use std::rc::Rc;

/// The frames in a batch have about this much markup. More would block a slow phone noticeably.
const BATCH_BYTES: usize = 80_000;

/// Makes a GIF in steps. The caller draws each atlas from `next_atlas`, and passes its pixels to `add_pixels`.
pub struct GifBuilder<'a> {
    context: &'a ExportContext<'a>,
    frames: Box<dyn Iterator<Item = Frame> + 'a>,
    cache: ShapeCache,
    /// The shapes and durations of the frames that wait for an atlas.
    batch: Vec<(Vec<SharedBitmap>, Micros)>,
    /// The shapes of the last finished frame.
    shown: Vec<SharedBitmap>,
    encoder: GifEncoder,
    finished_frames: usize,
}

impl<'a> GifBuilder<'a> {
    pub fn new(frames: impl Iterator<Item = Frame> + 'a, context: &'a ExportContext<'a>, size: PixelSize) -> Self {
        GifBuilder {
            context,
            frames: Box::new(frames.fuse()),
            cache: ShapeCache::new(context, size),
            batch: Vec::new(),
            shown: Vec::new(),
            encoder: GifEncoder::new(context, size),
            finished_frames: 0,
        }
    }

    /// Finishes the frames whose shapes have all been drawn, and returns the next shapes to draw. `None` means that the
    /// GIF is complete.
    pub fn next_atlas(&mut self) -> Option<Atlas> {
        while !self.cache.has_undrawn_shapes() {
            for (shapes, duration) in std::mem::take(&mut self.batch) {
                self.encode(shapes, duration);
            }
            self.start_batch();
            if self.batch.is_empty() {
                return None;
            }
        }
        Some(self.cache.next_atlas(self.context))
    }

    /// Takes the pixels of `atlas` at its size: four bytes each, row by row.
    ///
    /// # Panics
    /// Panics if `rgba` is too short.
    pub fn add_pixels(&mut self, atlas: Atlas, rgba: &[u8], alpha: Alpha) {
        self.cache.store(atlas, rgba, alpha);
    }

    pub fn finished_frames(&self) -> usize {
        self.finished_frames
    }

    /// Returns the contents of the GIF file.
    pub fn finish(self) -> Vec<u8> {
        self.encoder.finish()
    }

    fn start_batch(&mut self) {
        let mut bytes = 0;
        while bytes < BATCH_BYTES
            && let Some(Frame { markup, duration, .. }) = self.frames.next()
        {
            bytes += markup.len();
            let shapes = split_into_shapes(&markup).into_iter().map(|shape| self.cache.get(shape));
            self.batch.push((shapes.collect(), duration));
        }
    }

    fn encode(&mut self, shapes: Vec<SharedBitmap>, duration: Micros) {
        let draw = |area: PixelArea| {
            let mut pixels = vec![[0; 4]; area.pixel_count()];
            for bitmap in shapes.iter().filter_map(|shape| shape.get()) {
                bitmap.draw(&mut pixels, area);
            }
            Tile { area, rgba: pixels.into_flattened() }
        };
        let tiles: Vec<Tile> = changed_areas(&self.shown, &shapes).into_iter().map(draw).collect();
        self.encoder.add_frame(&tiles, duration);
        self.shown = shapes;
        self.finished_frames += 1;
    }
}

/// The areas of the shapes that appeared or disappeared, or that moved in front of others.
fn changed_areas(before: &[SharedBitmap], after: &[SharedBitmap]) -> Vec<PixelArea> {
    let mut changed: Vec<&SharedBitmap> = Vec::new();
    let mut unmatched = before;
    for shape in after {
        if let Some(found) = unmatched.iter().position(|old| Rc::ptr_eq(old, shape)) {
            changed.extend(&unmatched[..found]);
            unmatched = &unmatched[found + 1..];
        } else {
            changed.push(shape);
        }
    }
    changed.extend(unmatched);
    PixelArea::merge(changed.into_iter().filter_map(|shape| Some(shape.get()?.area)).collect())
}
