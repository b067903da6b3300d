//! Switches that disable individual Raft rules, to show why each is needed (docs/protocols/raft.md).

use super::settings::{FOLLOWER_READS, SNAPSHOT_EVERY, Settings};
use crate::sim::{Relevance, Rule, Value};

crate::protocols::rule_switches::switches! {
    Settings:
    /// Votes are not persisted.
    ForgetVote = "forget_vote", Rule::new('R', 6);
    /// A vote is sent before it is durable.
    VoteBeforePersisting = "vote_before_writing", Rule::new('R', 6);
    /// Voters don't check the candidate's log.
    SkipLogCheck = "no_log_check", Rule::new('R', 5);
    /// Voters compare log lengths and ignore terms.
    CompareLengthOnly = "compare_length_only", Rule::new('R', 5);
    /// The leader commits entries from earlier terms by counting replicas.
    CommitOldTerms = "count_old_terms", Rule::new('R', 14);
    /// A candidate wins as soon as it has more votes than rejections, even without a quorum.
    WinByPlurality = "plurality", Rule::new('R', 7);
    /// Followers accept entries from a stale leader.
    AcceptStaleAppend = "accept_stale_append", Rule::new('R', 2);
    /// Every AppendEntries truncates the log after its last entry.
    AlwaysTruncate = "truncate_always", Rule::new('R', 11);
    /// A follower commits entries that are not known to match the leader's log.
    CommitUnmatchedEntries = "commit_to_own_end", Rule::new('R', 12);
    /// A candidate counts votes from earlier terms.
    CountStaleVotes = "count_stale_votes", Rule::new('R', 3);
    /// A candidate counts duplicate votes from the same voter.
    CountDuplicateVotes = "count_duplicates", Rule::new('R', 3);
    /// A leader that sees a higher term doesn't step down.
    IgnoreHigherTerm = "cling_to_office", Rule::new('R', 1);
    /// A new leader appends no no-op entry, and reads don't wait for one.
    SkipNoop = "no_noop", Rule::new('R', 9);
    /// Denying a vote or seeing a higher term resets the election timer.
    AlwaysResetTimer = "restart_timer_anyway", Rule::new('R', 4);
    /// Servers don't reply to a stale leader.
    IgnoreStaleLeader = "silent_to_stale_leader", Rule::new('R', 23);
    /// RequestVote lacks the `force` flag during a leadership transfer, so voters that still have a leader ignore it.
    OmitTransferFlag = "no_force", Rule::new('R', 24);
    /// Servers don't reply to a PreVote from a lower term.
    IgnoreStalePreVote = "silent_to_low_pre_vote", Rule::new('R', 20);
    /// A candidate becomes leader before its term and vote are durable.
    LeadBeforePersisting = "lead_before_writing", Rule::with_suffix('R', 6, 'b');
    /// A membership change can start before the previous one is committed.
    AllowConcurrentChanges = "changes_overlap", Rule::new('R', 27), Relevance::WithMembershipChanges;
    /// A membership change can start before the leader has committed an entry in its term.
    ChangeBeforeTermCommit = "change_in_old_term", Rule::new('R', 27), Relevance::WithMembershipChanges;
    /// A removed leader counts itself toward the quorum.
    CountRemovedLeader = "count_the_removed", Rule::new('R', 28), Relevance::WithMembershipChanges;
    /// During joint consensus, a majority of the new configuration is enough.
    SkipJointConsensus = "new_majority_alone", Rule::new('R', 29), Relevance::WithMembershipChanges;
    /// A server ignores all messages while it installs a snapshot.
    IgnoreMessagesDuringInstall = "deaf_while_loading", Rule::new('R', 31);
    /// A server uses a configuration only once it knows that the configuration is committed.
    UseCommittedConfig = "members_once_committed", Rule::new('R', 26), Relevance::WithMembershipChanges;
    /// Snapshots include uncommitted entries.
    CompactUncommitted = "cut_uncommitted", Rule::new('R', 30), Relevance::WithSetting(SNAPSHOT_EVERY, Value::Count(1));
    /// A follower serves a read before it has applied the read index.
    ReadBeforeApplied = "answer_before_applied", Rule::with_suffix('R', 16, 'd'), Relevance::WithSetting(FOLLOWER_READS, Value::Bool(true));
}
