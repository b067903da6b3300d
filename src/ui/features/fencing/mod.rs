//! UI for the external store that leaders write to: the Fencing tab, the ledger of writes and the hints.

mod fencing_tab;
pub mod hints;
mod ledger;
mod ledger_model;
pub mod loader;
pub mod switch;
pub mod workload_picker;
