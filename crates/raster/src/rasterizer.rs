//! Converts exported SVG to pixels with resvg.

use crate::fallback_fonts::FallbackFonts;
use crate::svg_source::PixelSize;
use crate::text_layout;
use fontdb::Database;
use resvg::tiny_skia::{Pixmap, Transform};
use resvg::usvg::{self, Tree};
use std::collections::BTreeSet;
use std::sync::{Mutex, PoisonError};

/// By default, a PNG has this many pixels per CSS pixel, so that it is sharp on a high-resolution screen.
const PNG_SCALE: f32 = 2.0;

#[derive(Debug, thiserror::Error)]
pub enum RasterError {
    #[error("cannot draw the image: {0}")]
    InvalidSvg(#[from] usvg::Error),
    #[error("cannot create an image of {} by {} pixels", .0.width, .0.height)]
    InvalidSize(PixelSize),
}

/// Draws SVG documents. Several threads may share one.
pub struct Rasterizer {
    fallbacks: FallbackFonts,
    missing: Mutex<BTreeSet<char>>,
}

impl Default for Rasterizer {
    fn default() -> Rasterizer {
        Rasterizer::with_fallback_fonts(Database::load_system_fonts)
    }
}

impl Rasterizer {
    /// A rasterizer that calls `load` for more fonts, once it meets a character that the bundled font lacks.
    pub fn with_fallback_fonts(load: fn(&mut Database)) -> Rasterizer {
        Rasterizer { fallbacks: FallbackFonts::new(load), missing: Mutex::default() }
    }

    /// Draws `svg` scaled to `size`, and returns four bytes per pixel, row by row, with premultiplied alpha.
    ///
    /// # Errors
    /// Fails if the SVG is malformed or the size is zero.
    pub fn rgba(&self, svg: &str, size: PixelSize) -> Result<Vec<u8>, RasterError> {
        Ok(draw(&self.parse(svg)?, size)?.take())
    }

    /// Draws `svg` and returns the contents of a PNG file. Without a `width`, the image is twice its natural size.
    ///
    /// # Errors
    /// Fails if the SVG is malformed or the width is zero.
    pub fn png(&self, svg: &str, width: Option<u16>) -> Result<Vec<u8>, RasterError> {
        let tree = self.parse(svg)?;
        let natural = tree.size();
        let width = width.unwrap_or((natural.width() * PNG_SCALE) as u16);
        let size = PixelSize { width, height: (natural.height() * f32::from(width) / natural.width()).round() as u16 };
        draw(&tree, size)?.encode_png().map_err(|_| RasterError::InvalidSize(size))
    }

    /// The characters that were drawn as boxes so far, because no font has them.
    pub fn missing_characters(&self) -> String {
        self.missing.lock().unwrap_or_else(PoisonError::into_inner).iter().collect()
    }

    fn parse(&self, svg: &str) -> Result<Tree, usvg::Error> {
        let (tree, missing) = text_layout::parse(svg, &self.fallbacks)?;
        self.missing.lock().unwrap_or_else(PoisonError::into_inner).extend(missing);
        Ok(tree)
    }
}

fn draw(tree: &Tree, size: PixelSize) -> Result<Pixmap, RasterError> {
    let mut pixmap = Pixmap::new(size.width.into(), size.height.into()).ok_or(RasterError::InvalidSize(size))?;
    // Scale each axis separately, so that the background covers the last row despite rounding.
    let (x, y) = (f32::from(size.width) / tree.size().width(), f32::from(size.height) / tree.size().height());
    resvg::render(tree, Transform::from_scale(x, y), &mut pixmap.as_mut());
    Ok(pixmap)
}
