//! Small reusable UI elements.

pub mod button;
pub mod dialog;
pub mod full_screen;
pub mod icon;
pub mod roving_focus;
pub mod rule_link;
pub mod select;
pub mod term_color;
