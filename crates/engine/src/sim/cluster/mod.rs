//! The basic types of a cluster: process IDs, names, membership, terms and roles.

pub(crate) mod labels;
pub(crate) mod membership;
pub(crate) mod node_ids;
pub(crate) mod node_set;
pub(crate) mod process_id;
pub(crate) mod status;
pub mod term_and_role;
