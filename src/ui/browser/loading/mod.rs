//! Loads code chunks, style sheets and text catalogs on demand.

pub mod catalogs;
pub mod chunk_macro;
mod chunk_table;
pub mod js_modules;
pub mod lazy_view;
mod progress_bar;
pub mod protocols;
pub mod retry;
mod styles;
