//! The symptoms that Redis and its sentinels log. Checked against `sentinel.c`, `cluster_legacy.c`, `aof.c`,
//! `replication.c` and `server.c` in Redis 7.4 and Valkey 8.0, and against the output of Redis 8.8 and Valkey 9.1.

use super::failure::Failure;
use super::notice::{Ineligibility, Notice};
use super::symptom::{StallKind, SymptomKind};
use crate::parse::context::ParseContext;
use crate::parse::patterns::{Pattern, match_pattern, on, parse_number};
use crate::parse::systems::redis_common::role_letter;
use crate::parse::template::Captures;
use crate::parse::{LogEventKind, NameOrigin};
use crate::time::SECOND;

const CLUSTER_DOWN: SymptomKind = SymptomKind::Notice(Notice::ClusterDown);

pub const PATTERNS: &[Pattern] = &[
    on("+sentinel sentinel ", "+sentinel sentinel b2b2b2b2 192.0.2.22 26379 @ cache 192.0.2.11 6379", |cx, _| {
        cx.emit_symptom(SymptomKind::Reconfigured, None)
    }),
    on("Cluster forget ", "Cluster forget c3c3c3c3 (user request from 'id=7').", |cx, _| {
        cx.emit_symptom(SymptomKind::Reconfigured, None)
    }),
    on("Cluster meet ", "Cluster meet 192.0.2.14:6379 (user request from 'id=7').", |cx, _| {
        cx.emit_symptom(SymptomKind::Reconfigured, None)
    }),
    on(
        "Asynchronous AOF fsync is taking too long",
        "Asynchronous AOF fsync is taking too long (disk is busy?).",
        |cx, _| cx.emit_stall(StallKind::SlowDisk, None),
    ),
    on("Out Of Memory allocating", "Out Of Memory allocating 1073741824 bytes!", |cx, _| {
        cx.emit_symptom(SymptomKind::OutOfMemory, None)
    }),
    on("+tilt", "+tilt #tilt mode entered", |cx, _| cx.emit_stall(StallKind::Pause, None)),
    on("Failed to resolve hostname ", "Failed to resolve hostname 'redis-0.redis'", |cx, _| {
        cx.emit_symptom(SymptomKind::Connection(Failure::Dns), None)
    }),
    on(
        "Error accepting cluster node connection",
        "Error accepting cluster node connection: error:0A000086:SSL routines::certificate verify failed",
        |cx, _| cx.emit_handshake_error(),
    ),
    on(
        "+sdown sentinel {} {} {} @",
        "+sdown sentinel c3c3c3c3c3c3c3c3c3c3c3c3c3c3c3c3c3c3c3c3 192.0.2.23 26379 @ cache 192.0.2.11 6379",
        |cx, words| emit_about_sentinel(cx, SymptomKind::SentinelDown, words),
    ),
    on(
        "-sdown sentinel {} {} {} @",
        "-sdown sentinel c3c3c3c3c3c3c3c3c3c3c3c3c3c3c3c3c3c3c3c3 192.0.2.23 26379 @ cache 192.0.2.11 6379",
        |cx, words| emit_about_sentinel(cx, SymptomKind::PeerRecovered, words),
    ),
    on(
        "+config-update-from sentinel {} {} {} @",
        "+config-update-from sentinel c3c3c3c3c3c3c3c3c3c3c3c3c3c3c3c3c3c3c3c3 192.0.2.23 26379 @ cache 192.0.2.11 6379",
        |cx, words| {
            let id = cx.names.find(words[0]);
            emit_about_sentinel(cx, SymptomKind::ConfigUpdate(id), words);
        },
    ),
    on("+new-epoch {}", "+new-epoch 4", |cx, [epoch, ..]| {
        if let Some(epoch) = parse_number(epoch) {
            cx.emit_symptom(SymptomKind::NewEpoch(epoch), None);
        }
    }),
    on("+sdown master {} {} {}", "+sdown master cache 192.0.2.11 6379", |cx, words| {
        emit_about_server(cx, SymptomKind::MasterDown, words)
    }),
    on("+odown master {} {} {}", "+odown master cache 192.0.2.11 6379 #quorum 3/2", |cx, words| {
        let message = cx.line.message();
        let counts = match_pattern("..#quorum {}", &message).and_then(|[counts]| counts.split_once('/'));
        let counts = counts.and_then(|(agreed, quorum)| parse_number(agreed).zip(parse_number(quorum)));
        emit_about_server(cx, SymptomKind::MasterDownAgreed(counts), words);
    }),
    on(
        "+convert-to-slave slave {} {} {} @",
        "+convert-to-slave slave 192.0.2.11:6379 192.0.2.11 6379 @ cache 192.0.2.12 6379",
        |cx, words| emit_about_server(cx, SymptomKind::Demoted, words),
    ),
    on("REPLICAOF {} enabled", "REPLICAOF 192.0.2.12:6379 enabled (user request from 'id=9')", emit_told_to_follow),
    on("SLAVE OF {} enabled", "SLAVE OF 192.0.2.12:6379 enabled (user request)", emit_told_to_follow),
    on("+elected-leader ", "+elected-leader master cache 192.0.2.11 6379", |cx, _| {
        cx.emit_symptom(SymptomKind::ElectionWon, None)
    }),
    on("-failover-abort-slave-timeout ", "-failover-abort-slave-timeout master cache 192.0.2.11 6379", |cx, _| {
        cx.emit_symptom(SymptomKind::PromotionTimedOut, None)
    }),
    on("-sdown master ", "-sdown master cache 192.0.2.11 6379", |cx, _| {
        cx.emit_symptom(SymptomKind::LeaderFound, None)
    }),
    on("-failover-abort-not-elected ", "-failover-abort-not-elected master cache 192.0.2.11 6379", |cx, _| {
        cx.emit_symptom(SymptomKind::ElectionFailed, None)
    }),
    on("-failover-abort-no-good-slave ", "-failover-abort-no-good-slave master cache 192.0.2.11 6379", |cx, _| {
        cx.emit_symptom(SymptomKind::IneligibleReplica(Ineligibility::NoGoodReplica), None)
    }),
    on(
        "Currently unable to failover: Disconnected from ",
        "Currently unable to failover: Disconnected from master for longer than allowed.",
        |cx, _| cx.emit_symptom(SymptomKind::IneligibleReplica(Ineligibility::Disconnected), None),
    ),
    on(
        "Currently unable to failover: Failover attempt expired",
        "Currently unable to failover: Failover attempt expired.",
        |cx, _| cx.emit_symptom(SymptomKind::ElectionFailed, None),
    ),
    on(
        "Start of election delayed ..offset 0)",
        "Start of election delayed for 700 milliseconds (rank #0, offset 0).",
        |cx, _| cx.emit_symptom(SymptomKind::EmptyCandidate, None),
    ),
    on("Cluster state changed: ok", "Cluster state changed: ok", |cx, _| {
        cx.emit_symptom(SymptomKind::LeaderFound, None)
    }),
    on("Cluster state changed: fail", "Cluster state changed: fail", |cx, _| cx.emit_notice(Notice::ClusterDown)),
    on(
        "Cluster is currently down: I am part of a minority partition",
        "Cluster is currently down: I am part of a minority partition.",
        |cx, _| {
            // A node that has just started logs this too, but without a change of state.
            let is_change = |kind| matches!(kind, LogEventKind::Symptom(symptom) if symptom.kind == CLUSTER_DOWN);
            if cx.emitted_within(SECOND, is_change) {
                cx.emit_notice(Notice::InMinority);
            }
        },
    ),
    on("Marking node {} ..as failing", "Marking node b2b2b2b2 as failing (quorum reached).", emit_node_failed),
    on("FAIL message received from ..about {}", "FAIL message received from c3c3c3c3 about b2b2b2b2", emit_node_failed),
    on(
        "Clear FAIL state for node {}",
        "Clear FAIL state for node b2b2b2b2: replica is reachable again.",
        |cx, [id, ..]| cx.emit_symptom(SymptomKind::PeerRecovered, Some(id.trim_end_matches(':'))),
    ),
    on("Timeout receiving bulk data from ", "Timeout receiving bulk data from MASTER...", |cx, _| {
        cx.emit_notice(Notice::SyncFailed { is_timeout: true })
    }),
    on("I/O error trying to sync with ", "I/O error trying to sync with MASTER: connection lost", emit_sync_failed),
    on(
        "Failed trying to load the {} synchronization DB",
        "Failed trying to load the MASTER synchronization DB from disk",
        emit_sync_failed,
    ),
    on("{} <-> {} sync: Finished with success", "MASTER <-> REPLICA sync: Finished with success", |cx, _| {
        cx.emit_symptom(SymptomKind::Synced, None)
    }),
    on(
        "Needed quorum: {}. Number of votes received so far: {}",
        "Needed quorum: 4. Number of votes received so far: 3",
        |cx, [needed, votes, ..]| {
            if let (Ok(needed), Ok(votes)) = (needed.parse::<u16>(), votes.parse::<u16>())
                && votes < needed
            {
                cx.emit_notice(Notice::TooFewVotes { missing: needed - votes, needed });
            }
        },
    ),
    on("Manual failover timed out", "Manual failover timed out.", |cx, _| cx.emit_notice(Notice::FailoverTimedOut)),
    on(
        "Configuration change detected. ..replica of node {}",
        "Configuration change detected. Reconfiguring myself as a replica of node b2b2b2b2 in shard 5e5e5e5e",
        emit_slots_taken,
    ),
    on(
        "Configuration change detected. ..replica of {}",
        "Configuration change detected. Reconfiguring myself as a replica of b2b2b2b2",
        emit_slots_taken,
    ),
    on(
        "Lost my last slot during slot migration. ..replica of {}",
        "Lost my last slot during slot migration. Reconfiguring myself as a replica of b2b2b2b2",
        emit_slots_taken,
    ),
    on(
        "A failover occurred in shard ..to node {}",
        "A failover occurred in shard 5e5e5e5e; node b2b2b2b2 () lost 5461 slot(s) to node d4d4d4d4 () with a config epoch of 7",
        |cx, [id, ..]| cx.emit_symptom(SymptomKind::Notice(Notice::ShardTakenOver), Some(id)),
    ),
    on("Error condition on socket for SYNC", "Error condition on socket for SYNC: No route to host", |cx, _| {
        cx.emit_notice(Notice::MasterUnreachable(Failure::from_error(cx.line.text).unwrap_or(Failure::Unspecified)))
    }),
    on("Timeout connecting to the ", "Timeout connecting to the MASTER...", emit_master_timeout),
    on("MASTER timeout: no data", "MASTER timeout: no data nor PING received...", emit_master_timeout),
    on("PRIMARY timeout: no data", "PRIMARY timeout: no data nor PING received...", emit_master_timeout),
    on("Master replied to PING", "Master replied to PING, replication can continue...", emit_master_found),
    on("Primary replied to PING", "Primary replied to PING, replication can continue...", emit_master_found),
    on("+reboot master {} {} {}", "+reboot master cache 192.0.2.11 6379", |cx, words| {
        emit_about_server(cx, SymptomKind::Notice(Notice::MasterRestarted), words)
    }),
];

fn emit_slots_taken(cx: &mut ParseContext, [id, ..]: Captures) {
    // The replicas of the former master log the same line.
    let notice = if role_letter(&cx.line) == Some('S') { Notice::ShardTakenOver } else { Notice::SlotsTaken };
    cx.emit_symptom(SymptomKind::Notice(notice), Some(id));
}

fn emit_told_to_follow(cx: &mut ParseContext, _: Captures) {
    cx.emit_symptom(SymptomKind::ToldToFollow, None);
}

fn emit_master_timeout(cx: &mut ParseContext, _: Captures) {
    cx.emit_notice(Notice::MasterUnreachable(Failure::Timeout));
}

fn emit_sync_failed(cx: &mut ParseContext, _: Captures) {
    cx.emit_notice(Notice::SyncFailed { is_timeout: false });
}

fn emit_master_found(cx: &mut ParseContext, _: Captures) {
    cx.emit_symptom(SymptomKind::PeerRecovered, None);
}

fn emit_node_failed(cx: &mut ParseContext, [id, ..]: Captures) {
    cx.emit_symptom(SymptomKind::Notice(Notice::NodeFailed), Some(id));
}

fn emit_about_server(cx: &mut ParseContext, kind: SymptomKind, [_, host, port, ..]: Captures) {
    cx.emit_symptom(kind, Some(&format!("{host}:{port}")));
}

fn emit_about_sentinel(cx: &mut ParseContext, kind: SymptomKind, [_, host, port, ..]: Captures) {
    let address = format!("{host}:{port}");
    // A new address must not be interned, or a log that states only its port could be attributed to it.
    let peer = cx.names.find(&address).unwrap_or_else(|| {
        let peer = cx.names.intern_key(&format!("sentinel {host} {port}"));
        cx.names.set_name(peer, NameOrigin::Stated, &address);
        peer
    });
    cx.emit_peer_symptom(kind, Some(peer));
}
