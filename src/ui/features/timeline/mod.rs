//! The timeline: a space-time diagram of every node's role and every message, painted on a canvas. It is also the
//! playback slider, which the user can drag, zoom and click.

mod canvas;
mod diagram;
mod diagram_tools;
pub mod timeline_bar;

pub use canvas::{Palette, paint};
pub use diagram::{Scrubber, Timeline, lane_count};
