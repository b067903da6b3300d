//! The built-in scenarios and their URL IDs.

use crate::scenarios::algorithm::Algorithm;
use crate::scenarios::scenario::Scenario;

pub struct BuiltinScenario {
    /// Stable ID used in URLs, such as `"raft-split-vote"`.
    pub id: &'static str,
    build: fn() -> Scenario,
}

impl BuiltinScenario {
    pub fn scenario(&self) -> Scenario {
        (self.build)()
    }

    pub fn by_id(id: &str) -> Option<&'static BuiltinScenario> {
        BuiltinScenario::all().find(|entry| entry.id == id)
    }

    pub fn all() -> impl Iterator<Item = &'static BuiltinScenario> {
        ELECTION_SCENARIOS.iter().chain(MEMBERSHIP_AND_READ_SCENARIOS).chain(super::FENCING_SCENARIOS)
    }

    pub fn for_algorithm(algorithm: Algorithm) -> impl Iterator<Item = &'static BuiltinScenario> {
        BuiltinScenario::all().filter(move |entry| entry.scenario().algorithm == algorithm)
    }
}

pub(super) const fn builtin(id: &'static str, build: fn() -> Scenario) -> BuiltinScenario {
    BuiltinScenario { id, build }
}

/// Election scenarios, in teaching order.
pub static ELECTION_SCENARIOS: &[BuiltinScenario] = &[
    builtin("raft-clean-failover", super::raft_clean_failover::scenario),
    builtin("raft-split-vote", super::raft_split_vote::scenario),
    builtin("raft-disruptive-server", super::raft_disruptive_server::scenario),
    builtin("raft-deaf-follower", super::raft_deaf_follower::scenario),
    builtin("raft-half-deaf-leader", super::raft_half_deaf_leader::scenario),
    builtin("raft-stale-leader", super::raft_stale_leader::scenario),
    builtin("raft-log-check", super::raft_log_check::scenario),
    builtin("raft-old-term-entry", super::raft_old_term_entry::scenario),
    builtin("raft-remembered-vote", super::raft_remembered_vote::scenario),
    builtin("raft-stuck-candidate", super::raft_stuck_candidate::scenario),
    builtin("raft-transfer", super::raft_transfer::scenario),
    builtin("raft-even-cluster", super::raft_even_cluster::scenario),
    builtin("bully-one-is-enough", super::bully::quorum_of_one),
    builtin("bully-two-are-needed", super::bully::quorum_of_two),
    builtin("ring-dead-neighbour", super::ring::crashed_neighbor),
    builtin("ring-against-the-numbers", super::ring::descending_ids),
    builtin("ring-two-rings", super::ring::partitioned_ring),
];

/// Scenarios about membership, snapshots and client reads.
pub static MEMBERSHIP_AND_READ_SCENARIOS: &[BuiltinScenario] = &[
    builtin("raft-members-join", super::members::grow_to_five),
    builtin("raft-members-replaced", super::members::replace_server),
    builtin("raft-two-majorities", super::members::joint_consensus_partition),
    builtin("raft-members-2015", super::members::single_server_change_bug),
    builtin("raft-members-lost", super::members::quorum_loss),
    builtin("raft-empty-disks", super::members::empty_disks),
    builtin("raft-slow-snapshot", super::members::slow_snapshot),
    builtin("raft-stale-read", super::reads::local_read),
    builtin("raft-slow-lease", super::reads::lease_with_slow_clock),
];
