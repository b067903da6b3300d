//! Scenarios: a cluster, its settings and a script of faults and client requests.
//!
//! A `Scenario` is plain data. The algorithm registry opens it as a simulation, and `ScriptRunner` executes its script.

pub mod algorithm;
pub mod catalogue;
pub mod corrections;
pub mod cue;
pub mod pair;
pub mod prompter;
pub mod scenario;
pub mod script;
pub mod who;
