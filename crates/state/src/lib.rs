//! The web app's state and the rules for changing it. Nothing here uses Leptos or a browser, so it is tested natively.

pub mod grading;
pub mod job_queue;
pub mod lab;
pub mod search;
pub mod selection;
