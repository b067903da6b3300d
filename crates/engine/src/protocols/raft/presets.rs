//! Settings presets from the Raft paper and from real systems.

use super::read::ReadMode;
use super::reconfig_check::ReconfigCheck;
use super::rule_switches::Switches;
use super::settings::Settings;
use super::transfer::AfterTimeoutNow;
use crate::sim::{MILLISECOND, SECOND};

impl Settings {
    /// The paper's settings: an election timeout of 150 to 300 ms and a heartbeat every 75 ms (Raft 9.3).
    pub fn paper() -> Settings {
        Settings {
            election_timeout: (150 * MILLISECOND, 300 * MILLISECOND),
            timeout_override: None,
            heartbeat: 75 * MILLISECOND,
            tick: 0,
            tick_phase: 0,
            pre_vote: false,
            check_quorum: false,
            reset_on_step_down: false,
            concede_lost_elections: false,
            persist_before_campaign: false,
            broadcast_commit: false,
            etcd_rules: false,
            etcd_server: false,
            read_mode: ReadMode::ReadIndex,
            follower_reads: false,
            priority: 0,
            members: 0,
            learners: 0,
            snapshot_every: 0,
            snapshot_time: 0,
            apply_changes_on_commit: false,
            forward_proposals: false,
            hold_proposals: false,
            piggyback_commit: false,
            delay_votes_after_restart: false,
            wait_for_install: false,
            pause_for_snapshot: false,
            reconfig_check: ReconfigCheck::None,
            after_timeout_now: AfterTimeoutNow::KeepLease,
            trailing_entries: 0,
            leader_lease_timeout: 0,
            heartbeat_timeout: 0,
            learner_first: false,
            max_entries: 64,
            switches: Switches::default(),
        }
    }

    /// Settings for links with 30 to 40 ms of latency (thesis 9.4).
    pub fn wan() -> Settings {
        Settings {
            election_timeout: (300 * MILLISECOND, 600 * MILLISECOND),
            heartbeat: 150 * MILLISECOND,
            ..Settings::paper()
        }
    }

    /// The etcd server's defaults: an election timeout of 10 to 19 ticks of 100 ms.
    pub fn etcd() -> Settings {
        Settings {
            election_timeout: (1_000 * MILLISECOND, 1_900 * MILLISECOND),
            heartbeat: 100 * MILLISECOND,
            tick: 100 * MILLISECOND,
            pre_vote: true,
            check_quorum: true,
            reset_on_step_down: true,
            concede_lost_elections: true,
            persist_before_campaign: true,
            broadcast_commit: true,
            etcd_rules: true,
            etcd_server: true,
            follower_reads: true,
            apply_changes_on_commit: true,
            reconfig_check: ReconfigCheck::Etcd,
            forward_proposals: true,
            hold_proposals: true,
            // server/etcdserver/server.go, DefaultSnapshotCatchUpEntries.
            trailing_entries: 5_000,
            wait_for_install: true,
            pause_for_snapshot: true,
            ..Settings::paper()
        }
    }

    /// The raft-rs defaults with 100 ms ticks: an election timeout of 20 to 39 ticks and a heartbeat every 2 ticks.
    pub fn raft_rs() -> Settings {
        Settings {
            election_timeout: (2_000 * MILLISECOND, 3_900 * MILLISECOND),
            heartbeat: 200 * MILLISECOND,
            pre_vote: false,
            check_quorum: false,
            etcd_server: false,
            piggyback_commit: true,
            // The library leaves these four to the application.
            hold_proposals: false,
            reconfig_check: ReconfigCheck::None,
            trailing_entries: 0,
            wait_for_install: false,
            ..Settings::etcd()
        }
    }

    /// TiKV's defaults (components/raftstore/src/store/config.rs): an election timeout of 10 to 19 ticks of 1 s and a
    /// heartbeat every 2 ticks. The commit index is sent with the next message (peer.rs, skip_bcast_commit), and the
    /// leader serves lease reads (peer.rs, RequestInspector).
    pub(crate) fn tikv() -> Settings {
        Settings {
            election_timeout: (10 * SECOND, 19 * SECOND),
            heartbeat: 2 * SECOND,
            tick: SECOND,
            pre_vote: true,
            check_quorum: true,
            broadcast_commit: false,
            read_mode: ReadMode::Lease,
            follower_reads: false,
            reconfig_check: ReconfigCheck::Tikv,
            forward_proposals: false,
            delay_votes_after_restart: true,
            after_timeout_now: AfterTimeoutNow::SuspectLease,
            // TiKV keeps the entries that a follower lacks up to raft-log-gc-count-limit (196,608), then drops half.
            trailing_entries: 100_000,
            wait_for_install: true,
            ..Settings::raft_rs()
        }
    }

    /// CockroachDB's leader leases (pkg/base/config.go). Every second, stores extend their support for the leader
    /// by 3 s. They wait up to 2 s more before an election. The last 0.5 s of a lease is a margin for clock skew.
    pub(crate) fn cockroachdb() -> Settings {
        Settings {
            election_timeout: (3 * SECOND, 5 * SECOND),
            heartbeat: SECOND,
            tick: 500 * MILLISECOND,
            broadcast_commit: true,
            reconfig_check: ReconfigCheck::None,
            piggyback_commit: false,
            after_timeout_now: AfterTimeoutNow::StepDown,
            learner_first: true,
            ..Settings::tikv()
        }
    }

    /// The defaults of hashicorp/raft (config.go, DefaultConfig). Nomad keeps its timeouts, with a multiplier of 1
    /// (command/agent/agent.go, DefaultRaftMultiplier).
    pub(crate) fn hashicorp_raft() -> Settings {
        Settings::hashicorp_with_multiplier(1)
    }

    /// Consul's servers (agent/consul/config.go, DefaultRaftMultiplier) and Vault's integrated storage
    /// (physical/raft/raft.go, applyConfigSettings) multiply the timeouts of hashicorp/raft by 5.
    pub(crate) fn consul() -> Settings {
        Settings::hashicorp_with_multiplier(5)
    }

    fn hashicorp_with_multiplier(multiplier: u64) -> Settings {
        Settings {
            election_timeout: (multiplier * SECOND, 2 * multiplier * SECOND),
            heartbeat_timeout: multiplier * SECOND,
            leader_lease_timeout: multiplier * 500 * MILLISECOND,
            // An idle leader sends AppendEntries every one to two CommitTimeouts of 50 ms, whatever the multiplier
            // (replication.go, replicate).
            heartbeat: 100 * MILLISECOND,
            pre_vote: true,
            check_quorum: true,
            persist_before_campaign: true,
            trailing_entries: 10_240,
            wait_for_install: true,
            pause_for_snapshot: true,
            ..Settings::paper()
        }
    }
}
