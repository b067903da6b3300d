//! Fault injection UI: the toolbars, menus and dialogs for acting on nodes, links and messages.

pub mod act_bar;
pub mod acts;
pub mod hand;
pub mod links;
pub mod lists;
mod members;
pub mod mending;
pub mod menu;
pub mod messages;
pub mod network;
pub mod partition;
pub mod trial;
