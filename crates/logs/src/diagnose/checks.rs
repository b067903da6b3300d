//! Chooses what to check for each cause.

use super::finding::{Cause, Finding, Incident};
use crate::SystemId;
use crate::analyze::ClusterLog;
use crate::parse::{Advice, CheckEntry, Failure, Ineligibility, Notice, Quirk, StallKind, System, checks};

/// What to check in the system that wrote `log` to confirm and fix the cause of `finding`, most useful first. Empty
/// only for a planned change.
pub fn checks_for(log: &ClusterLog, finding: &Finding) -> Vec<CheckEntry> {
    let advice = relevant_advice(finding);
    let entries =
        if log.system.has(Quirk::EmbeddedInProducts) { product_checks(log, advice) } else { log.system.checks };
    let with_advice = |advice: &Advice| entries.iter().filter(|entry| entry.0 == *advice).copied().collect::<Vec<_>>();
    let checks: Vec<CheckEntry> = advice.iter().flat_map(with_advice).collect();
    // Every system has a way to list its members.
    if checks.is_empty() && !advice.is_empty() { with_advice(&Advice::Members) } else { checks }
}

/// The disk check for the service that holds a lease, lock or session: `slow_store`, which logged a slow disk, or else
/// etcd if it returned the error in `finding`.
pub fn store_disk_check(slow_store: Option<SystemId>, finding: &Finding) -> Option<CheckEntry> {
    let is_etcd_error =
        matches!(finding.cause, Cause::LeaseRenewal(Some(Failure::Etcd)) | Cause::StoreUnreachable(Failure::Etcd));
    let entries = System::of(slow_store.or(is_etcd_error.then_some(SystemId::Etcd))?).checks;
    entries.iter().copied().find(|entry| entry.0 == Advice::DiskLatency)
}

/// The checks for the product that most of the relevant lines point to, or else for the library.
fn product_checks(log: &ClusterLog, advice: &[Advice]) -> &'static [CheckEntry] {
    // Only Vault can be sealed or keep its lock in another service.
    if advice.contains(&Advice::Seal) {
        return checks::VAULT;
    }
    let count =
        |clues: &[&str]| log.quotes.values().filter(|line| clues.iter().any(|clue| line.contains(clue))).count();
    let is_about_store = advice.contains(&Advice::StoreHealth) || advice.contains(&Advice::Credentials);
    if is_about_store || count(&["physical/consul", "storage.consul"]) > 0 {
        return checks::VAULT_EXTERNAL;
    }
    // A product's name alone is weak evidence: Consul often runs on hosts that are named after Vault or Nomad.
    let products =
        checks::HASHICORP_PRODUCTS.iter().map(|&(name, clues, checks)| ((count(clues), count(&[name])), checks));
    let products = products.filter(|&(counts, _)| counts > (0, 0));
    products.max_by_key(|&(counts, _)| counts).map_or(log.system.checks, |(_, checks)| checks)
}

fn relevant_advice(finding: &Finding) -> &'static [Advice] {
    use Advice::{
        Certificates, ClusterId, DiskLatency, Eligibility, Load, Members, Names, Network, StoreHealth, Timeout,
    };
    match &finding.cause {
        Cause::Stall(stall) => match stall.kind {
            StallKind::SlowDisk => &[DiskLatency, Timeout],
            StallKind::LateHeartbeat => &[DiskLatency, Load, Timeout],
            StallKind::Pause | StallKind::SlowProcessing => &[Load, Timeout],
        },
        Cause::Connections { .. } => match finding.id() {
            "tls" => &[Certificates],
            "cluster_mismatch" => &[ClusterId],
            "dns" => &[Names, Members],
            _ => &[Members, Network],
        },
        Cause::LeaseRenewal(Some(failure)) | Cause::StoreUnreachable(failure) => store_advice(*failure),
        Cause::LeaseRenewal(None) | Cause::SessionExpired | Cause::SessionTimeout(_) => &[StoreHealth, Timeout],
        Cause::Stated(stated) => notice_advice(stated.notice),
        Cause::Unknown if let Incident::Stated(stated) = &finding.incident => notice_advice(stated.notice),
        Cause::LockVacant(_) => &[Members, StoreHealth],
        Cause::SentinelsDown { .. } => &[Advice::SentinelQuorum, Members],
        Cause::Unknown if matches!(finding.incident, Incident::FailedElections { .. }) => {
            &[Advice::SentinelQuorum, Members, Network]
        }
        Cause::VotesUnanswered { .. } => &[Names, Members],
        Cause::LostQuorum { .. } | Cause::Unknown => &[Members, Network],
        Cause::Trigger(_) => &[Members],
        Cause::MasterDown { .. } | Cause::PredecessorSilent { .. } => &[Members, Timeout],
        Cause::FellSilent(_) => &[Load, Members],
        Cause::MissedRenewal { .. } => &[Load, Timeout],
        Cause::StillRunning { .. } => &[DiskLatency, Load, Network, Timeout],
        Cause::PromotionTimedOut => &[Advice::Promotion, Members],
        Cause::EpochMismatch(_) => &[Advice::Epochs, Members],
        Cause::Partition | Cause::BrokenLink { .. } | Cause::HigherTerm { .. } | Cause::IsolatedFollower { .. } => {
            &[Network]
        }
        Cause::Unresponsive | Cause::LostContact | Cause::SawHigherTerm | Cause::FollowerTimedOut { .. } => {
            &[Load, Network, Timeout]
        }
        Cause::IneligibleReplicas(_) => &[Eligibility, Members],
        Cause::OutOfMemory | Cause::DiskFull | Cause::FatalError | Cause::LeaderDown | Cause::ZxidRollover => {
            &[Members]
        }
        Cause::Shutdown | Cause::LeaderRemoved | Cause::PlannedTransfer { .. } | Cause::ManualFailover(_) => &[],
    }
}

/// The advice for a failed request to the service that holds the lock or lease.
fn store_advice(failure: Failure) -> &'static [Advice] {
    match failure {
        Failure::Denied => &[Advice::Permissions, Advice::Credentials],
        Failure::Throttled => &[Advice::RateLimit],
        Failure::Refused | Failure::NoRoute | Failure::Unspecified => &[Advice::StoreHealth],
        Failure::Dns => &[Advice::Names, Advice::StoreHealth],
        Failure::Tls | Failure::CertificateExpired => &[Advice::Certificates, Advice::StoreHealth],
        _ => &[Advice::StoreHealth, Advice::Timeout],
    }
}

fn notice_advice(notice: Notice) -> &'static [Advice] {
    use Advice::{Addresses, DiskLatency, Eligibility, Load, Members, Network, StoreHealth, Timeout};
    match notice {
        Notice::BindFailed | Notice::NoCallback | Notice::LeaderUnreachable(_) => &[Addresses, Members],
        Notice::Behind | Notice::SlowRequest | Notice::ReadIndexDelayed => &[DiskLatency, Load, Members],
        Notice::SlowRoute | Notice::SendBufferFull => &[Load, Network],
        Notice::SentinelDown => &[Advice::SentinelQuorum],
        Notice::StoreFailed(failure) | Notice::UnattributedStoreFailure(failure) => store_advice(failure),
        Notice::RenewalFailed | Notice::LockLost => &[StoreHealth, Timeout],
        Notice::Failsafe | Notice::Demoted | Notice::LockHeld | Notice::LockUnconfirmed => &[StoreHealth, Members],
        Notice::LogLost | Notice::Leaving | Notice::SetupFailed | Notice::NotReady => &[Members],
        Notice::NotHealthiest => &[Members, Eligibility],
        Notice::PromotionBarred(Ineligibility::Tagged | Ineligibility::Watchdog) => &[Advice::PromotionBarred, Members],
        Notice::PromotionBarred(_) => &[Members],
        Notice::Diverged | Notice::PromotedDiverged => &[Advice::Rewind, Members],
        Notice::NotVoter | Notice::Removed | Notice::DatabaseFailed | Notice::RenewalCanceled => &[Members],
        Notice::DataUnreadable | Notice::DatabaseRestarted | Notice::LockReleased => &[Members],
        Notice::DataMissing { .. } | Notice::AlreadyBootstrapped | Notice::PrimaryRestarted => &[Members],
        Notice::ForeignData => &[Advice::ClusterId, Members],
        Notice::Sealed | Notice::Uninitialized => &[Advice::Seal],
        Notice::StorageFailed | Notice::UnknownCandidate => &[Members],
        Notice::Unlisted | Notice::DuplicateId | Notice::VoterKeyMismatch => &[Addresses, Members],
        Notice::FailsafeUnanswered => &[Members, Network, StoreHealth],
        Notice::NoFollowers | Notice::JoinTimedOut | Notice::FollowerLost | Notice::LeaderTimedOut => {
            &[Members, Network, Timeout]
        }
        Notice::SwitchoverRefused => &[Members, Eligibility],
        Notice::SyncFailed { .. } => &[Eligibility, Members],
        Notice::Busy(_) => &[Members],
        Notice::PartitionElection => &[Advice::Partitions],
        Notice::StepDownRequested => &[],
        _ => &[Members, Network],
    }
}
