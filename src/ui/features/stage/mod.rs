//! The stage: an interactive SVG view of the cluster. The render crate supplies the picture.
//!
//! Create `StageSignals`, pass them to `Stage` in a `StageContext`, and call `StageSignals::draw` once per frame. The
//! parent element must give `.stage` a width and a height. One layout unit is 1/16 rem. Styles are in
//! `style/stage.css`.

mod board;
mod frame_painter;
mod legend;
mod link_controls;
mod message_name;
mod node_control;
mod partition_drag;
mod pointer_input;
mod positioning;
mod region_controls;
pub mod session_stage;
mod signals;
mod static_stage;
mod svg_motion;
mod view;

pub use legend::StageLegend;
pub use pointer_input::StageContext;
pub use signals::StageSignals;
pub use static_stage::StaticStage;
pub use view::Stage;
