//! Support for running in an iframe: `postMessage` handling and the controls that only embeds have. The page itself is
//! `pages::embed`. `docs/embedding.md` is the guide for authors.

pub mod controls;
mod incremental_seek;
pub mod post_message;
pub mod suggestion_button;
