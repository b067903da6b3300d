//! The learner's saved progress, and the page that shows it together with the questions that are due for review.

pub mod backup;
pub mod page;
pub mod storage;
pub mod tabs;
pub mod undo;
