//! The models, geometry and text that `picture` draws the stage from, and the icons that the side panels share with it.

mod geometry;
mod labels;
mod leader_countdown;
mod members;
pub mod motion;
mod rival_colors;
pub mod scene;
mod seal;
mod service;
mod service_record;
mod tally;
mod timer_ring;
mod work_icons;

pub(crate) use geometry::atan2_degrees;
pub use geometry::{Point, Rect, fmt_num, seal_path, to_rem};
pub use labels::{
    describe_node, describe_node_state, escape_xml, name_from, node_subtitle, stage_message, term_class, truncate_start,
};
pub(crate) use labels::{
    format_ms, format_term, format_value, kind_id, label_with_value, loss_label, render_text, replica_labels,
    role_label, stage_label, text_columns, wrap_text,
};
pub use members::{LinkModel, Membership, NodeModel, ObservedMember};
pub use rival_colors::RivalColors;
pub use seal::{render_seal, seal_overflow_text};
pub use service::ServiceModel;
pub(crate) use tally::Majority;
pub use tally::{Tally, build_tally};
pub use timer_ring::{RING_STEPS, ring_remaining};
pub use work_icons::{WorkStatus, job_icon, render_work_item, work_statuses};
