//! Stage 7: shows a trace like a simulated run, checks its invariants and reruns its faults in the simulator.
//!
//! An `ObservedRun` is built from the trace and summary alone, so the web app can show a trace from any source.

mod animation;
mod annotations;
mod cited_passages;
mod descriptions;
mod embed_status;
mod explanations;
mod inferred_faults;
mod inferred_partitions;
mod invariants;
mod member_state;
mod observed_run;
mod position;
pub mod scene;
mod sequence_diagram;
mod snapshot;
mod timeline;
mod to_scenario;
mod trace_schema;
mod what_if;

pub(crate) use annotations::annotate_trace;
pub use annotations::{MemberDetails, without_context};
pub use cited_passages::{CitedPassage, PassageLine};
pub use embed_status::ObservedStatus;
pub use invariants::{ObservedInvariant, find_violations};
pub use member_state::{Liveness, MemberState};
pub use observed_run::{ObservedEvent, ObservedKind, ObservedRun};
pub use position::Position;
pub use timeline::TimeRange;
pub use trace_schema::{ObservedCause, ObservedCheck, ObservedDiagnosis, ObservedWarning};
pub use what_if::{LeaderlessStats, RUNS, WhatIf, WhatIfRunner};
