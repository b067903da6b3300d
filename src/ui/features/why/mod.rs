//! The "Why?" buttons and the explanation that they open.

pub mod buttons;
pub mod panel;
