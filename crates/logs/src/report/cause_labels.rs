//! The short names of causes and connection errors.

use crate::parse::{Failure, Ineligibility};
use conclave_text::t;

pub(super) fn cause_label(id: &str) -> &'static str {
    match id {
        "slow_disk" => t!("diagnosis-cause-slow-disk"),
        "pause" => t!("diagnosis-cause-pause"),
        "overload" => t!("diagnosis-cause-overload"),
        "out_of_memory" => t!("diagnosis-cause-out-of-memory"),
        "disk_full" => t!("diagnosis-cause-disk-full"),
        "fatal_error" => t!("diagnosis-cause-fatal-error"),
        "leader_down" => t!("diagnosis-cause-leader-down"),
        "shutdown" => t!("diagnosis-cause-shutdown"),
        "leader_removed" => t!("diagnosis-cause-leader-removed"),
        "planned_transfer" => t!("diagnosis-cause-planned-transfer"),
        "restart" => t!("diagnosis-cause-restart"),
        "membership_change" => t!("diagnosis-cause-membership-change"),
        "partition" => t!("diagnosis-cause-partition"),
        "unresponsive_leader" => t!("diagnosis-cause-unresponsive-leader"),
        "cluster_mismatch" => t!("diagnosis-cause-cluster-mismatch"),
        "tls" => t!("diagnosis-cause-tls"),
        "dns" => t!("diagnosis-cause-dns"),
        "unreachable_peers" => t!("diagnosis-cause-unreachable-peers"),
        "lost_quorum" => t!("diagnosis-cause-lost-quorum"),
        "lease_renewal" => t!("diagnosis-cause-lease-renewal"),
        "failsafe_check" => t!("diagnosis-cause-failsafe-check"),
        "store_unreachable" => t!("diagnosis-cause-store-unreachable"),
        "session_expired" => t!("diagnosis-cause-session-expired"),
        "session_timeout" => t!("diagnosis-cause-session-timeout"),
        "lock_vacant" => t!("diagnosis-cause-lock-vacant"),
        "disruptive_member" => t!("diagnosis-cause-disruptive-member"),
        "higher_term" => t!("diagnosis-cause-higher-term"),
        "isolated_follower" => t!("diagnosis-cause-isolated-follower"),
        "no_eligible_replica" => t!("diagnosis-cause-no-eligible-replica"),
        "promotion_timeout" => t!("diagnosis-cause-promotion-timeout"),
        "epoch_mismatch" => t!("diagnosis-cause-epoch-mismatch"),
        "zxid_rollover" => t!("diagnosis-cause-zxid-rollover"),
        "not_a_voter" => t!("diagnosis-cause-not-a-voter"),
        "bind_failed" => t!("diagnosis-cause-bind-failed"),
        "damaged_data" => t!("diagnosis-cause-damaged-data"),
        "member_leaving" => t!("diagnosis-cause-member-leaving"),
        _ => "",
    }
}

pub(super) fn error_label(failure: Failure) -> &'static str {
    match failure {
        Failure::ClusterMismatch => t!("diagnosis-error-cluster-mismatch"),
        Failure::CertificateExpired => t!("diagnosis-error-certificate"),
        Failure::Tls => t!("diagnosis-error-tls"),
        Failure::Denied => t!("diagnosis-error-denied"),
        Failure::Dns => t!("diagnosis-error-dns"),
        Failure::NoRoute => t!("diagnosis-error-no-route"),
        Failure::Refused => t!("diagnosis-error-refused"),
        Failure::Etcd => t!("diagnosis-error-etcd"),
        Failure::Timeout => t!("diagnosis-error-timeout"),
        Failure::Throttled => t!("diagnosis-error-throttled"),
        Failure::Local | Failure::Unclassified | Failure::Unspecified => t!("diagnosis-error-unspecified"),
    }
}

/// The sentence for `reason`. `names` are the replicas, or the peers that they deferred to.
pub(super) fn describe_ineligibility(reason: Ineligibility, names: &str) -> String {
    match reason {
        Ineligibility::Lag => t!("diagnosis-ineligible-lag", names),
        Ineligibility::OldTimeline => t!("diagnosis-ineligible-old-timeline", names),
        Ineligibility::UnknownTimeline => t!("diagnosis-ineligible-unknown-timeline", names),
        Ineligibility::Disconnected => t!("diagnosis-ineligible-disconnected", names),
        Ineligibility::NoGoodReplica => t!("diagnosis-ineligible-all", names),
        Ineligibility::Tagged => t!("diagnosis-ineligible-tagged", names),
        Ineligibility::Watchdog => t!("diagnosis-ineligible-watchdog", names),
        Ineligibility::PrePromote => t!("diagnosis-ineligible-pre-promote", names),
        Ineligibility::PrimaryAlive => t!("diagnosis-ineligible-primary-alive", names),
        Ineligibility::PeerAhead => t!("diagnosis-ineligible-peer-ahead", names),
        Ineligibility::PeerPreferred => t!("diagnosis-ineligible-peer-preferred", names),
    }
}
