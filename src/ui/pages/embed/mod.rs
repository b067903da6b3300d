//! Support for running in an iframe: the player, figures and `postMessage` handling. `page` assembles them.
//! `docs/embedding.md` is the guide for authors.

mod commands;
mod controls;
mod figure;
mod figure_playback;
mod host_page;
mod incremental_seek;
mod opening;
mod pacing;
pub mod page;
mod player;
mod post_message;
mod state;
mod suggestion_button;
