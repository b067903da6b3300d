//! Lazily loaded pages for editing, presenting, printing and sharing scenes (captioned moments of a run).

pub mod editor;
pub mod editor_row;
pub mod export;
pub mod handout;
pub mod import;
pub mod page;
pub mod presentation;
pub mod previews;
pub mod storage;
