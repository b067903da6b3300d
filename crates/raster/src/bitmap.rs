//! The pixels of one shape, without the empty space around and inside it.
//!
//! The loops here are plain, because the web app is optimized for size and doesn't inline iterators.

use crate::pixel_area::PixelArea;

/// Whether the colors of translucent pixels are already multiplied by their alpha values.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Alpha {
    /// As a canvas returns them.
    Straight,
    /// As `Rasterizer` returns them.
    Premultiplied,
}

#[derive(Default)]
pub(crate) struct Bitmap {
    /// The bounds of the visible pixels in the frame.
    pub area: PixelArea,
    /// From top to bottom.
    runs: Vec<Run>,
    /// Premultiplied RGBA.
    pixels: Vec<[u8; 4]>,
}

/// Visible pixels that are next to each other in a row.
struct Run {
    area: PixelArea,
    first_pixel: usize,
    is_opaque: bool,
}

impl Bitmap {
    /// Reads the `rows` of pixels of a shape that covers `area` in the frame.
    pub fn new<'a>(area: PixelArea, rows: impl Iterator<Item = &'a [[u8; 4]]>, alpha: Alpha) -> Bitmap {
        let mut bitmap = Bitmap::default();
        for (row, top) in rows.zip(area.top..) {
            let mut x = 0;
            while x < row.len() {
                if row[x][3] == 0 {
                    x += 1;
                    continue;
                }
                let start = x;
                let is_opaque = row[x][3] == u8::MAX;
                while x < row.len() && row[x][3] != 0 && (row[x][3] == u8::MAX) == is_opaque {
                    x += 1;
                }
                let run =
                    PixelArea { left: area.left + start as u16, top, right: area.left + x as u16, bottom: top + 1 };
                bitmap.push(run, &row[start..x], is_opaque, alpha);
            }
        }
        bitmap
    }

    fn push(&mut self, area: PixelArea, pixels: &[[u8; 4]], is_opaque: bool, alpha: Alpha) {
        self.area = if self.runs.is_empty() { area } else { self.area.union(area) };
        self.runs.push(Run { area, first_pixel: self.pixels.len(), is_opaque });
        if is_opaque || alpha == Alpha::Premultiplied {
            self.pixels.extend_from_slice(pixels);
        } else {
            let premultiply =
                |&[red, green, blue, alpha]: &[u8; 4]| scale([red, green, blue, u8::MAX], alpha).to_le_bytes();
            self.pixels.extend(pixels.iter().map(premultiply));
        }
    }

    pub fn byte_count(&self) -> usize {
        size_of_val(&self.pixels[..]) + size_of_val(&self.runs[..])
    }

    /// Draws the shape over `target`, which holds the pixels of the frame's `area`.
    pub fn draw(&self, target: &mut [[u8; 4]], area: PixelArea) {
        if !self.area.overlaps(area) {
            return;
        }
        let width = usize::from(area.width());
        let first = self.runs.partition_point(|run| run.area.top < area.top);
        for run in &self.runs[first..] {
            if run.area.top >= area.bottom {
                break;
            }
            if run.area.right <= area.left || area.right <= run.area.left {
                continue;
            }
            let left = run.area.left.max(area.left);
            let length = usize::from(run.area.right.min(area.right) - left);
            let source = &self.pixels[run.first_pixel + usize::from(left - run.area.left)..][..length];
            let start = usize::from(run.area.top - area.top) * width + usize::from(left - area.left);
            let target = &mut target[start..start + length];
            if run.is_opaque {
                target.copy_from_slice(source);
                continue;
            }
            for x in 0..length {
                let behind = scale(target[x], u8::MAX - source[x][3]);
                target[x] = (u32::from_le_bytes(source[x]) + behind).to_le_bytes();
            }
        }
    }
}

/// Multiplies each channel by `factor` / 255 and rounds it, two channels at a time.
fn scale(pixel: [u8; 4], factor: u8) -> u32 {
    const MASK: u32 = 0x00ff_00ff;
    let scale_two = |channels: u32| {
        let product = (channels & MASK) * u32::from(factor) + 0x0080_0080;
        ((product + ((product >> 8) & MASK)) >> 8) & MASK
    };
    let pixel = u32::from_le_bytes(pixel);
    scale_two(pixel) | scale_two(pixel >> 8) << 8
}
