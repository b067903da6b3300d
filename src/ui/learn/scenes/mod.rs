//! Pages for editing, presenting, printing and sharing scenes (saved moments of a run, each with a caption). The pages
//! are in a lazily loaded chunk.

pub mod editor;
pub mod editor_row;
pub mod export;
pub mod handout;
pub mod import;
pub mod page;
pub mod presentation;
pub mod previews;
pub mod storage;
