//! The controls around the stage: header, menus, cluster settings and playback.

pub mod clock;
pub mod haste;
pub mod header;
pub mod keys;
pub mod nav;
pub mod page_menus;
pub mod rules;
pub mod setup_bar;
pub mod setup_dialog;
pub mod timing_rule;
pub mod transport;
pub mod walk_menu;
