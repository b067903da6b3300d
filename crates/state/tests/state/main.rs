//! Tests of the web app's state.

mod grading;
mod job_queue;
mod lab;
mod search;
mod selection;
