//! Simulation profiles that several systems share.

use crate::replay::to_scenario::{DurableState, SimulationProfile};
use conclave_engine::sim::config::settings::Value;
use conclave_engine::sim::time::{MILLISECOND, SECOND};

impl SimulationProfile {
    /// Raft with etcd's defaults.
    pub const ETCD: SimulationProfile = SimulationProfile {
        algorithm_id: "raft",
        preset: "etcd",
        overrides: &[],
        durable_state: DurableState::Term("term"),
        timeout: SECOND,
        timeout_settings: &["election_timeout", "heartbeat", "tick"],
        pre_vote_setting: Some("pre_vote"),
    };

    /// A follower checks every 1 to 2 s whether it heard from the leader in the last second, and refuses votes until
    /// that check fails. The first candidate therefore usually wins on its second try (hashicorp/raft, raft.go,
    /// `runFollower` and `requestVote`).
    pub const HASHICORP: SimulationProfile = SimulationProfile {
        preset: "paper",
        overrides: &[
            ("election_timeout", Value::Range(2 * SECOND, 4 * SECOND)),
            ("heartbeat", Value::Duration(100 * MILLISECOND)),
            ("check_quorum", Value::Bool(true)),
        ],
        ..SimulationProfile::ETCD
    };

    /// An election timeout of 4 to 9 s and a 1 s heartbeat (nats-server, server/raft.go, `minElectionTimeoutDefault`
    /// and `hbIntervalDefault`).
    pub const NATS: SimulationProfile = SimulationProfile {
        preset: "paper",
        overrides: &[
            ("election_timeout", Value::Range(4 * SECOND, 9 * SECOND)),
            ("heartbeat", Value::Duration(SECOND)),
        ],
        timeout: 4 * SECOND,
        ..SimulationProfile::ETCD
    };

    /// A lease-based profile. `timeout` is the preset's lease duration.
    pub const fn lease(preset: &'static str, timeout: u64) -> SimulationProfile {
        SimulationProfile {
            algorithm_id: "lease",
            preset,
            overrides: &[],
            durable_state: DurableState::Nothing,
            timeout,
            timeout_settings: &["lease_duration", "renew_deadline", "retry_period"],
            pre_vote_setting: None,
        }
    }
}
