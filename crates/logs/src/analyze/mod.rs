//! Stage 4, log events to findings: identifies members, corrects clocks and infers tenures, outages and why leadership
//! changed. `merge` builds the `ClusterLog`, from which `tenure_inference` and the other passes derive the findings.

pub mod ambiguous_events;
pub mod clock_jumps;
pub mod clock_skew;
pub mod cluster_log;
pub mod end_causes;
pub mod isolation;
pub mod leaderless;
pub mod leadership_claims;
pub mod member_identity;
pub mod membership;
pub mod merge;
pub mod outages;
pub mod successors;
pub mod tenure;
pub mod tenure_inference;
