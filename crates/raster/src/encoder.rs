//! Compresses frames into a looping GIF. Each frame stores only the pixels that differ from the previous one.

use crate::lzw::Compressor;
use crate::palette::{Palette, TRANSPARENT};
use crate::pixel_area::PixelArea;
use crate::svg_source::PixelSize;
use conclave_engine::sim::{MILLISECOND, Micros};
use conclave_render::export::ExportContext;
use gif::{DisposalMethod, Repeat};

/// The unit of a frame's delay in a GIF file.
const DELAY_UNIT: Micros = 10 * MILLISECOND;
const INFALLIBLE: &str = "the palette and frames are valid, and writing to memory cannot fail";

/// The pixels of one area of a frame.
pub struct Tile {
    pub area: PixelArea,
    /// Four bytes per pixel, row by row.
    pub rgba: Vec<u8>,
}

pub struct GifEncoder {
    encoder: gif::Encoder<Vec<u8>>,
    compressor: Compressor,
    palette: Palette,
    size: PixelSize,
    /// The picture after the frames so far: each pixel's original color and its palette index.
    screen: Vec<(u32, u8)>,
    /// The palette indexes of the pixels that the current frame changes. All others are `TRANSPARENT`.
    changes: Vec<u8>,
}

impl GifEncoder {
    /// Starts a GIF whose colors are those of the theme in `context`.
    pub fn new(context: &ExportContext, size: PixelSize) -> GifEncoder {
        let palette = Palette::new(context);
        let mut encoder = gif::Encoder::new(Vec::new(), size.width, size.height, palette.as_bytes()).expect(INFALLIBLE);
        encoder.set_repeat(Repeat::Infinite).expect(INFALLIBLE);
        let pixel_count = PixelArea::whole(size).pixel_count();
        let screen = vec![(0, TRANSPARENT); pixel_count];
        GifEncoder {
            encoder,
            compressor: Compressor::new(),
            palette,
            size,
            screen,
            changes: vec![TRANSPARENT; pixel_count],
        }
    }

    /// Adds a frame that is shown for `duration` of real time. Outside its `tiles`, it equals the previous frame.
    ///
    /// # Panics
    /// Panics if a tile lies outside the GIF, or if its pixels don't match its area.
    pub fn add_frame(&mut self, tiles: &[Tile], duration: Micros) {
        let changed = tiles.iter().filter_map(|tile| self.paint(tile)).reduce(PixelArea::union);
        // A frame without changes still needs one pixel to carry its delay.
        let area = changed.unwrap_or(PixelArea::whole(PixelSize { width: 1, height: 1 }));
        let mut buffer = Vec::with_capacity(area.pixel_count());
        for row in area.rows(self.size.width) {
            buffer.extend_from_slice(&self.changes[row.clone()]);
            self.changes[row].fill(TRANSPARENT);
        }
        let frame = gif::Frame {
            delay: u16::try_from(duration / DELAY_UNIT).unwrap_or(u16::MAX),
            dispose: DisposalMethod::Keep,
            transparent: Some(TRANSPARENT),
            left: area.left,
            top: area.top,
            width: area.width(),
            height: area.height(),
            buffer: self.compressor.compress(&buffer).into(),
            ..gif::Frame::default()
        };
        self.encoder.write_lzw_pre_encoded_frame(&frame).expect(INFALLIBLE);
    }

    /// Copies `tile` to the screen, and returns the bounds of the pixels that got another palette index.
    fn paint(&mut self, Tile { area, rgba }: &Tile) -> Option<PixelArea> {
        assert_eq!(rgba.len(), 4 * area.pixel_count(), "the pixels fill the tile");
        let mut changed: Option<PixelArea> = None;
        let tile_rows = rgba.as_chunks::<4>().0.chunks(area.width().into());
        for ((row, colors), y) in area.rows(self.size.width).zip(tile_rows).zip(area.top..) {
            let screen = &mut self.screen[row.clone()];
            // A plain loop, because the web app's build doesn't inline iterators.
            let mut offset = 0;
            while offset < colors.len() {
                let color = u32::from_le_bytes(colors[offset]);
                if color != screen[offset].0 {
                    let [red, green, blue, _] = colors[offset];
                    let index = self.palette.index_of([red, green, blue]);
                    if index != screen[offset].1 {
                        self.changes[row.start + offset] = index;
                        let x = area.left + offset as u16;
                        let pixel = PixelArea { left: x, top: y, right: x + 1, bottom: y + 1 };
                        changed = Some(changed.map_or(pixel, |changed| changed.union(pixel)));
                    }
                    screen[offset] = (color, index);
                }
                offset += 1;
            }
        }
        changed
    }

    /// Returns the contents of the GIF file.
    pub fn finish(self) -> Vec<u8> {
        self.encoder.into_inner().expect(INFALLIBLE)
    }
}
