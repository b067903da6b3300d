//! Pages for browsing, solving and creating exercises.

pub mod goal;
pub mod list;
pub mod making;
pub mod page;
