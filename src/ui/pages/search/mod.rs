//! The search page. `assets/site_search` ranks the passages.

pub mod page;
mod results;
