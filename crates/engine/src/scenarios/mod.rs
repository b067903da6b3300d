//! Scenarios: a cluster, its settings and a script of faults and client requests.
//!
//! A `Scenario` is plain data. The algorithm registry opens it as a simulation, and `ScriptRunner` executes its script.

pub mod algorithm_registry;
pub mod builtin;
pub mod comparison;
pub mod condition;
pub mod legacy_presets;
pub mod scenario;
pub mod script;
pub mod script_runner;
pub mod target_names;
