//! Components of the Logs page, which reconstructs from a real cluster's logs who led when and why leadership changed.
//! Logs are parsed in a web worker.

mod cited_lines;
mod diagnosis;
mod embed;
mod event_provider;
mod group_picker;
mod image_export;
mod import;
pub mod page;
mod playback;
mod report_tab;
mod sidebar;
mod stage;
mod start_screen;
mod state;
mod timeline;
mod what_if;
