//! The basic types of a cluster: process IDs, membership, terms and roles.

pub mod membership;
pub mod node_set;
pub mod process_id;
pub mod term_and_role;
