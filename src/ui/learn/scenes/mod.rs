//! Pages for editing, presenting, printing and sharing scenes (saved moments of a run, each with a caption). The pages
//! are in a lazily loaded chunk.

pub mod adding;
pub mod desk;
pub mod handing;
pub mod keeping;
pub mod page;
pub mod paper;
pub mod pictures;
pub mod row;
pub mod showing;
