//! Zab rules that can be disabled to show why they are needed (docs/protocols/zab.md).

use super::settings::ZabSettings;
use crate::sim::{Relevance, Rule};

crate::protocols::rule_switches::switches! {
    ZabSettings:
    /// Breaks the election rule on purpose: votes are compared by server ID only, ignoring epoch and zxid.
    CompareServerIdOnly = "server_id_only", Rule::new('Z', 1);
    /// Breaks the election rule on purpose: votes are compared by zxid first instead of by epoch first.
    CompareZxidFirst = "zxid_before_epoch", Rule::new('Z', 1);
    /// A server finalizes its vote without waiting for a better one.
    SkipFinalizeWait = "no_finalize_wait", Rule::new('Z', 4);
    /// Epochs are not written to disk.
    SkipEpochPersistence = "epochs_not_durable", Rule::new('Z', 12);
    /// A follower persists the current epoch before the leader's history.
    SaveEpochBeforeHistory = "epoch_before_history", Rule::new('Z', 18);
    /// A server joins an elected leader without checking that it is LEADING.
    SkipLeaderCheck = "no_leader_check", Rule::new('Z', 6);
    /// Disables the check that a server becomes leader only on votes from its own election round.
    SkipRoundCheck = "no_round_check", Rule::new('Z', 6);
    /// On joining a newer election round, a server keeps the vote that it adopted from a peer instead of returning to
    /// its initial vote.
    KeepOldVote = "keep_old_vote", Rule::new('Z', 3);
    /// The leader chooses its epoch without consulting a quorum.
    SkipEpochQuorum = "epoch_alone", Rule::new('Z', 12);
    /// A follower keeps transactions that the leader doesn't have.
    SkipTruncation = "no_truncation", Rule::new('Z', 16);
    /// The leader starts serving before a quorum has its history.
    ServeBeforeQuorum = "serve_before_quorum", Rule::new('Z', 19);
    /// A leader that has lost its quorum doesn't step down.
    SkipQuorumCheck = "zombie_leader", Rule::new('Z', 23);
    /// The votes of LEADING and FOLLOWING servers match only if all fields are equal, not just the leader and epoch.
    RequireIdenticalVotes = "settled_by_every_field", Rule::new('Z', 7);
    /// A leader accepts followers whose history is newer than its own.
    AcceptNewerFollowers = "never_yields", Rule::new('Z', 14);
    /// Breaks the quorum rule on purpose: observers (non-voting servers) count toward quorums.
    CountObservers = "observers_count", Rule::new('Z', 25), Relevance::WithMembershipChanges;
}
