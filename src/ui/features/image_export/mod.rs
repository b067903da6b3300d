//! Prepares SVG images for export: their styles, their font and the conversion to PNG.

pub mod embedded_font;
pub mod png_export;
pub mod style_sheets;
