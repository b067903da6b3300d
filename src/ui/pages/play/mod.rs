//! The Play page, where the user injects faults into one cluster and moves through time.

pub mod deep_link;
pub mod navigation;
pub mod page;
