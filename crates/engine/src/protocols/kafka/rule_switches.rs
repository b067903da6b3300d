//! Kafka rules that can be disabled to show why they are needed (docs/protocols/appointed.md).

use super::settings::KafkaSettings;
use crate::sim::Rule;

crate::protocols::rule_switches::switches! {
    KafkaSettings:
    /// A new leader keeps its predecessor's leader epoch.
    ReuseLeaderEpoch = "same_epoch", Rule::new('A', 3);
    /// A record is committed as soon as the leader has it.
    CommitWithoutIsr = "commit_alone", Rule::new('A', 6);
    /// A follower with a diverged log keeps its own records.
    SkipTruncation = "no_truncation", Rule::new('A', 10);
    /// The controller appoints any live broker as if it were in the ISR.
    SkipIsrCheck = "anybody_is_in_sync", Rule::new('A', 3);
}
