//! Exports runs as GIF animations and PNG images.
//!
//! A GIF is made in three steps. `choose_span` picks the simulated time to show, `Clip` plans the frames and draws them
//! as SVG, and `GifBuilder` turns them into a file.
//!
//! Most shapes stay the same from frame to frame, or come back later. `GifBuilder` therefore asks its caller to convert
//! each shape to pixels only once, with `Rasterizer` or a browser's canvas. It stacks the shapes wherever a frame
//! differs from the previous one, and `GifEncoder` compresses the pixels that changed.

mod atlas;
mod bitmap;
mod clip;
mod default_span;
mod encoder;
mod error;
#[cfg(feature = "resvg")]
mod fallback_fonts;
mod gif_builder;
mod lzw;
mod palette;
mod pixel_area;
#[cfg(feature = "resvg")]
mod rasterizer;
mod shape_bounds;
mod shapes;
mod svg_source;
#[cfg(feature = "resvg")]
mod text_layout;

pub use atlas::Atlas;
pub use bitmap::Alpha;
pub use clip::{Clip, Frame, MAX_PLAYING_TIME};
pub use default_span::{ChosenSpan, choose_span};
pub use encoder::{GifEncoder, Tile};
pub use error::ClipError;
pub use gif_builder::{GifBuilder, Step};
pub use pixel_area::PixelArea;
#[cfg(feature = "resvg")]
pub use rasterizer::{RasterError, Rasterizer};
pub use svg_source::{DEFAULT_GIF_WIDTH, PixelSize, still_image};
