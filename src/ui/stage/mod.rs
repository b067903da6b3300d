//! The stage: an interactive SVG view of the cluster. The render crate supplies the layout and markup.
//!
//! Create `StageSignals`, pass them to `Stage` in a `StageContext`, and call `StageSignals::draw` once per frame. The
//! parent element must give `.stage` a width and a height. One layout unit is 1/16 rem. Styles are in
//! `style/stage.css`.

pub mod frame_painter;
pub mod legend_panel;
pub mod node_control;
pub mod partition_drag;
pub mod partition_overlay;
pub mod pointer_input;
pub mod positioning;
pub mod service_layer;
pub mod signals;
pub mod svg_motion;
pub mod tally_layers;
pub mod view;

pub use pointer_input::StageContext;
pub use positioning::position_style;
pub use signals::StageSignals;
pub use view::Stage;
