//! The spaced repetition trainer. It records what the user has read and answered, and brings missed questions back for
//! review.

pub mod page;
pub mod rubric;
pub mod self_rating;
pub mod storage;
