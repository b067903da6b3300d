//! Draws each distinct shape only once. New shapes are packed into one image, because loading an SVG image costs far
//! more than drawing a shape.

use crate::bitmap::{Alpha, Bitmap};
use crate::pixel_area::PixelArea;
use crate::shape_bounds::bounds;
use crate::svg_source::PixelSize;
use conclave_render::export::{ExportContext, frame_document, frame_size};
use kurbo::{Affine, Vec2};
use std::cell::OnceCell;
use std::collections::BTreeMap;
use std::fmt::Write;
use std::rc::Rc;

/// No row of shapes starts below this, which keeps an atlas within every browser's limit for a canvas.
const MAX_ROW_TOP_PX: u16 = 1_000;
/// Beyond this size, the cache drops the shapes that no current frame has.
const MAX_CACHE_BYTES: usize = 16 << 20;

/// A shape's pixels, which are missing until its atlas has been drawn.
pub(crate) type SharedBitmap = Rc<OnceCell<Bitmap>>;

/// An SVG document of shapes side by side, on a transparent background.
pub struct Atlas {
    pub svg: String,
    pub size: PixelSize,
    /// Each shape, and its place in the atlas.
    cells: Vec<(NewShape, PixelArea)>,
}

struct NewShape {
    markup: String,
    /// The part of the frame that it may cover.
    area: PixelArea,
    /// Whether it may reach beyond the frame, and so into its neighbors in the atlas.
    needs_clipping: bool,
    bitmap: SharedBitmap,
}

pub(crate) struct ShapeCache {
    frame: PixelSize,
    /// Pixels per unit of the frames' coordinates.
    scale: Vec2,
    bitmaps: BTreeMap<String, SharedBitmap>,
    added_bytes: usize,
    undrawn: Vec<NewShape>,
}

impl ShapeCache {
    pub fn new(context: &ExportContext, frame: PixelSize) -> ShapeCache {
        let (width, height) = frame_size(context);
        let scale = Vec2::new(f64::from(frame.width) / width, f64::from(frame.height) / height);
        ShapeCache { frame, scale, bitmaps: BTreeMap::new(), added_bytes: 0, undrawn: Vec::new() }
    }

    pub fn get(&mut self, markup: String) -> SharedBitmap {
        if let Some(bitmap) = self.bitmaps.get(&markup) {
            return Rc::clone(bitmap);
        }
        // One more pixel on each side holds the antialiasing.
        let bounds = Affine::scale_non_uniform(self.scale.x, self.scale.y).transform_rect_bbox(bounds(&markup));
        let bounds = bounds.inflate(1.0, 1.0).expand();
        let area = PixelArea::within(self.frame, bounds);
        let needs_clipping = (area.pixel_count() as f64) < bounds.area();
        let bitmap = SharedBitmap::default();
        if area.pixel_count() > 0 {
            self.undrawn.push(NewShape { markup: markup.clone(), area, needs_clipping, bitmap: Rc::clone(&bitmap) });
        }
        self.bitmaps.insert(markup, Rc::clone(&bitmap));
        bitmap
    }

    /// The size of the markup that waits for an atlas.
    pub fn undrawn_bytes(&self) -> usize {
        self.undrawn.iter().map(|shape| shape.markup.len()).sum()
    }

    /// Packs as many of the undrawn shapes as fit into rows, starting with the tallest.
    pub fn next_atlas(&mut self, context: &ExportContext) -> Atlas {
        self.undrawn.sort_by_key(|shape| shape.area.height());
        let mut size = PixelSize { width: self.frame.width, height: 0 };
        let mut cells = Vec::new();
        let mut markup = String::new();
        while !self.undrawn.is_empty() && size.height <= MAX_ROW_TOP_PX {
            let top = size.height;
            let mut left = 0;
            while let Some(shape) = self.undrawn.pop_if(|shape| left + shape.area.width() <= size.width) {
                let cell = PixelArea { left, top, right: left + shape.area.width(), bottom: top + shape.area.height() };
                self.write_cell(&mut markup, &shape, cell);
                cells.push((shape, cell));
                left = cell.right;
                size.height = size.height.max(cell.bottom);
            }
        }
        Atlas { svg: frame_document(context, (size.width.into(), size.height.into()), &markup), size, cells }
    }

    fn write_cell(&self, svg: &mut String, shape: &NewShape, cell: PixelArea) {
        let place = |left: u16, top: u16| {
            let x = i32::from(left) - i32::from(shape.area.left);
            let y = i32::from(top) - i32::from(shape.area.top);
            format!("<g transform=\"matrix({} 0 0 {} {x} {y})\">{}</g>", self.scale.x, self.scale.y, shape.markup)
        };
        if shape.needs_clipping {
            let [x, y, width, height] = [cell.left, cell.top, cell.width(), cell.height()];
            let _ = write!(svg, "<svg x=\"{x}\" y=\"{y}\" width=\"{width}\" height=\"{height}\">{}</svg>", place(0, 0));
        } else {
            *svg += &place(cell.left, cell.top);
        }
    }

    /// Cuts the shapes out of the pixels of `atlas`.
    pub fn store(&mut self, atlas: Atlas, rgba: &[u8], alpha: Alpha) {
        if self.added_bytes > MAX_CACHE_BYTES {
            self.bitmaps.retain(|_, bitmap| Rc::strong_count(bitmap) > 1);
            self.added_bytes = 0;
        }
        let pixels = rgba.as_chunks::<4>().0;
        for (shape, cell) in atlas.cells {
            let rows = cell.rows(atlas.size.width).map(|row| &pixels[row]);
            let bitmap = shape.bitmap.get_or_init(|| Bitmap::new(shape.area, rows, alpha));
            self.added_bytes += shape.markup.len() + bitmap.byte_count();
        }
    }
}
