//! Draws the timeline, a space-time diagram with one lane per process and time from left to right.
//!
//! The output is a `DisplayList`, which the web app paints on a canvas and the exporter writes as SVG.

pub mod auto_zoom;
pub mod client_lane;
pub mod client_lane_registry;
pub mod display_list;
pub mod draw;
pub mod hit_test;
pub mod lane_source;
pub mod lanes;
pub mod layout;
pub mod markers;
pub mod messages;
