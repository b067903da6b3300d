//! Support for running in an iframe: `postMessage` handling and the controls that only embeds have. The page itself is
//! `pages::embed`. `docs/embedding.md` is the guide for authors.

pub mod news;
pub mod protocol;
pub mod size;

#[cfg(feature = "ui")]
pub mod pieces;
#[cfg(feature = "ui")]
pub mod post;
#[cfg(feature = "ui")]
mod seeking;
#[cfg(feature = "ui")]
pub mod try_this;
