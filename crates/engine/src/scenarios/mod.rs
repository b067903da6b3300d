//! Scenarios: a cluster, its settings and a script of faults and client requests.
//!
//! A `Scenario` is plain data. The algorithm registry opens it as a simulation, and `ScriptRunner` executes its script.

pub mod algorithm_registry;
pub mod builtin;
mod cluster_setup;
mod comparison;
mod condition;
pub mod custom_code;
mod figure;
mod scenario;
mod script;
mod script_runner;
mod target_names;

pub use crate::sim::MAX_NODES;
pub use builtin::Question;
pub use cluster_setup::{LOCAL_LATENCY, Layout};
pub use comparison::{
    FAULT_SCHEDULES, FaultSchedule, NO_FAULTS, comparison_scenario, synchronize_faults, with_faults_at,
};
pub use condition::{Condition, NAMED_CONDITIONS};
pub use figure::{Caption, Figure, FigureButton, FigureChoices, FigureOption, ScriptLine, StageLayer};
pub use scenario::{InitialState, Scenario, ScenarioError};
pub use script::{Entry, Trigger};
pub(crate) use script_runner::ScriptRunner;
pub use target_names::{ROLES, normalize_name, parse_process, parse_target, process_key};
