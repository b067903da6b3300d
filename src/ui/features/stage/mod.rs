//! The stage: an interactive SVG view of the cluster. The render crate supplies the picture.
//!
//! `SessionStage` shows a run and takes gestures, and `StaticStage` only draws. The parent element must give `.stage` a
//! width and a height. One layout unit is 1/16 rem. Styles are in `style/stage.css`.

mod board;
mod context;
mod frame_painter;
mod gestures;
mod legend;
mod line_controls;
mod message_name;
mod node_control;
mod part_group;
mod pointer_input;
mod positioning;
mod region_controls;
pub mod session_stage;
mod signals;
mod static_stage;
mod svg_motion;
mod view;
mod write_layer;

pub use legend::{StageLegend, inline_marks};

pub use signals::StageSignals;
pub use static_stage::StaticStage;
pub use write_layer::WriteLayer;
