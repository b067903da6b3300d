//! The Inspect tab: the selection, all nodes, recent events and safety properties.

pub mod inspect_tab;
mod node_table;
pub mod recent_events;
pub mod region_facts;
pub mod safety_properties;
mod state_rows;
