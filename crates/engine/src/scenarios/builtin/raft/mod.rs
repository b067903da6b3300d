//! Built-in Raft scenarios: elections, membership changes, snapshots and stale reads.

pub mod clean_failover;
pub mod disruptive_server;
pub mod election_restriction;
pub mod even_cluster;
pub mod leadership_transfer;
pub mod membership;
pub mod old_term_entry;
pub mod persisted_vote;
pub mod send_only_follower;
pub mod send_only_leader;
pub mod split_vote;
pub mod stale_leader;
pub mod stale_reads;
pub mod stuck_candidate;
