//! Parser for Redis Sentinel, covering both the sentinels and the servers that they monitor.

use super::redis_common::{
    emit_resync_messages, intern_address, is_role_transition, link_replication_id, parse_common, redis_message,
    role_letter, was_master,
};
use crate::parse::context::ParseContext;
use crate::parse::patterns::{match_pattern, parse_number};
use crate::parse::{LeaderKind, LogEventKind, StepDownReason, System};
use crate::split::LogLine;

pub const SYSTEM: System = System {
    version_prefixes: &["Redis version=", "Valkey version="],
    has_sentinels: true,
    ..System::new("redis-sentinel", score, parse)
};

fn score(line: &LogLine) -> u32 {
    match role_letter(line) {
        Some('X') => 4,
        Some(_) if line.text.contains("sentinel") => 4,
        Some(_) => 1,
        None => 0,
    }
}

fn parse(cx: &mut ParseContext) {
    let text = &*redis_message(&cx.line);
    emit_resync_messages(cx, text);
    link_replication_id(cx, text);
    if was_master(cx, text) {
        return cx.emit(LogEventKind::SteppedDown(StepDownReason::Unknown));
    }
    if parse_common(cx, text) {
        return;
    }
    match role_letter(&cx.line) {
        Some('X') => parse_sentinel(cx, text),
        Some('M') => parse_master(cx, text),
        _ => {}
    }
}

fn parse_master(cx: &mut ParseContext, text: &str) {
    if text.starts_with("Ready to accept connections") {
        cx.emit(LogEventKind::BecameLeader { term: None, leader_kind: LeaderKind::Configured, replaces: None });
    } else if text.starts_with("MASTER MODE enabled") {
        // Valkey may redact the name of the requesting client.
        if !text.contains("name=sentinel") && !text.contains("name=*redacted*") {
            cx.emit(LogEventKind::Handover { to: Some(cx.source.writer) });
        }
        let replaces = cx.source.leader;
        cx.emit(LogEventKind::BecameLeader { term: None, leader_kind: LeaderKind::Elected, replaces });
    } else if !is_role_transition(text) {
        cx.emit_leader_activity();
    }
}

fn parse_sentinel(cx: &mut ParseContext, text: &str) {
    if let Some([id]) = match_pattern("Sentinel ID is {}", text) {
        cx.set_writer(id);
    } else if let Some([id, host, port]) = match_pattern("+sentinel sentinel {} {} {} @", text) {
        let (id, address) = (cx.names.intern(id), intern_address(cx, host, port));
        cx.names.merge(id, address);
    } else if let Some([_, host, port]) = match_pattern("+monitor master {} {} {} ", text) {
        let leader = intern_address(cx, host, port);
        cx.emit(LogEventKind::MonitoringStarted);
        cx.emit(LogEventKind::SawLeader { leader, term: None });
    } else if let Some([_, host, port]) = match_pattern("+sdown master {} {} {}", text) {
        let leader = intern_address(cx, host, port);
        cx.source.lost_peers.insert(leader, (cx.at, None));
        cx.emit(LogEventKind::LostLeader { leader: Some(leader), term: None });
    } else if let Some([_, host, port]) = match_pattern("+slave slave {} {} {} @", text) {
        let server = intern_address(cx, host, port);
        if let Some((_, demoted_at)) = cx.source.lost_peers.get_mut(&server) {
            *demoted_at = Some(cx.at);
        }
    } else if let Some([_, host, port]) = match_pattern("+convert-to-slave slave {} {} {} @", text) {
        let server = intern_address(cx, host, port);
        cx.source.lost_peers.remove(&server);
    } else if let Some([_, host, port]) = match_pattern("+sdown slave {} {} {} ", text) {
        let peer = intern_address(cx, host, port);
        // An unresponsive demoted master is marked down again as a replica. The delay reveals the sentinel's timeout.
        if let Some((at, Some(demoted_at))) = cx.source.lost_peers.remove(&peer) {
            cx.emit_earlier(cx.at - at + cx.at - demoted_at, LogEventKind::LostPeer { peer, closed: false });
        }
        cx.emit(LogEventKind::LostPeer { peer, closed: false });
    } else if let Some([_, host, port]) = match_pattern("+promoted-slave slave {} {} {} ", text) {
        let leader = intern_address(cx, host, port);
        cx.emit(LogEventKind::SawLeader { leader, term: None });
    } else if let Some([_, _, _, host, port]) = match_pattern("+switch-master {} {} {} {} {}", text) {
        let leader = intern_address(cx, host, port);
        cx.emit(LogEventKind::SawLeader { leader, term: None });
    } else if text.starts_with("Executing user requested FAILOVER") {
        cx.emit(LogEventKind::Handover { to: None });
    } else if let Some([epoch]) = match_pattern("+new-epoch {}", text) {
        cx.source.term = parse_number(epoch);
    } else if text.starts_with("+try-failover") {
        if let Some(epoch) = cx.source.term {
            cx.emit_sent(&["stands", &epoch.to_string()]);
        }
        cx.emit(LogEventKind::BecameCandidate { term: cx.source.term, pre_vote: false });
        cx.source.timed_out = true;
    } else if let Some([id, epoch]) = match_pattern("+vote-for-leader {} {}", text) {
        // A candidate's first vote is for itself.
        if std::mem::take(&mut cx.source.timed_out) {
            cx.set_writer(id);
        }
        let candidate = cx.names.intern(id);
        cx.emit_received(id, &["stands", epoch]);
        cx.emit_sent(&["votes", id, epoch]);
        cx.emit(LogEventKind::Voted { candidate, term: parse_number(epoch), pre_vote: false });
    } else if let Some([voter, id, epoch]) = match_pattern("{} voted for {} {}", text) {
        cx.emit_received(voter, &["votes", id, epoch]);
        let (voter, candidate) = (cx.names.intern(voter), cx.names.intern(id));
        // Without the start of the log, this id cannot be matched to an address.
        if !cx.source.has_start {
            cx.names.hide(voter);
        }
        cx.emit_for(voter, LogEventKind::Voted { candidate, term: parse_number(epoch), pre_vote: false });
    }
}
