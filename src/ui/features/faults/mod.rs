//! Fault injection: the buttons and dialogs for acting on nodes, links and messages.

pub mod fault_bar;
pub mod link_actions;
pub mod links_dialog;
mod membership;
pub mod menus;
pub mod message_actions;
pub mod node_actions;
pub mod partition_dialog;
pub mod proposal_dialog;
mod region_actions;
pub mod split_vote;
