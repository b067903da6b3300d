//! The stage: an interactive SVG view of the cluster. The render crate supplies the layout and markup.
//!
//! Create `StageSignals`, pass them to `stage` in a `StageContext`, and call `StageSignals::draw` once per frame. The
//! parent element must give `.stage` a width and a height. One layout unit is 1/16 rem. Styles are in
//! `style/stage.css`.

pub use crate::picture::{
    beside, countries, courses, defs, facts, geometry, glyphs, layout, legend, links, motion, partition, phrases,
    portrait, queue, scene, seats, tally, uses, votes,
};

#[cfg(feature = "ui")]
mod counted;
#[cfg(feature = "ui")]
mod divide;
#[cfg(feature = "ui")]
mod flying;
#[cfg(feature = "ui")]
mod hands;
#[cfg(feature = "ui")]
mod key;
#[cfg(feature = "ui")]
mod node;
#[cfg(feature = "ui")]
mod painter;
#[cfg(feature = "ui")]
mod parted;
#[cfg(feature = "ui")]
mod room;
#[cfg(feature = "ui")]
mod service;
#[cfg(feature = "ui")]
mod signals;
#[cfg(feature = "ui")]
#[allow(clippy::module_inception)]
mod stage;

#[cfg(feature = "ui")]
pub use hands::StageContext;
#[cfg(feature = "ui")]
pub use room::{position_at, position_style};
#[cfg(feature = "ui")]
pub use signals::StageSignals;
#[cfg(feature = "ui")]
pub use stage::stage;
