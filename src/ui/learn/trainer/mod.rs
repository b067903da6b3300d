//! The spaced repetition trainer. It records what the user has read and answered, and schedules missed questions.

pub mod page;
pub mod rubric;
pub mod self_rating;
pub mod storage;
