//! The Play page, where the user injects faults into one cluster and moves through time.

pub mod controls;
pub mod deep_link;
pub mod navigation;
mod opening;
pub mod page;
