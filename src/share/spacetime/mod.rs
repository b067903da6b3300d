//! Draws the timeline, a space-time diagram with one lane per process and time from left to right.
//!
//! The output is a `DisplayList`, which the web app paints on a canvas and the exporter writes as SVG.

pub mod arrows;
pub mod bars;
pub mod chronicle;
pub mod clients;
pub mod draw;
pub mod flags;
pub mod frame;
pub mod hit;
pub mod picture;
pub mod requests;
pub mod usual;
