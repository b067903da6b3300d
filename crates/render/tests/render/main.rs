//! Tests of the stage layout and the timeline.

mod board;
mod database;
mod diagrams;
mod election_pacer;
mod exported_stage;
mod failover_scale;
mod figure;
mod headline_consistency;
mod hotspots;
mod lease_countdowns;
mod legend;
mod palette;
mod picture;
mod plot_scale;
mod standings;
mod store;
mod story;
mod systems;
mod timeline;
mod timeline_zoom;
mod timing;
mod values;
mod zab_stage;
