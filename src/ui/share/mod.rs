//! The Share dialog and the browser helpers that it needs. `dialog` is the entry point, so the rest loads on demand.

pub mod dialog;
mod embed_tab;
mod link_tab;
pub mod offline;
pub mod page_sheets;
pub mod painting;
mod picture_tab;
pub mod pieces;
mod published;
mod size;
mod start;
