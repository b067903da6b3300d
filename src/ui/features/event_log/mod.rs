//! The list of events, for simulated runs and for imported logs.

pub mod event_provider;
pub mod list;
pub mod simulated_run;
