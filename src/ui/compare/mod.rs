//! Components of the Compare page, which plays two runs side by side on a shared clock.

pub mod acts;
pub mod bookmark;
pub mod lane;
pub mod measured;
pub mod pair;
