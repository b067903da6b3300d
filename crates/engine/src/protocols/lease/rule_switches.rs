//! Lease rules that can be disabled to show why they are needed (docs/protocols/lease.md).

use super::settings::{LeaseSettings, RENEW_DEADLINE_KEY};
use crate::sim::{MILLISECOND, Relevance, Rule, Value};

crate::protocols::rule_switches::switches! {
    LeaseSettings:
    /// The service accepts every write regardless of its version, so the last writer wins.
    SkipVersionCheck = "last_writer_wins", Rule::new('L', 3);
    /// A candidate acquires the lease even though another candidate holds it.
    StealHeldLease = "take_what_is_held", Rule::new('L', 2);
    /// The holder counts its renewal deadline from the service's response instead of from its request. This matters
    /// only if the deadline leaves no margin before the lease expires.
    DeadlineFromResponse = "count_from_the_answer", Rule::new('L', 4), Relevance::WithSetting(RENEW_DEADLINE_KEY, Value::Duration(2_990 * MILLISECOND));
    /// A lease holder that can't renew its lease stays leader past the renew deadline.
    IgnoreRenewDeadline = "never_give_up", Rule::new('L', 5);
}
