//! The search page. `src/js/site_search` ranks the passages.

pub mod page;
mod results;
