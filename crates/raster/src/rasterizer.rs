//! Converts exported SVG to pixels with resvg.

use crate::fonts::Fonts;
use crate::svg_source::PixelSize;
use fontdb::Database;
use resvg::tiny_skia::{Pixmap, Transform};
use resvg::usvg::{self, Options, Resolvers, Tree};

/// Stands for a character that no font has.
const BOX: &str = "□";
/// The size of text that sets none, which is the same as in a browser.
const DEFAULT_FONT_SIZE_PX: f32 = 16.0;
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
    fonts: Fonts,
}

impl Default for Rasterizer {
    fn default() -> Rasterizer {
        Rasterizer::with_fallback_fonts(Database::load_system_fonts)
    }
}

impl Rasterizer {
    /// A rasterizer that calls `load` for more fonts, once it meets a character that the bundled font lacks.
    pub fn with_fallback_fonts(load: fn(&mut Database)) -> Rasterizer {
        Rasterizer { fonts: Fonts::new(load) }
    }

    /// Draws `svg` scaled to `size`, and returns four bytes per pixel, row by row.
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
        self.fonts.missing_characters().replace(BOX, "")
    }

    fn parse(&self, svg: &str) -> Result<Tree, usvg::Error> {
        let options = Options { font_size: DEFAULT_FONT_SIZE_PX, ..Options::default() };
        let tree = Tree::from_str(svg, &options, &Resolvers { font: &self.fonts, ..Resolvers::default() })?;
        // usvg stops looking for fonts at the first character of a text that no font has, so try again without it.
        let missing: Vec<char> = self.missing_characters().chars().collect();
        if svg.contains(missing.as_slice()) {
            return self.parse(&svg.replace(missing.as_slice(), BOX));
        }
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
