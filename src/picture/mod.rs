//! Draws the stage, the diagram of a cluster, as SVG. Both the web app and exported images use it, and it needs no
//! browser.
//!
//! A `Scene` captures what to draw from a simulation, a `Layout` positions it, and the `render_*` functions produce the
//! markup.

pub mod badge;
pub mod beside;
pub mod countries;
pub mod courses;
pub mod defs;
pub mod facts;
pub mod geometry;
pub mod glyphs;
pub mod lanes;
pub mod lapse;
pub mod layout;
pub mod ledger;
pub mod legend;
pub mod links;
pub mod log_table;
pub mod motion;
pub mod partition;
pub mod phrases;
pub mod placing;
pub mod portrait;
pub mod queue;
pub mod record;
pub mod scene;
pub mod seats;
pub mod slip;
pub mod speech;
pub mod tally;
pub mod uses;
pub mod votes;
pub mod work;
