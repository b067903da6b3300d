//! Tests of headlines, explanations and the glossary.

mod fault_notes;
mod glossary;
mod handover;
mod headline;
mod questions;
mod routine_events;
mod step_downs;
mod why {
    mod helpers;
    mod leadership;
    mod summary;
    mod violations;
    mod win_reason;
}
