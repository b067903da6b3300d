//! One folder per page, which arranges features. No page imports another.

pub mod compare;
pub mod embed;
pub mod lab;
pub mod learn;
pub mod logs;
pub mod play;
pub mod search;
