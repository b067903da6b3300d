//! Recognizes, reads and parses log files, which the user can drop on any page.

pub mod folders;
pub mod handover;
pub mod log_detection;
pub mod reading;
pub mod saved_trace;
pub mod worker_client;
pub mod worker_task;
