//! UI for the external store that leaders write to: the ledger of writes, the workload picker and the fencing controls.

pub mod dialog;
pub mod fencing;
mod hints;
pub mod ledger;
mod ledger_model;
pub mod ledger_strip;
mod sequencer;
pub mod workload_picker;
