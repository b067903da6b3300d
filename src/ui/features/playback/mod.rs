//! The clock, the speed menu, slow motion and fast-forward.

pub mod clock;
pub mod fast_forward;
pub mod slow_motion;
pub mod speed_menu;
pub mod work_progress;
