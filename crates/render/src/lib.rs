//! Draws runs without a browser. The web app and exported images share this code.

mod anchor;
pub mod export;
#[doc(hidden)]
pub mod figure;
mod layers;
#[doc(hidden)]
pub mod model;
#[doc(hidden)]
pub mod picture;
pub mod plot_scale;
pub mod recorded;
mod span;
pub mod story;
mod stylesheet;
mod svg_tree;
pub mod timeline;

pub use conclave_formats::Theme;
