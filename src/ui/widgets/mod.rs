//! Buttons, menus and dialogs, which know nothing about a run.

pub mod action_bar;
pub mod alert_bar;
pub mod copy_button;
pub mod dialog;
pub mod glossary_tooltips;
pub mod icon;
pub mod key_cap;
pub mod linked_text;
pub mod menu;
pub mod menu_button;
pub mod playback_buttons;
pub mod roving_focus;
pub mod rule_link;
pub mod term_color;
pub mod toast;
