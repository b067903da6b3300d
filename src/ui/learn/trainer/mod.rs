//! The spaced repetition trainer. It records what the user has read and answered, and brings missed questions back for
//! review.

pub mod desk;
pub mod keeping;
pub mod missed;
pub mod verdict;
