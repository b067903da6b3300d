//! Exports runs as GIF animations and PNG images.
//!
//! A GIF is made in four steps. `choose_span` picks the simulated time to show, and `Clip` plans the frames and draws
//! them as SVG. The caller converts each frame to pixels, with `Rasterizer` or a browser's canvas, and `GifEncoder`
//! compresses them.

mod clip;
mod default_span;
mod encoder;
mod error;
#[cfg(feature = "resvg")]
mod fallback_fonts;
mod palette;
#[cfg(feature = "resvg")]
mod rasterizer;
mod svg_source;
#[cfg(feature = "resvg")]
mod text_layout;

pub use clip::{Clip, Frame, MAX_PLAYING_TIME};
pub use default_span::{ChosenSpan, choose_span};
pub use encoder::GifEncoder;
pub use error::ClipError;
#[cfg(feature = "resvg")]
pub use rasterizer::{RasterError, Rasterizer};
pub use svg_source::{DEFAULT_GIF_WIDTH, PixelSize, still_image};
