//! Parser for Redis Cluster (cluster.c), in which each shard has its own master and replicas.

use super::redis_common::{
    SERVER_PATTERNS, is_redis_line, is_role_transition, link_servers, redis_message, role_letter,
};
use crate::SystemId;
use crate::parse::context::ParseContext;
use crate::parse::patterns::{Pattern, STRONG_MATCH, dispatch, ignore, match_pattern, on, parse_number, pattern_score};
use crate::parse::template::Captures;
use crate::parse::{
    LeaderKind, LogEventKind as Kind, MemberId, Quirk, RefusalReason, StepDownReason, System, checks, examples,
    symptoms,
};
use crate::split::LogLine;
use crate::strings::{contains, split_around};
use crate::time::{LogTime, SECOND};
use std::borrow::Cow;

pub const SYSTEM: System = System {
    version_prefixes: &["Redis version=", "Valkey version="],
    is_sharded: true,
    default_timeout: Some(15 * SECOND),
    max_join_gap: LogTime::MAX,
    symptoms: symptoms::redis::PATTERNS,
    checks: checks::REDIS_CLUSTER,
    examples: examples::REDIS,
    quirks: &[Quirk::TransfersOnlyOnRequest],
    ..System::new(SystemId::RedisCluster, score, parse)
};

const KEYWORDS: &[&str] = &[
    "cluster",
    "Cluster",
    "FAIL ",
    "Failover auth",
    "configEpoch",
    "failover election",
    "as failing",
    "Needed quorum",
    "Manual failover",
    "Forced failover",
    "failover occurred in shard",
    "Reconfiguring myself",
];

pub const PATTERNS: &[Pattern] = &[
    on("No cluster configuration found, I'm {}", "No cluster configuration found, I'm a1a1a1a1", |cx, [id, ..]| {
        cx.set_writer(id);
        cx.source.is_configured = false;
    }),
    on("Node configuration loaded, I'm {}", "Node configuration loaded, I'm a1a1a1a1", |cx, [id, ..]| {
        cx.set_writer(id);
        cx.source.is_configured = true;
    }),
    on("Ready to accept connections", "Ready to accept connections tcp", ready).generic(),
    on("The server is now ready to accept", "The server is now ready to accept connections on port 6379", ready)
        .generic(),
    on("IP address for this node updated to {}", "IP address for this node updated to 10.0.0.1", |cx, [host, ..]| {
        if let Some(port) = &cx.source.port {
            cx.add_alias(cx.source.writer, &format!("{host}:{port}"));
        }
    }),
    on(
        "configEpoch set to {} via CLUSTER SET-CONFIG-EPOCH",
        "configEpoch set to 1 via CLUSTER SET-CONFIG-EPOCH",
        |cx, [epoch, ..]| {
            let term = parse_number(epoch);
            // Only a new node accepts this command.
            cx.source.has_start = true;
            cx.emit(Kind::BecameLeader { term, leader_kind: LeaderKind::Configured, replaces: None });
        },
    ),
    on("Marking node {} as failing", "Marking node b2b2b2b2 as failing (quorum reached).", |cx, [id, ..]| {
        node_failed(cx, id);
    }),
    on(
        "FAIL message received from {} about {}",
        "FAIL message received from c3c3c3c3 about b2b2b2b2",
        |cx, [_, id, ..]| node_failed(cx, id),
    ),
    on("Cluster state changed: fail", "Cluster state changed: fail", |cx, _| {
        if role_letter(&cx.line) == Some('M') {
            // Connected masters log this too when a shard has no master, but then they have just seen that master fail.
            let has_failed = cx.source.lost_peers.values().any(|&(at, _)| cx.at - at < 5 * SECOND);
            cx.emit_leader_activity();
            if !has_failed {
                cx.emit(Kind::Isolated);
            }
        }
    }),
    on("Failover auth granted to {} for epoch {}", "Failover auth granted to d4d4d4d4 for epoch 6", {
        |cx, [id, epoch, ..]| {
            let candidate = cx.names.intern(id);
            link_winner(cx, candidate, epoch);
            // Only masters vote.
            cx.emit_leader_activity();
            cx.emit_received(id, &["stands", epoch]);
            cx.emit(Kind::Voted { candidate, term: parse_number(epoch), pre_vote: false });
        }
    }),
    on(
        "Failover auth denied to {} for epoch",
        "Failover auth denied to d4d4d4d4 for epoch 6: its master is up",
        deny_vote,
    ),
    on("Failover auth denied to {}:", "Failover auth denied to d4d4d4d4: its master is up", deny_vote),
    // This node is a replica already, and follows its master's new master.
    on(
        "I'm a sub-replica! ..of grandmaster {}",
        "I'm a sub-replica! Reconfiguring myself as a replica of grandmaster d4d4d4d4",
        reconfigure,
    ),
    // Valkey 8 added the word `node`.
    on(
        "..Reconfiguring myself as a replica of node {}",
        "Configuration change detected. Reconfiguring myself as a replica of node d4d4d4d4 in shard 5e5e5e5e",
        reconfigure,
    ),
    on(
        "..Reconfiguring myself as a replica of {}",
        "Configuration change detected. Reconfiguring myself as a replica of d4d4d4d4",
        reconfigure,
    ),
    // Redis 4 says `slave`.
    on("Before turning into a ", "Before turning into a replica, using my own master parameters", |cx, _| {
        // A new node without slots logs this too, so the line alone doesn't show that its writer led a shard.
        step_down(cx);
    })
    .generic(),
    on("Manual failover user request", "Manual failover user request accepted.", handover),
    on("Manual failover requested by {} {}.", "Manual failover requested by replica d4d4d4d4.", |cx, [_, id, ..]| {
        request_handover(cx, id)
    }),
    on("Forced failover user request", "Forced failover user request accepted.", handover),
    // Since Valkey 9, a master can ask a replica to take over when it shuts down.
    on("Forced failover master request", "Forced failover master request accepted.", handover),
    on(
        "Perform auto failover to replica {} on shutdown",
        "Perform auto failover to replica d4d4d4d4 on shutdown.",
        |cx, [id, ..]| request_handover(cx, id),
    ),
    on(
        "Start of election delayed",
        "Start of election delayed for 700 milliseconds (rank #0, offset 14).",
        link_failed_master,
    ),
    on("Starting a failover election for epoch {}", "Starting a failover election for epoch 7.", |cx, [epoch, ..]| {
        let epoch = epoch.trim_end_matches('.');
        cx.source.term = parse_number(epoch);
        cx.emit_sent(&["stands", epoch]);
        cx.emit(Kind::BecameCandidate { term: cx.source.term, pre_vote: false });
    }),
    on("Currently unable to failover", "Currently unable to failover: Failover attempt expired.", ignore),
    on("Failover election won", "Failover election won: I'm the new master.", |cx, _| {
        let replaces = cx.source.leader.or_else(|| recently_failed_master(cx));
        cx.emit(Kind::BecameLeader { term: cx.source.term, leader_kind: LeaderKind::Elected, replaces });
    }),
    on(
        "configEpoch set to {} after successful failover",
        "configEpoch set to 7 after successful failover",
        |cx, [epoch, ..]| link_winner(cx, cx.source.owner, epoch),
    ),
    // Untested: Redis 7, cluster.c, `clusterCommand` for `CLUSTER FAILOVER TAKEOVER`.
    on("Taking over the master (user request", "Taking over the master (user request).", |cx, captures| {
        handover(cx, captures);
        cx.emit(Kind::BecameLeader { term: None, leader_kind: LeaderKind::Elected, replaces: cx.source.leader });
    }),
];

fn score(line: &LogLine) -> u32 {
    match role_letter(line) {
        Some('M' | 'S') if KEYWORDS.iter().any(|word| contains(word, line.text)) => STRONG_MATCH,
        Some('X') => 0,
        _ => {
            let message = redis_message(line);
            pattern_score(PATTERNS, &strip_node_names(&message)).max(u32::from(is_redis_line(line, &message)))
        }
    }
}

fn parse(cx: &mut ParseContext) {
    let message = redis_message(&cx.line);
    let message = &*strip_node_names(&message);
    link_servers(cx, message);
    if message.starts_with("Connecting")
        && let Some([master]) = match_pattern("Connecting to MASTER {}", message)
    {
        step_down(cx);
        // A recent line named the same master by its node id.
        if let Some(leader) = cx.source.pending_peer.take() {
            cx.add_alias(leader, master);
        }
    }
    // Only a replica syncs with a master, so this ends a leadership even if the lines before it are missing.
    if message.starts_with("MASTER <-> ") {
        step_down(cx);
    }
    let is_shutdown = message.starts_with("User requested shutdown");
    if is_shutdown && role_letter(&cx.line) == Some('M') {
        cx.emit_leader_activity();
    }
    let is_known = dispatch(PATTERNS, cx, message) || dispatch(SERVER_PATTERNS, cx, message);
    if !is_known && role_letter(&cx.line) == Some('M') && !is_role_transition(message) {
        // Redis 4 and older say `slave`.
        let follower_lines = ["Replica ", "Slave ", "Synchronization with replica", "Synchronization with slave"];
        cx.source.has_followers |= follower_lines.iter().any(|start| message.starts_with(start));
        cx.emit_leader_activity();
    }
}

fn ready(cx: &mut ParseContext, _: Captures) {
    // Every new node starts with the role `M`, so after a startup that letter doesn't show that it leads a shard.
    cx.source.has_role = true;
    if role_letter(&cx.line) == Some('M') && cx.source.is_configured {
        cx.emit(Kind::BecameLeader { term: None, leader_kind: LeaderKind::Configured, replaces: None });
    }
}

fn handover(cx: &mut ParseContext, _: Captures) {
    cx.emit(Kind::Handover { to: Some(cx.source.writer) });
}

/// Records that the writer, a master, is handing over to the replica `id`.
fn request_handover(cx: &mut ParseContext, id: &str) {
    let to = Some(cx.names.intern(id));
    cx.emit_leader_activity();
    cx.emit(Kind::Handover { to });
}

fn deny_vote(cx: &mut ParseContext, [id, ..]: Captures) {
    let has_leader = cx.line.message().ends_with(" is up");
    let reason = if has_leader { RefusalReason::HasLeader } else { RefusalReason::VotedOrBehind };
    let candidate = cx.names.intern(id);
    // Only masters vote.
    cx.emit_leader_activity();
    cx.emit(Kind::RefusedVote { candidate, term: None, reason });
}

fn node_failed(cx: &mut ParseContext, id: &str) {
    if role_letter(&cx.line) == Some('M') {
        cx.emit_leader_activity();
    }
    let peer = cx.names.intern(id);
    cx.source.lost_peers.insert(peer, (cx.at, None));
    cx.emit(Kind::LostPeer { peer, closed: false });
}

/// A replica schedules an election as soon as its own master is marked as failing. The failure report therefore names
/// that master, unless an operator requested the election.
fn link_failed_master(cx: &mut ParseContext, _: Captures) {
    let has_just_failed = cx.emitted_within(SECOND / 4, |kind| matches!(kind, Kind::LostPeer { closed: false, .. }));
    if let Some(failed) = recently_failed_master(cx)
        && has_just_failed
        && !cx.emitted_within(5 * SECOND, |kind| matches!(kind, Kind::Handover { .. }))
    {
        match cx.source.leader {
            Some(master) => cx.names.merge(master, failed),
            None => cx.emit(Kind::LostLeader { leader: Some(failed), term: None }),
        }
    }
}

/// Links the voters' ID for the winner of `epoch` to the winner's own log, which may not state its ID.
fn link_winner(cx: &mut ParseContext, member: MemberId, epoch: &str) {
    let winner = cx.names.intern_key(&format!("winner of {epoch}"));
    cx.names.merge(member, winner);
}

fn reconfigure(cx: &mut ParseContext, [id, ..]: Captures) {
    if role_letter(&cx.line) == Some('M') {
        cx.emit_leader_activity();
    }
    cx.source.leader = Some(cx.names.intern(id));
    cx.source.pending_peer = cx.source.leader;
    step_down(cx);
}

/// Removes the parenthesized name or address that follows a node id since Redis 7.2.
fn strip_node_names(text: &str) -> Cow<'_, str> {
    let mut out = String::new();
    let mut rest = text;
    while let Some((before, after)) = split_around(" (", rest) {
        let (_, word) = before.rsplit_once(' ').unwrap_or(("", before));
        let is_id = word.len() == 40 && word.bytes().all(|byte| byte.is_ascii_hexdigit());
        let named = split_around(")", after).filter(|_| is_id);
        out.push_str(before);
        if named.is_none() {
            out.push_str(" (");
        }
        rest = named.map_or(after, |(_, after)| after);
    }
    if out.is_empty() { Cow::Borrowed(text) } else { Cow::Owned(out + rest) }
}

/// The master that is being replaced, guessed for a log that starts mid-run: the only node that failed in the last
/// 30 s. `None` if no node failed, or several did.
fn recently_failed_master(cx: &ParseContext) -> Option<MemberId> {
    let mut failed = cx.source.lost_peers.iter().filter(|(_, (at, _))| cx.at - at < 30 * SECOND).map(|(&id, _)| id);
    failed.next().filter(|_| failed.next().is_none())
}

/// Records that a master stepped down to become a replica. A master that never had replicas held no keys, so it is
/// marked as never having served.
fn step_down(cx: &mut ParseContext) {
    if cx.source.is_leader || cx.source.has_followers {
        let has_served = cx.source.has_followers || !cx.source.has_start;
        let reason = if has_served { StepDownReason::Unknown } else { StepDownReason::NeverServed };
        cx.emit(Kind::SteppedDown(reason));
    }
    cx.source.has_followers = false;
}
