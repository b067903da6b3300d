//! Bully rules that can be disabled to show why they are needed (docs/protocols/bully.md).

use super::settings::{ANSWER_TIMEOUT_KEY, BullySettings};
use crate::sim::{MILLISECOND, Relevance, Rule, Value};

crate::protocols::rule_switches::switches! {
    BullySettings:
    /// A higher node doesn't reply OK to an Election message.
    SkipOkReply = "no_answer", Rule::new('B', 3);
    /// A node doesn't restart the election when no announcement follows an OK.
    SkipElectionRestart = "no_starting_over", Rule::new('B', 6);
    /// A node accepts a lower node as coordinator.
    AcceptAnyClaim = "any_claim", Rule::new('B', 7);
    /// A node waits only half the answer timeout for an OK, which covers a one-way delay instead of a round trip. This
    /// matters only if the timeout is tight for the network.
    HalveAnswerTimeout = "short_answer_timeout", Rule::new('B', 2), Relevance::WithSetting(ANSWER_TIMEOUT_KEY, Value::Duration(42 * MILLISECOND));
    /// A node accepts replies to its earlier election attempts as if they were current.
    SkipAttemptCheck = "no_attempt_number", Rule::new('B', 9);
    /// A node reuses its incarnation number after a restart, so it accepts replies meant for it before the crash.
    ReuseIncarnation = "no_incarnation", Rule::new('B', 9);
}
