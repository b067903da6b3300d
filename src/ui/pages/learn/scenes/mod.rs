//! Lazily loaded pages for editing, presenting, printing and sharing scenes (captioned moments of a run).

mod bundled;
mod editor;
mod editor_row;
mod export;
mod handout;
mod import;
mod list;
pub mod page;
mod presentation;
mod presenter;
mod presenter_clock;
mod presenter_page;
mod previews;
