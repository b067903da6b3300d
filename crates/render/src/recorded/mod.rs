//! Records a figure for a player that has no engine: what the `Picture` shows over time, its styles, and a still.

mod click_targets;
mod colors;
mod still;
mod style;
mod tracks;

pub use click_targets::{ClickTargets, click_targets};
pub use still::inline_still;
pub use style::recording_css;
pub use tracks::{Flight, PartTracks, StageTracks, Track, record_stages};
