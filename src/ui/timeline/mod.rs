//! The timeline: a space-time diagram of every node's role and every message, painted on a canvas. It is also the
//! playback slider, which the user can drag, zoom and click.

mod brush;
mod clients;
mod diagram;
mod view;

pub use brush::{Palette, paint};
pub use diagram::{lane_count, scrubber, timeline};
