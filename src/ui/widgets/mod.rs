//! Small reusable UI elements.

pub mod button;
pub mod choices;
pub mod dialog;
pub mod full_screen;
pub mod icon;
pub mod roving;
pub mod rule_link;
pub mod seal;
