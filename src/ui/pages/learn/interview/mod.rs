//! Interview prep: study plans, questions with model answers, and mock interviews.

pub mod card;
mod countdown;
pub mod mock;
pub mod overview;
pub mod plan;
pub mod plan_navigation;
mod rubric;
mod self_rating;
