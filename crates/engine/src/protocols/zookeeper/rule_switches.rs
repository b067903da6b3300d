//! Recipe rules that can be disabled to show why they are needed (docs/protocols/zookeeper.md).

use super::settings::{CLIENT_SIDE_EXPIRY_KEY, RecipeSettings};
use crate::sim::{Relevance, Rule, Value};

crate::protocols::rule_switches::switches! {
    RecipeSettings:
    /// A client becomes leader as soon as its watched znode is deleted.
    LeadOnWatchEvent = "lead_on_event", Rule::new('K', 4);
    /// A client doesn't check that the znode it is about to watch still exists.
    SkipExistsCheck = "no_recheck", Rule::new('K', 3);
    /// Breaks the recipe on purpose: a client keeps acting as leader after losing its ZooKeeper connection.
    IgnoreDisconnect = "ignore_disconnect", Rule::new('K', 6);
    /// A client doesn't check that its current session owns its znode.
    SkipOwnerCheck = "no_owner_test", Rule::new('K', 6), Relevance::WithSetting(CLIENT_SIDE_EXPIRY_KEY, Value::Bool(true));
    /// Znodes are sorted by full name instead of by sequence number.
    SortByName = "sort_by_name", Rule::new('K', 2);
    /// After a lost reply, a client creates another znode without looking for the first.
    SkipGuidLookup = "no_guid", Rule::new('K', 1);
    /// A client doesn't set its watch again after reconnecting.
    SkipWatchRestore = "no_rearm", Rule::new('K', 9);
    /// The fencing token is the znode's sequence number, which restarts when the empty parent is recreated.
    UseSequenceAsToken = "suffix_token", Rule::new('F', 3);
    /// Breaks fencing on purpose: a leader uses its session ID as its fencing token.
    UseSessionAsToken = "session_token", Rule::new('F', 3);
}
