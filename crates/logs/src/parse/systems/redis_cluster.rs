//! Parser for Redis Cluster, in which each shard has its own master and replicas.

use super::redis_common::{
    emit_resync_messages, is_role_transition, link_replication_id, parse_common, redis_message, role_letter, was_master,
};
use crate::parse::context::ParseContext;
use crate::parse::patterns::{match_pattern, parse_number};
use crate::parse::{LeaderKind, LogEventKind, MemberId, StepDownReason, System};
use crate::split::LogLine;
use crate::strings::{contains, split_around};
use crate::time::SECOND;
use std::borrow::Cow;

pub const SYSTEM: System = System {
    version_prefixes: &["Redis version=", "Valkey version="],
    is_sharded: true,
    ..System::new("redis-cluster", score, parse)
};

const KEYWORDS: &[&str] =
    &["cluster", "Cluster", "FAIL ", "Failover auth", "configEpoch", "failover election", "as failing"];

fn score(line: &LogLine) -> u32 {
    match role_letter(line) {
        Some('M' | 'S') if KEYWORDS.iter().any(|word| contains(word, line.text)) => 4,
        Some('M' | 'S' | 'C') => 1,
        _ => 0,
    }
}

fn parse(cx: &mut ParseContext) {
    let text = redis_message(&cx.line);
    let text = &*strip_node_names(&text);
    emit_resync_messages(cx, text);
    link_replication_id(cx, text);
    if let Some([master]) = match_pattern("Connecting to MASTER {}", text) {
        step_down(cx);
        // A recent line named the same master by its node id.
        if let Some(leader) = std::mem::take(&mut cx.source.pending_peer) {
            cx.add_alias(leader, master);
        }
    }
    if let Some([id]) = match_pattern("..onfiguration found, I'm {}", text)
        .or_else(|| match_pattern("..onfiguration loaded, I'm {}", text))
    {
        cx.set_writer(id);
        cx.source.is_configured = !text.starts_with("No cluster");
    } else if text.starts_with("Ready to accept connections") && role_letter(&cx.line) == Some('M') {
        if cx.source.is_configured {
            cx.emit(LogEventKind::BecameLeader { term: None, leader_kind: LeaderKind::Configured, replaces: None });
        }
    } else if let Some([host]) = match_pattern("IP address for this node updated to {}", text) {
        if let Some(port) = &cx.source.port {
            cx.add_alias(cx.source.writer, &format!("{host}:{port}"));
        }
    } else if let Some([epoch]) = match_pattern("configEpoch set to {} via CLUSTER SET-CONFIG-EPOCH", text) {
        let term = parse_number(epoch);
        cx.emit(LogEventKind::BecameLeader { term, leader_kind: LeaderKind::Configured, replaces: None });
    } else if let Some([epoch]) = match_pattern("Starting a failover election for epoch {}", text) {
        let epoch = epoch.trim_end_matches('.');
        cx.source.term = parse_number(epoch);
        cx.emit_sent(&["stands", epoch]);
        cx.emit(LogEventKind::BecameCandidate { term: parse_number(epoch), pre_vote: false });
    } else if let Some([id, epoch]) = match_pattern("Failover auth granted to {} for epoch {}", text) {
        let candidate = cx.names.intern(id);
        let winner = cx.names.intern_key(&format!("winner of {epoch}"));
        cx.names.merge(candidate, winner);
        cx.emit_received(id, &["stands", epoch]);
        cx.emit(LogEventKind::Voted { candidate, term: parse_number(epoch), pre_vote: false });
    } else if text.starts_with("Failover election won") {
        let replaces = cx.source.leader.or_else(|| recently_failed_master(cx));
        cx.emit(LogEventKind::BecameLeader { term: cx.source.term, leader_kind: LeaderKind::Elected, replaces });
    } else if let Some([epoch]) = match_pattern("configEpoch set to {} after successful failover", text) {
        let winner = cx.names.intern_key(&format!("winner of {epoch}"));
        cx.names.merge(cx.source.owner, winner);
    } else if text.starts_with("Manual failover user request")
        || text.starts_with("Taking over the master (user request)")
    {
        // Untested: the takeover message, Redis 7, cluster.c, `clusterCommand` for `CLUSTER FAILOVER TAKEOVER`.
        cx.emit(LogEventKind::Handover { to: Some(cx.source.writer) });
        if text.starts_with("Taking over") {
            let replaces = cx.source.leader;
            cx.emit(LogEventKind::BecameLeader { term: None, leader_kind: LeaderKind::Elected, replaces });
        }
    } else if let Some([id]) = match_pattern("..Reconfiguring myself as a replica of {}", text) {
        if role_letter(&cx.line) == Some('M') {
            cx.emit_leader_activity();
        }
        cx.source.leader = Some(cx.names.intern(id));
        cx.source.pending_peer = cx.source.leader;
        step_down(cx);
    } else if text.starts_with("Before turning into a replica") {
        cx.source.is_leader |= was_master(cx, text);
        step_down(cx);
    } else if let Some([id]) = match_pattern("Marking node {} as failing", text)
        .or_else(|| match_pattern("..FAIL message received from {} about {}", text).map(|[_, id]: [&str; 2]| [id]))
    {
        let leader = cx.names.intern(id);
        cx.source.lost_peers.insert(leader, (cx.at, None));
        cx.emit(LogEventKind::LostPeer { peer: leader, closed: false });
    } else if text.starts_with("Cluster state changed: fail") && role_letter(&cx.line) == Some('M') {
        // Connected masters log this too when a shard has no master, but then they have just seen that master fail.
        let has_failed = cx.source.lost_peers.values().any(|&(at, _)| cx.at - at < 5 * SECOND);
        cx.emit_leader_activity();
        if !has_failed {
            cx.emit(LogEventKind::Isolated);
        }
    } else if !parse_common(cx, text) && role_letter(&cx.line) == Some('M') && !is_role_transition(text) {
        if text.starts_with("Replica ") || text.starts_with("Synchronization with replica") {
            cx.source.has_followers = true;
        }
        cx.emit_leader_activity();
    }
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
        cx.emit(LogEventKind::SteppedDown(reason));
    }
    cx.source.has_followers = false;
}
