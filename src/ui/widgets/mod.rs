//! Small reusable UI elements.

pub mod dialog;
pub mod dom;
pub mod full_screen;
pub mod icon;
pub mod key_cap;
pub mod roving_focus;
pub mod rule_link;
pub mod term_color;
