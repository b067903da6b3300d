//! Draws the stage, the diagram of a cluster, as SVG. Both the web app and exported images use it, and it needs no
//! browser.
//!
//! A `Scene` captures what to draw from a simulation, a `Layout` positions it, and the `render_*` functions produce the
//! markup.

pub mod features;
pub mod geometry;
pub mod glyphs;
pub mod labels;
pub mod layout;
pub mod leader_countdown;
pub mod legend;
pub mod links;
pub mod log_table;
pub mod message_routing;
pub mod message_sprite;
pub mod model;
pub mod motion;
pub mod node_badge;
pub mod node_body;
pub mod node_details;
pub mod partition_line;
pub mod placement;
pub mod scene;
pub mod service_record;
pub mod speech_bubble;
pub mod store_ledger;
pub mod svg_defs;
pub mod tally;
pub mod tally_view;
pub mod term_regions;
pub mod vote_slip;
pub mod vote_table;
pub mod work_icons;
pub mod znode_queue;
