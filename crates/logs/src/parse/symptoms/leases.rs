//! The symptoms of the systems whose leader holds a lease in another service: Patroni and Kubernetes controllers.

use super::failure::Failure;
use super::notice::{Ineligibility, Notice, Operation};
use super::symptom::SymptomKind;
use crate::parse::context::ParseContext;
use crate::parse::patterns::{Pattern, on};
use crate::parse::template::Captures;
use crate::strings::contains;

/// Checked against `ha.py`, `dcs/etcd.py` and `dcs/kubernetes.py` on Patroni's main branch.
pub const PATRONI: &[Pattern] = &[
    on("failed to update leader lock", "failed to update leader lock", |cx, _| emit_renewal_failed(cx)),
    on(
        "demoted self because failed to update leader lock",
        "demoted self because failed to update leader lock in DCS",
        |cx, _| emit_renewal_failed(cx),
    ),
    on(
        "demoting self because DCS is not accessible",
        "demoting self because DCS is not accessible and I was a leader",
        |cx, _| emit_renewal_failed(cx),
    ),
    on(
        "demoted self because DCS is not accessible",
        "demoted self because DCS is not accessible and i was a leader",
        |cx, _| emit_renewal_failed(cx),
    ),
    on("Error communicating with DCS", "Error communicating with DCS", |cx, _| emit_request_failed(cx)),
    on(
        "Request to server {} failed",
        "Request to server http://192.0.2.1:2379 failed: ReadTimeoutError(\"Read timed out. (read timeout=3.3)\")",
        |cx, _| emit_request_failed(cx),
    )
    .generic(),
    on(
        "Failed to get list of machines from ",
        "Failed to get list of machines from http://192.0.2.1:2379/v3: MaxRetryError(\"Connection refused\")",
        |cx, _| emit_request_failed(cx),
    ),
    on("failed to resolve host ", "failed to resolve host etcd: [Errno -2] Name or service not known", |cx, _| {
        emit_request_failed(cx)
    })
    .generic(),
    on(
        "My wal position exceeds maximum replication lag",
        "My wal position exceeds maximum replication lag",
        |cx, _| cx.emit_symptom(SymptomKind::IneligibleReplica(Ineligibility::Lag), None),
    ),
    on("promoted self to ..by acquiring session lock", "promoted self to leader by acquiring session lock", |cx, _| {
        cx.emit_symptom(SymptomKind::LockAcquired, None)
    }),
    on(
        "Request failed to {}: GET ",
        "Request failed to pg-b: GET http://192.0.2.12:8008/patroni (Connection refused)",
        |cx, [peer, ..]| {
            let (failure, peer) = (Failure::from_error(cx.line.text), cx.named_member(peer));
            if failure != Some(Failure::Local) {
                cx.emit_peer_symptom(SymptomKind::ProbeFailed(failure.unwrap_or(Failure::Unspecified)), Some(peer));
            }
        },
    ),
    on(
        "Request failed to {}: POST ../failsafe",
        "Request failed to pg-b: POST http://192.0.2.12:8008/failsafe (Connection refused)",
        |cx, [peer, ..]| {
            let peer = cx.named_member(peer);
            cx.emit_peer_symptom(SymptomKind::Notice(Notice::FailsafeUnanswered), Some(peer));
        },
    ),
    on("Cleaning up failover key after", "Cleaning up failover key after acquiring leader lock...", |cx, _| {
        cx.emit_symptom(SymptomKind::FailoverRequested, None)
    }),
    on("..over: to {}, i am ", "manual failover: to pg2, i am pg3", |cx, [candidate, ..]| {
        cx.emit_symptom(SymptomKind::FailoverRequested, Some(candidate))
    }),
    on("waiting for leader to bootstrap", "waiting for leader to bootstrap", |cx, _| {
        cx.emit_symptom(SymptomKind::ElectionFailed, None)
    }),
    on(
        "Retrying (Retry(..after connection broken by",
        "Retrying (Retry(total=0)) after connection broken by 'ReadTimeoutError(\"Read timed out.\")': /v2/keys/db",
        |cx, _| {
            // Patroni's requests to the other members are retried in the same way.
            if [": /v2/", ": /v3", ": /v1/", ": /api/v1/"].iter().any(|path| contains(path, cx.line.text)) {
                emit_request_failed(cx);
            }
        },
    )
    .generic(),
    on("My timeline {} is behind last known", "My timeline 4 is behind last known cluster timeline 5", |cx, _| {
        cx.emit_symptom(SymptomKind::IneligibleReplica(Ineligibility::OldTimeline), None)
    }),
    on("Can not figure out my timeline", "Can not figure out my timeline", |cx, _| {
        cx.emit_symptom(SymptomKind::IneligibleReplica(Ineligibility::UnknownTimeline), None)
    }),
    on("Wal position of {} is ahead", "Wal position of pg-b is ahead of my wal position", |cx, [peer, ..]| {
        emit_deferral(cx, Ineligibility::PeerAhead, peer)
    }),
    on("{} ({}) is still alive", "Primary (pg-b) is still alive", |cx, [_, peer, ..]| {
        emit_deferral(cx, Ineligibility::PrimaryAlive, peer)
    })
    .generic(),
    on(
        "{} has equally tolerable WAL position",
        "pg-b has equally tolerable WAL position and priority 2, while this node has priority 1",
        |cx, [peer, ..]| emit_deferral(cx, Ineligibility::PeerPreferred, peer),
    ),
    on(
        "Member {} exceeds maximum replication lag",
        "Member pg-b exceeds maximum replication lag",
        emit_target_rejected,
    ),
    on("Member {} is not ", "Member pg-b is not allowed to promote", emit_target_rejected).generic(),
    on(
        "Timeline {} of member {} is behind",
        "Timeline 1 of member pg-b is behind the cluster timeline 2",
        emit_target_rejected,
    ),
    on("pg_rewind exit code=0", "pg_rewind exit code=0", emit_synced),
    on("replica has been created using", "replica has been created using basebackup", emit_synced),
    // PostgreSQL writes the next four.
    on("new target timeline is ", "new target timeline is 2", emit_synced).generic(),
    on(
        "new timeline {} forked off",
        "new timeline 2 forked off current database system timeline 1 before current recovery point 0/5010710",
        emit_diverged,
    )
    .generic(),
    on("new timeline {} is not a child", "new timeline 3 is not a child of database system timeline 2", emit_diverged)
        .generic(),
    on(
        "requested timeline {} is not a child",
        "requested timeline 3 is not a child of this server's history",
        emit_diverged,
    )
    .generic(),
    on("Lock owner: None;", "Lock owner: None; I am pg-a", |cx, _| cx.emit_notice(Notice::NoLeader)),
    on("Lock owner: ;", "Lock owner: ; I am pg-a", |cx, _| cx.emit_notice(Notice::NoLeader)),
    on("Lock owner: {}; I am {}", "Lock owner: pg-b; I am pg-b", |cx, [owner, writer, ..]| {
        if owner == writer && !cx.source.is_leader {
            cx.emit_notice(Notice::LockHeld);
        }
    }),
    on(
        "{} as readonly because i had the session lock",
        "starting as readonly because i had the session lock",
        |cx, _| cx.emit_notice(Notice::DatabaseRestarted),
    ),
    on("starting {} after failure", "starting primary after failure", |cx, _| cx.emit_notice(Notice::PrimaryRestarted)),
    on(
        "Updating synchronous privilege temporarily from ",
        "Updating synchronous privilege temporarily from ['pg-b'] to []",
        emit_dropped_standbys,
    ),
    on(
        "Updating /sync key temporarily from ",
        "Updating /sync key temporarily from ['pg-b'] to []",
        emit_dropped_standbys,
    ),
    on("Synchronous standby status assigned to ", "Synchronous standby status assigned to ['pg-c']", |cx, _| {
        for standby in quoted_names(&cx.line.message()) {
            cx.emit_symptom(SymptomKind::StandbyAssigned, Some(standby));
        }
    }),
    on("No standbys available!", "No standbys available!", |cx, _| cx.emit_symptom(SymptomKind::NoStandbyLeft, None)),
    on("Leader key released", "Leader key released", |cx, _| cx.emit_notice(Notice::LockReleased)),
    on(
        "..removed leader lock because",
        "PAUSE: removed leader lock because postgres is not running as primary",
        |cx, _| cx.emit_notice(Notice::LockReleased),
    ),
    on("not healthy enough for leader race", "not healthy enough for leader race", |cx, _| {
        cx.emit_notice(Notice::NotReady)
    }),
    on(
        "updated leader lock during starting after demotion",
        "updated leader lock during starting after demotion",
        |cx, _| cx.emit_notice(Notice::Demoted),
    ),
    on("updated leader lock during ", "updated leader lock during switchover: demote", |cx, _| {
        let mentions = |word| contains(word, &cx.line.message());
        let operation = match mentions("demot") {
            true if mentions("switchover") || mentions("failover") => Operation::Switchover,
            true => Operation::Demotion,
            false => Operation::Other,
        };
        cx.emit_notice(Notice::Busy(operation));
    }),
    on("starting after demotion in progress", "starting after demotion in progress", |cx, _| {
        cx.emit_notice(Notice::Demoted)
    }),
    on(
        "continue to run as a leader because failsafe",
        "continue to run as a leader because failsafe mode is enabled and all members are accessible",
        |cx, _| cx.emit_notice(Notice::Failsafe),
    ),
    on(
        "Retry got exception: ",
        "Retry got exception: HTTPSConnectionPool(host='192.0.2.1', port=443): Read timed out.",
        |cx, _| emit_request_failed(cx),
    )
    .generic(),
    on(
        "following a different leader because i am not the healthiest",
        "following a different leader because i am not the healthiest node",
        |cx, _| cx.emit_notice(Notice::NotHealthiest),
    ),
    on(
        "following a different leader because I am not allowed",
        "following a different leader because I am not allowed to promote",
        |cx, _| cx.emit_notice(Notice::PromotionBarred(Ineligibility::Tagged)),
    ),
    on("Watchdog device is not usable", "Watchdog device is not usable", |cx, _| {
        cx.emit_notice(Notice::PromotionBarred(Ineligibility::Watchdog))
    }),
    on("Not promoting self because watchdog", "Not promoting self because watchdog could not be activated", |cx, _| {
        cx.emit_notice(Notice::PromotionBarred(Ineligibility::Watchdog))
    }),
    on(
        "demoting self because I do not have the lock",
        "demoting self because I do not have the lock and I was a leader",
        |cx, _| cx.emit_notice(Notice::LockLost),
    ),
    on(
        "demoting self because i am not the healthiest",
        "demoting self because i am not the healthiest node",
        |cx, _| cx.emit_notice(Notice::LockLost),
    ),
    on("demoted self after trying and failing", "demoted self after trying and failing to obtain lock", |cx, _| {
        cx.emit_notice(Notice::LockLost)
    }),
    on("{} crashed. Failing over", "Primary crashed. Failing over.", |cx, _| cx.emit_notice(Notice::DatabaseFailed)),
    on(
        "removed leader key after trying and failing",
        "removed leader key after trying and failing to start postgres",
        |cx, _| cx.emit_notice(Notice::DatabaseFailed),
    ),
    on(
        "released leader key voluntarily as data dir",
        "released leader key voluntarily as data dir empty and currently leader",
        |cx, _| cx.emit_notice(Notice::DataMissing { is_empty: contains("dir empty", cx.line.text) }),
    ),
    on(
        "system ID mismatch, node {} belongs to a different cluster",
        "system ID mismatch, node pg-a belongs to a different cluster: 7001 != 7002",
        |cx, _| cx.emit_notice(Notice::ForeignData),
    ),
    on(
        "..no healthy members found, ..is not possible",
        "switchover: no healthy members found, switchover is not possible",
        |cx, _| cx.emit_notice(Notice::SwitchoverRefused),
    ),
    on(
        "Demoting self because crash recovery is taking too long",
        "Demoting self because crash recovery is taking too long",
        |cx, _| cx.emit_notice(Notice::DatabaseFailed),
    ),
    on("lost leader lock during ", "lost leader lock during restart", |cx, _| cx.emit_notice(Notice::LockLost)),
    on("Lost lock while starting up", "Lost lock while starting up. Demoting self.", |cx, _| {
        cx.emit_notice(Notice::LockLost)
    }),
    on(
        "demoting self because I am not allowed to become",
        "demoting self because I am not allowed to become primary",
        |cx, _| cx.emit_notice(Notice::LockLost),
    ),
    on(
        "Releasing the leader key voluntarily because the pre-promote",
        "Releasing the leader key voluntarily because the pre-promote script failed",
        |cx, _| cx.emit_notice(Notice::PromotionBarred(Ineligibility::PrePromote)),
    ),
    on("waiting on etcd$", "waiting on etcd", |cx, _| emit_request_failed(cx)),
    on("waiting on consul$", "waiting on consul", |cx, _| emit_request_failed(cx)),
    on("get_cluster$", "get_cluster", |cx, _| emit_request_failed(cx)),
    on(
        "Demoting self because {} startup is taking too long",
        "Demoting self because primary startup is taking too long",
        |cx, _| cx.emit_notice(Notice::DatabaseFailed),
    ),
];

const TIMEOUT: &[(&str, &str)] = &[("err", "context deadline exceeded"), ("lock", "kube-system/kube-scheduler")];

/// Checked against `leaderelection.go` in client-go 0.17 to 0.36.
pub const KUBERNETES: &[Pattern] = &[
    on(
        "..failed to renew lease",
        "failed to renew lease kube-system/kube-scheduler: timed out waiting for the condition",
        |cx, _| if is_canceled(cx) { cx.emit_notice(Notice::RenewalCanceled) } else { emit_renewal_failed(cx) },
    ),
    on(
        "..error retrieving resource lock",
        "error retrieving resource lock kube-system/kube-scheduler: context deadline exceeded",
        |cx, _| emit_request_failed(cx),
    ),
    on("..error retrieving lease lock", "Error retrieving lease lock", |cx, _| emit_request_failed(cx))
        .with_fields(TIMEOUT),
    on("..failed to update lock", "Failed to update lock: etcdserver: request timed out", |cx, _| {
        emit_request_failed(cx)
    }),
    on("failed to release lock", "Failed to release lock: resource name may not be empty", emit_release_failed),
    on("failed to release lease", "Failed to release lease", emit_release_failed).with_fields(TIMEOUT).generic(),
    on("failed to update lease", "Failed to update lease", |cx, _| emit_request_failed(cx)).with_fields(TIMEOUT),
    on(
        "error initially creating leader election record",
        "error initially creating leader election record: leases.coordination.k8s.io is forbidden",
        |cx, _| emit_request_failed(cx),
    ),
    on("error initially creating lease lock", "Error initially creating lease lock", |cx, _| emit_request_failed(cx))
        .with_fields(TIMEOUT),
];

/// A client that shuts down cancels its own requests.
fn is_canceled(cx: &ParseContext) -> bool {
    contains("context canceled", cx.line.text)
}

fn emit_deferral(cx: &mut ParseContext, reason: Ineligibility, peer: &str) {
    cx.emit_symptom(SymptomKind::Notice(Notice::PromotionBarred(reason)), Some(peer));
}

/// The names in a Python list such as `['pg-b', 'pg-c']`.
fn quoted_names(text: &str) -> impl Iterator<Item = &str> {
    text.split('\'').skip(1).step_by(2)
}

fn emit_dropped_standbys(cx: &mut ParseContext, _: Captures) {
    let message = cx.line.message();
    let Some((before, after)) = message.split_once("] to [").filter(|(_, after)| after.contains(']')) else { return };
    for standby in quoted_names(before).filter(|&name| quoted_names(after).all(|kept| kept != name)) {
        cx.emit_symptom(SymptomKind::Notice(Notice::StandbyDropped), Some(standby));
    }
}

fn emit_target_rejected(cx: &mut ParseContext, _: Captures) {
    cx.emit_symptom(SymptomKind::TargetRejected, None);
}

fn emit_synced(cx: &mut ParseContext, _: Captures) {
    cx.emit_symptom(SymptomKind::Synced, None);
}

fn emit_diverged(cx: &mut ParseContext, _: Captures) {
    cx.emit_notice(Notice::Diverged);
}

fn emit_renewal_failed(cx: &mut ParseContext) {
    cx.emit_symptom(SymptomKind::RenewalFailed, None);
}

fn emit_release_failed(cx: &mut ParseContext, _: Captures) {
    cx.emit_symptom(SymptomKind::ReleaseFailed, None);
}

fn emit_request_failed(cx: &mut ParseContext) {
    // Another client created or updated the lease first.
    let is_conflict = ["annot be fulfilled", "already exists"].iter().any(|phrase| contains(phrase, cx.line.text));
    if is_conflict || is_canceled(cx) {
        return;
    }
    if contains("rate limiter", cx.line.text) {
        cx.emit_symptom(SymptomKind::Store(Failure::Throttled), None);
    } else if contains("etcdserver: ", cx.line.text) {
        cx.emit_symptom(SymptomKind::Store(Failure::Etcd), None);
    } else if ["is forbidden", "Unauthorized"].iter().any(|phrase| contains(phrase, cx.line.text))
        // The API server also forbids new objects in a namespace that is being deleted.
        && !contains("being terminated", cx.line.text)
    {
        cx.emit_symptom(SymptomKind::Store(Failure::Denied), None);
    } else {
        cx.emit_failure(SymptomKind::Store, None);
    }
}
