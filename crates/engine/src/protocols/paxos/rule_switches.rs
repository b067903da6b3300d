//! Switches that disable individual Paxos rules, to show why each is needed (docs/protocols/paxos.md).

use super::settings::{MODE, Mode, PaxosSettings};
use crate::sim::{Relevance, Rule, Value};

crate::protocols::rule_switches::switches! {
    PaxosSettings:
    /// An acceptor loses its promise in a crash.
    ForgetPromises = "promises_forgotten", Rule::new('P', 2);
    /// An acceptor loses its accepted values in a crash.
    ForgetAccepted = "accepted_forgotten", Rule::new('P', 2);
    /// A proposer ignores the values reported in promises.
    IgnoreReportedValues = "nothing_adopted", Rule::new('P', 3);
    /// A proposer adopts the reported value with the lowest ballot.
    AdoptLowestBallot = "lowest_adopted", Rule::new('P', 3);
    /// An acceptor accepts ballots lower than the one it promised.
    AcceptAnyBallot = "any_ballot_accepted", Rule::new('P', 4);
    /// Ballots have no proposer id, so several proposers can get promises for the same ballot.
    ShareBallots = "ballots_shared", Rule::new('P', 1);
    /// A learner counts acceptances of the same value across different ballots.
    CountByValue = "counted_by_value", Rule::new('P', 5), Relevance::WithSetting(MODE, Value::Choice(Mode::SingleDecree as u8));
    /// A proposer loses its last ballot number in a crash.
    ForgetBallots = "ballots_forgotten", Rule::new('P', 1);
    /// A Promise omits the slots that the acceptor knows to be chosen.
    OmitChosenFromPromise = "reported_from_own_end", Rule::new('P', 8);
    /// A new leader doesn't fill gaps in the log with no-ops.
    LeaveGaps = "holes_left", Rule::new('P', 9);
    /// The leader measures its lease from the reply instead of from the request.
    StartLeaseOnReply = "lease_from_receipt", Rule::new('P', 13);
    /// A restarted acceptor doesn't wait for earlier leases to expire.
    ForgetLease = "lease_forgotten", Rule::new('P', 13);
    /// A rejected proposer retries immediately.
    SkipBackoff = "no_back_off", Rule::new('P', 7);
    /// During a membership change, a majority of the new voters is enough.
    SkipJointQuorum = "new_voters_alone", Rule::new('P', 17), Relevance::WithMembershipChanges;
}
