//! Components of the Logs page, which reconstructs from a real cluster's logs who led when and why leadership changed.
//! Logs are parsed in a web worker.

pub mod embed;
pub mod event_source;
pub mod image_export;
pub mod import;
pub mod playback;
pub mod sidebar;
pub mod stage;
pub mod start_screen;
pub mod state;
pub mod timeline;
pub mod what_if;
pub mod worker_client;
pub mod worker_task;
