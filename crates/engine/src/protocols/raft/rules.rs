//! Ids of Raft's rules, and of the reasons for ignoring an event. The text crate has a message for each.

use crate::sim::Rule;

pub const HIGHER_TERM: Rule = Rule::new('R', 1);
pub const LOWER_TERM: Rule = Rule::new('R', 2);
pub const COUNT_REPLY: Rule = Rule::new('R', 3);
pub const CAMPAIGN: Rule = Rule::new('R', 4);
pub const GRANT_VOTE: Rule = Rule::new('R', 5);
pub const PERSIST_VOTE: Rule = Rule::new('R', 6);
pub const PERSIST_OWN_VOTE: Rule = Rule::with_suffix('R', 6, 'b');
pub const ETCD_LOOP: Rule = Rule::with_suffix('R', 6, 'c');
pub const ELECTION_RESULT: Rule = Rule::new('R', 7);
pub const NEW_LEADER: Rule = Rule::new('R', 9);
pub const CONSISTENCY_CHECK: Rule = Rule::new('R', 10);
pub const APPEND_ENTRIES: Rule = Rule::new('R', 11);
pub const FOLLOWER_COMMIT: Rule = Rule::new('R', 12);
pub const LEADER_COMMIT: Rule = Rule::new('R', 14);
pub const LEADER_APPENDS: Rule = Rule::new('R', 15);
pub const READ: Rule = Rule::new('R', 16);
pub const FOLLOWER_READ: Rule = Rule::with_suffix('R', 16, 'd');
pub const START_PRE_VOTE: Rule = Rule::new('R', 17);
pub const GRANT_PRE_VOTE: Rule = Rule::new('R', 18);
pub const PRE_VOTE_NOT_BINDING: Rule = Rule::new('R', 19);
pub const REJECT_PRE_VOTE: Rule = Rule::new('R', 20);
pub const CHECK_QUORUM: Rule = Rule::new('R', 21);
pub const LEADER_STICKINESS: Rule = Rule::new('R', 22);
pub const REPLY_TO_STALE_LEADER: Rule = Rule::new('R', 23);
pub const TRANSFER: Rule = Rule::new('R', 24);
pub const TRANSFER_TIMEOUT: Rule = Rule::new('R', 25);
pub const LATEST_CONFIG: Rule = Rule::new('R', 26);
pub const ONE_CHANGE_AT_A_TIME: Rule = Rule::new('R', 27);
pub const REMOVED_LEADER: Rule = Rule::new('R', 28);
pub const JOINT_CONSENSUS: Rule = Rule::new('R', 29);
pub const COMPACT_LOG: Rule = Rule::new('R', 30);
pub const INSTALL_SNAPSHOT: Rule = Rule::new('R', 31);

/// Reasons why a server ignored or rejected an event.
pub mod reason {
    use crate::sim::Reason;

    pub(crate) const STALE_TERM: Reason = Reason("old_term");
    pub(crate) const STALE_REPLY: Reason = Reason("old_reply");
    pub(crate) const NO_LONGER_CANDIDATE: Reason = Reason("not_a_candidate_any_more");
    pub(crate) const NO_LONGER_LEADER: Reason = Reason("not_leading_any_more");
    pub(crate) const ALREADY_COUNTED: Reason = Reason("counted_already");
    pub(crate) const NEEDS_MORE_VOTES: Reason = Reason("needs_more_votes");
    pub(crate) const OWN_VOTE_NOT_DURABLE: Reason = Reason("own_vote_not_durable");
    pub(crate) const VOTE_REJECTED: Reason = Reason("refused");
    pub(crate) const ALREADY_VOTED: Reason = Reason("voted_already");
    pub(crate) const LOG_NOT_UP_TO_DATE: Reason = Reason("log_not_up_to_date");
    pub(crate) const HAS_LIVE_LEADER: Reason = Reason("hears_a_leader");
    pub(crate) const ALREADY_LEADER: Reason = Reason("leads_already");
    pub(crate) const TERM_NOT_HIGHER: Reason = Reason("term_not_higher");
    pub(crate) const LOG_MISMATCH: Reason = Reason("previous_entry_differs");
    pub(crate) const QUORUM_ACTIVE: Reason = Reason("quorum_heard");
    pub(crate) const NO_COMMIT_IN_TERM: Reason = Reason("own_term_not_committed");
    pub(crate) const NOTHING_TO_DO: Reason = Reason("nothing_to_do");
    pub(crate) const TRANSFER_IN_PROGRESS: Reason = Reason("handing_over");
    pub(crate) const DUPLICATE_TRANSFER: Reason = Reason("handing_over_already");
    pub(crate) const NOT_A_VOTER: Reason = Reason("not_a_voter");
    pub(crate) const NOT_LEADER: Reason = Reason("not_the_leader");
    pub(crate) const NO_LEADER_KNOWN: Reason = Reason("no_leader_known");
    pub(crate) const LOST_LEADERSHIP: Reason = Reason("lost_leadership");
    pub(crate) const NOT_FOLLOWER: Reason = Reason("not_following");
    pub(crate) const DISK_BUSY: Reason = Reason("disk_is_busy");
    pub(crate) const LEADER_CONTACT_EXPIRED: Reason = Reason("no_longer_heard");
    pub(crate) const CHANGE_NOT_COMMITTED: Reason = Reason("change_not_committed");
    pub(crate) const ALREADY_MEMBER: Reason = Reason("a_member_already");
    pub(crate) const NOT_A_MEMBER: Reason = Reason("not_a_member");
    pub(crate) const NOT_A_LEARNER: Reason = Reason("not_a_learner");
    pub(crate) const NO_VOTERS_LEFT: Reason = Reason("nobody_left");
    pub(crate) const INSTALLING_SNAPSHOT: Reason = Reason("loading");
    pub(crate) const LEASE_NEEDS_STICKINESS: Reason = Reason("loyalty_is_needed");
    pub(crate) const LEADER_CHANGED: Reason = Reason("leader_changed");
    pub(crate) const DUPLICATE_REQUEST: Reason = Reason("asked_already");
    pub(crate) const NOT_YET_APPLIED: Reason = Reason("not_yet_applied");
}
