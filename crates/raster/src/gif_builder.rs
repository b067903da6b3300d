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
use std::collections::VecDeque;
use std::rc::Rc;

/// The most frames whose new shapes are drawn together.
const MAX_BATCH_FRAMES: usize = 24;
/// A batch ends early once its new shapes have this much markup. Drawing more would block a slow phone noticeably.
const MAX_BATCH_BYTES: usize = 20_000;

/// What the caller of `GifBuilder::step` must do next.
pub enum Step {
    Continue,
    /// Convert the atlas to pixels, and pass them to `add_pixels`.
    Draw(Atlas),
    /// Call `finish`.
    Finish,
}

/// Makes a GIF in short steps, between which a browser can handle input.
pub struct GifBuilder<'a> {
    context: &'a ExportContext<'a>,
    frames: Box<dyn Iterator<Item = Frame> + 'a>,
    cache: ShapeCache,
    /// The shapes and durations of the frames that have been started.
    batch: VecDeque<(Vec<SharedBitmap>, Micros)>,
    is_batch_full: bool,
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
            batch: VecDeque::new(),
            is_batch_full: false,
            shown: Vec::new(),
            encoder: GifEncoder::new(context, size),
            finished_frames: 0,
        }
    }

    /// Starts one frame, packs one atlas or finishes one frame.
    pub fn step(&mut self) -> Step {
        if !self.is_batch_full
            && let Some(frame) = self.frames.next()
        {
            self.start(&frame);
            return Step::Continue;
        }
        if self.cache.undrawn_bytes() > 0 {
            return Step::Draw(self.cache.next_atlas(self.context));
        }
        let Some((shapes, duration)) = self.batch.pop_front() else { return Step::Finish };
        self.encode(shapes, duration);
        self.is_batch_full = !self.batch.is_empty();
        Step::Continue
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

    fn start(&mut self, frame: &Frame) {
        let shapes = split_into_shapes(&frame.markup).into_iter().map(|shape| self.cache.get(shape));
        self.batch.push_back((shapes.collect(), frame.duration));
        self.is_batch_full = self.batch.len() == MAX_BATCH_FRAMES || self.cache.undrawn_bytes() >= MAX_BATCH_BYTES;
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
