//! Components of the Logs page, which reconstructs from a real cluster's logs who led when and why leadership changed.
//! Logs are parsed in a web worker.

pub mod annals;
pub mod asking;
pub mod band;
pub mod bringing;
pub mod desk;
pub mod entry;
pub mod framed;
pub mod lists;
pub mod picture;
pub mod reader;
pub mod sight;
pub mod time;
pub mod what_if;
