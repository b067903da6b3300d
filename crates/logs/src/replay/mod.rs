//! Stage 6: shows a trace like a simulated run, checks its invariants and reruns its faults in the simulator.
//!
//! An `ObservedRun` is built from the trace and summary alone, so the web app can show a trace from any source.

pub mod animation;
pub mod descriptions;
pub mod embed_status;
pub mod explanations;
pub mod inferred_faults;
pub mod inferred_partitions;
pub mod invariants;
pub mod member_state;
pub mod observed_run;
pub mod scene;
pub mod sequence_diagram;
pub mod snapshot;
pub mod timeline;
pub mod to_scenario;
pub mod trace_schema;
pub mod what_if;

pub use member_state::{Liveness, MemberState};
pub use observed_run::{ObservedEvent, ObservedKind, ObservedRun};
