//! The Share dialog and the browser helpers that it needs. `dialog` is the entry point, so the rest loads on demand.

pub mod base_url;
pub mod common;
pub mod dialog;
pub mod embed_size;
pub mod embed_tab;
pub mod image_tab;
pub mod link_tab;
pub mod offline_export;
pub mod png_export;
pub mod start_position;
pub mod style_sheets;
