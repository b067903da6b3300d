//! The symptoms that hashicorp/raft logs. Checked against `raft.go`, `replication.go` and `net_transport.go` in version
//! 1.0 and on the main branch.

use super::failure::Failure;
use super::notice::Notice;
use super::symptom::{Symptom, SymptomKind};
use crate::parse::LogEventKind;
use crate::parse::context::ParseContext;
use crate::parse::patterns::{Pattern, ignore, on};
use crate::parse::systems::hashicorp_raft::agent::{gossip_name, lacks_raft_lines};
use crate::parse::systems::hashicorp_raft::servers::address_field;
use crate::parse::template::Captures;
use crate::strings::{contains, split_around};
use crate::time::{LogTime, SECOND};
use serde_json::Value;

/// Gossip declares a member failed after a probe of 1 s and a suspicion of at least 4 s (memberlist, `DefaultLANConfig`).
const GOSSIP_DELAY: LogTime = 5 * SECOND;
const GOSSIP_FAILURE: SymptomKind = SymptomKind::PeerFailed { is_refused: false };
const SERVER: &str = "{Voter n2 192.0.2.12:8300}";
const NO_LEADER: &[(&str, &str)] = &[("error", "No cluster leader")];
const STORAGE_ERROR: &[(&str, &str)] = &[("error", "Unexpected response code: 500")];

pub const PATTERNS: &[Pattern] = &[
    on("failed to contact quorum", "failed to contact quorum of nodes, stepping down", ignore),
    on("failed to contact {} in ", "Failed to contact 192.0.2.12:8300 in 500.2ms", |cx, [peer, ..]| {
        cx.emit_symptom(SymptomKind::NoContact, Some(peer))
    }),
    on("failed to contact", "failed to contact", |cx, _| {
        let peer = cx.line.field("server-id");
        cx.emit_symptom(SymptomKind::NoContact, peer.as_deref());
    })
    .with_fields(&[("server-id", "n2"), ("time", "500.2ms")]),
    on("failed to heartbeat to", "failed to heartbeat to", |cx, _| emit_error(cx))
        .with_fields(&[("peer", "192.0.2.12:8300"), ("error", "dial tcp 192.0.2.12:8300: i/o timeout")]),
    on("failed to appendEntries to", "failed to appendEntries to", |cx, _| emit_error(cx))
        .with_fields(&[("peer", SERVER), ("error", "x509: certificate signed by unknown authority")]),
    on(
        "failed to make requestVote RPC",
        "Failed to make RequestVote RPC to 192.0.2.12:8300: dial tcp 192.0.2.12:8300: no route to host",
        |cx, _| emit_error(cx),
    ),
    on("failed to decode incoming command", "failed to decode incoming command", |cx, _| cx.emit_handshake_error())
        .with_fields(&[("error", "remote error: tls: bad certificate")]),
    on("peer ..has newer term", "peer 192.0.2.12:8300 has newer term, stopping replication", |cx, _| {
        let peer = peer_address(cx, "peer ");
        cx.emit_symptom(SymptomKind::HigherTerm, peer.as_deref());
    }),
    on("election timeout reached", "Election timeout reached, restarting election", |cx, _| {
        cx.emit_symptom(SymptomKind::ElectionFailed, None)
    }),
    // A follower often doesn't know its leader yet, so this may be the only sign that an election is over.
    on("entering follower state", "entering follower state", |cx, _| cx.emit_symptom(SymptomKind::LeaderFound, None)),
    on("Node at {} [Follower]", "Node at 192.0.2.11:8300 [Follower] entering Follower state", |cx, _| {
        cx.emit_symptom(SymptomKind::LeaderFound, None)
    }),
    on("no known peers, aborting election", "no known peers, aborting election", |cx, _| {
        cx.emit_notice(Notice::NotVoter)
    }),
    on(
        "EnableSingleNode disabled, and no known peers",
        "EnableSingleNode disabled, and no known peers. Aborting election.",
        |cx, _| cx.emit_notice(Notice::NotVoter),
    ),
    on("not part of stable configuration", "not part of stable configuration, aborting election", |cx, _| {
        cx.emit_notice(Notice::NotVoter)
    }),
    on(
        "heartbeat timeout reached, not part of ..stable configuration",
        "heartbeat timeout reached, not part of a stable configuration or a non-voter, not triggering a leader election",
        |cx, _| cx.emit_notice(Notice::NotVoter),
    ),
    on(
        "Rejecting vote..from {} since our last",
        "Rejecting vote request from 192.0.2.12:8300 since our last index is greater (134, 127)",
        |cx, [peer, ..]| cx.emit_symptom(SymptomKind::Notice(Notice::StaleCandidate), Some(peer)),
    ),
    on("rejecting {} request since our last", "rejecting vote request since our last term is greater", |cx, _| {
        emit_about_candidate(cx, Notice::StaleCandidate)
    })
    .with_fields(&[("candidate", "192.0.2.12:8300")]),
    on(
        "rejecting {} request since node is not",
        "rejecting vote request since node is not in configuration",
        |cx, _| emit_about_candidate(cx, Notice::UnknownCandidate),
    )
    .with_fields(&[("from", "192.0.2.12:8300")]),
    on("marked as sealed", "marked as sealed", |cx, _| cx.emit_notice(Notice::Sealed)),
    on("vault is sealed$", "vault is sealed", |cx, _| cx.emit_notice(Notice::Sealed)),
    on("vault is unsealed", "vault is unsealed", |cx, _| cx.emit_symptom(SymptomKind::PeerRecovered, None)),
    on("security barrier not initialized", "security barrier not initialized", |cx, _| {
        cx.emit_notice(Notice::Uninitialized)
    }),
    on("stepping down from active operation", "stepping down from active operation to standby", |cx, _| {
        cx.emit_notice(Notice::StepDownRequested)
    }),
    on("server starting leave", "server starting leave", |cx, _| cx.emit_notice(Notice::Leaving)),
    on("EventMemberLeave: {} ", "EventMemberLeave: n2 192.0.2.12", |cx, [name, ..]| {
        if let peer @ Some(_) = gossip_name(cx, name) {
            cx.emit_symptom(SymptomKind::PeerLeft, peer);
        }
    }),
    on("EventMemberFailed: {} ", "EventMemberFailed: n2 192.0.2.12", emit_peer_failed),
    on("Marking {} as failed", "Marking n2 as failed, suspect timeout reached", emit_peer_failed),
    on("EventMemberJoin: {} ", "EventMemberJoin: n2 192.0.2.12", |cx, [name, ..]| {
        // A server also logs its own join, and those of all clients.
        let is_failure = |kind| matches!(kind, LogEventKind::Symptom(other) if other.kind == GOSSIP_FAILURE);
        if let peer @ Some(_) = gossip_name(cx, name).filter(|_| cx.emitted_within(30 * SECOND, is_failure)) {
            cx.emit_symptom(SymptomKind::PeerRecovered, peer);
        }
    }),
    on("failed to establish leadership", "failed to establish leadership", |cx, _| {
        // The setup also fails if another server has been elected in the meantime.
        if !is_raft_error(cx) {
            cx.emit_notice(Notice::SetupFailed);
        }
    }),
    on("post-unseal setup failed", "post-unseal setup failed", |cx, _| {
        if !is_raft_error(cx) && !contains("context canceled", cx.line.text) {
            cx.emit_notice(Notice::SetupFailed);
        }
    }),
    // Vault's errors about its storage, from `ha.go` and its Consul service registration.
    on("failed to acquire lock", "failed to acquire lock", emit_storage_error).with_fields(STORAGE_ERROR),
    on("unlocking HA lock failed", "unlocking HA lock failed", emit_storage_error).with_fields(STORAGE_ERROR),
    on("clearing leader advertisement failed", "clearing leader advertisement failed", emit_storage_error)
        .with_fields(STORAGE_ERROR),
    on("key rotation periodic upgrade check failed", "key rotation periodic upgrade check failed", emit_storage_error)
        .with_fields(STORAGE_ERROR),
    // Consul and Nomad return this error for any request. In their JSON logs, it is not part of the message.
    on("failed to sync remote state", "failed to sync remote state", emit_no_leader).with_fields(NO_LEADER),
    on("Coordinate update error", "Coordinate update error", emit_no_leader).with_fields(NO_LEADER),
    on("failed to dequeue evaluation", "failed to dequeue evaluation", emit_no_leader).with_fields(NO_LEADER),
    on("..No cluster leader", "Request GET /v1/kv/a, error: No cluster leader", emit_no_leader),
];

fn emit_peer_failed(cx: &mut ParseContext, [name, ..]: Captures) {
    if let Some(name) = gossip_name(cx, name) {
        let peer = cx.names.intern(name);
        // Gossip gives only the IP address, and Raft adds Consul's port. Local test clusters share one address.
        let message = cx.line.message();
        let address = message.rsplit(' ').next().filter(|address| !address.starts_with("127."));
        if let Some(server) = address.and_then(|address| cx.names.find(&format!("{address}:8300"))) {
            cx.names.suggest_merge(peer, server);
        }
        cx.emit(LogEventKind::Symptom(Symptom {
            kind: GOSSIP_FAILURE,
            peer: Some(peer),
            duration: Some(GOSSIP_DELAY),
        }));
    }
}

fn emit_about_candidate(cx: &mut ParseContext, notice: Notice) {
    if let Some(peer) = address_field(cx, "from").or_else(|| address_field(cx, "candidate")) {
        cx.emit_symptom(SymptomKind::Notice(notice), Some(&peer));
    }
}

fn emit_no_leader(cx: &mut ParseContext, _: Captures) {
    // A client of Consul's HTTP API, such as Vault, passes on an error about a cluster that it is not a member of.
    if contains("No cluster leader", cx.line.text) && !contains("Unexpected response code", cx.line.text) {
        cx.emit_notice(Notice::NoLeader);
    }
}

/// Whether the line passes on an error of the Raft library.
fn is_raft_error(cx: &ParseContext) -> bool {
    let errors =
        ["not the leader", "leadership lost", "leadership transfer", "enqueuing operation", "already shutdown"];
    errors.iter().any(|error| contains(error, cx.line.text))
}

/// Emits a failed request from Vault to external storage, such as Consul.
fn emit_storage_error(cx: &mut ParseContext, _: Captures) {
    let text = cx.line.text;
    let is_internal = || {
        let is_own_doing = Failure::is_cancellation(text) || contains("is sealed", text);
        is_own_doing || !lacks_raft_lines(cx) || is_raft_error(cx) || contains("cannot find peer", text)
    };
    if contains("response code: 403", text) {
        cx.emit_symptom(SymptomKind::Store(Failure::Denied), None);
    } else if contains("response code: ", text) || !is_internal() {
        cx.emit_symptom(SymptomKind::Store(Failure::from_error(text).unwrap_or(Failure::Unspecified)), None);
    }
}

fn emit_error(cx: &mut ParseContext) {
    let peer = peer_address(cx, " to ");
    cx.emit_connection_error(peer.as_deref());
}

/// The address of the peer in the line's fields or, before version 1.1, after the word `marker` in its message. The
/// peer is written as `192.0.2.12:8300`, as `{Voter n2 192.0.2.12:8300}` or as a JSON object.
fn peer_address(cx: &ParseContext, marker: &str) -> Option<String> {
    let (field, message) = (cx.line.field("peer").or_else(|| cx.line.field("target")), cx.line.message());
    let action =
        split_around("ailed to ", &message).filter(|(start, _)| start.len() == 1).map_or(&*message, |(_, rest)| rest);
    let peer = field.as_deref().or_else(|| Some(split_around(marker, action)?.1))?;
    if let Ok(Value::Object(server)) = serde_json::from_str(peer) {
        return Some(server.get("Address")?.as_str()?.into());
    }
    let address = match peer.strip_prefix('{') {
        Some(server) => server.split('}').next()?.rsplit(' ').next(),
        None => peer.split(' ').next(),
    };
    Some(address?.trim_end_matches(':').into())
}
