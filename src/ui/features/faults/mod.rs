//! Fault injection: the buttons, menus and dialogs for acting on nodes, links and messages.

pub mod fault_bar;
pub mod link_actions;
pub mod links_dialog;
mod membership;
pub mod message_actions;
pub mod more_items;
pub mod node_actions;
mod node_items;
pub mod partition_bar;
pub mod phone_bar;
pub mod proposal_dialog;
mod region_actions;
pub mod split_vote;
pub mod stage_menus;
