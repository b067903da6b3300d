//! UI for the external store that leaders write to: the ledger of writes, the workload picker and the fencing controls.

pub mod facts;
pub mod guide;
pub mod ledger;
pub mod strip;
pub mod verbs;
pub mod work;
