//! Ring rules that can be disabled to show why they are needed (docs/protocols/ring.md).

use super::settings::RingSettings;
use crate::sim::Rule;

crate::protocols::rule_switches::switches! {
    RingSettings:
    /// A non-participant forwards a lower id instead of replacing it with its own.
    SkipIdReplacement = "no_replacing", Rule::new('C', 3);
    /// A participant forwards a lower id even after sending a higher one.
    ForwardLowerIds = "no_stopping", Rule::new('C', 4);
    /// A node doesn't skip a successor that is down.
    KeepDeadSuccessor = "no_skipping", Rule::new('C', 7);
    /// Skipped nodes get no heartbeats, so they can't rejoin that way.
    NeverRetrySkipped = "no_returning", Rule::new('C', 8);
    /// The id of a crashed candidate circles the ring forever.
    SkipHopLimit = "no_end", Rule::new('C', 9);
    /// A node doesn't restart an election that produced no leader.
    SkipElectionRestart = "no_starting_over", Rule::new('C', 9);
}
