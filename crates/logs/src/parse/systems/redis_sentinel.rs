//! Parser for Redis Sentinel, covering both the sentinels (sentinel.c) and the servers that they monitor.

use super::redis_common::{
    SERVER_PATTERNS, intern_address, is_redis_line, is_role_transition, link_servers, redis_message, role_letter,
    was_master,
};
use crate::SystemId;
use crate::parse::context::ParseContext;
use crate::parse::patterns::{Pattern, STRONG_MATCH, dispatch, ignore, match_pattern, on, parse_number, pattern_score};
use crate::parse::template::Captures;
use crate::parse::{
    LeaderKind, LogEventKind as Kind, MemberId, Quirk, StepDownReason, SymptomKind, System, checks, examples, symptoms,
};
use crate::split::LogLine;
use crate::strings::{contains, split_around};
use crate::time::{LogTime, SECOND};

pub const SYSTEM: System = System {
    version_prefixes: &["Redis version=", "Valkey version="],
    has_sentinels: true,
    default_timeout: Some(30 * SECOND),
    election_outcome: Some(SymptomKind::ElectionWon),
    max_join_gap: LogTime::MAX,
    symptoms: symptoms::redis::PATTERNS,
    checks: checks::SENTINEL,
    examples: examples::REDIS,
    quirks: &[Quirk::TransfersOnlyOnRequest],
    ..System::new(SystemId::RedisSentinel, score, parse)
};

/// The default `down-after-milliseconds`, with a margin. A demoted master that is marked down later may have failed again.
const MAX_DOWN_AFTER: LogTime = 31 * SECOND;

pub const PATTERNS: &[Pattern] = &[
    on("Sentinel ID is {}", "Sentinel ID is a1a1a1a1", |cx, [id, ..]| _ = cx.set_writer(id)),
    on("Sentinel runid is {}", "Sentinel runid is a1a1a1a1", |cx, [id, ..]| _ = cx.set_writer(id)),
    on("+monitor master {} {} {} ", "+monitor master cache 10.0.0.1 6379 quorum 2", |cx, [_, host, port, ..]| {
        cx.emit(Kind::MonitoringStarted);
        saw_master(cx, host, port);
    }),
    on(
        "+sentinel sentinel {} {} {} @",
        "+sentinel sentinel b2b2b2b2 10.0.0.12 26379 @ cache 10.0.0.1 6379",
        |cx, [id, host, port, ..]| {
            let (id, address) = (cx.names.intern(id), intern_address(cx, host, port));
            cx.names.merge(id, address);
        },
    ),
    on("+sdown master {} {} {}", "+sdown master cache 10.0.0.1 6379", |cx, [_, host, port, ..]| {
        let master = intern_address(cx, host, port);
        lost_master(cx, master);
    }),
    on("-sdown master {} {} {}", "-sdown master cache 10.0.0.1 6379", |cx, [_, host, port, ..]| {
        let master = intern_address(cx, host, port);
        cx.source.lost_peers.remove(&master);
        saw_master(cx, host, port);
    }),
    on("+odown master {} {} {}", "+odown master cache 10.0.0.1 6379 #quorum 2/2", |cx, [_, host, port, ..]| {
        // An excerpt may start after `+sdown`.
        let master = intern_address(cx, host, port);
        if !cx.source.lost_peers.contains_key(&master) {
            lost_master(cx, master);
        }
    }),
    on("Executing user requested FAILOVER", "Executing user requested FAILOVER of 'cache'", |cx, _| {
        if let Some(name) = cx.line.message().split('\'').nth(1) {
            cx.set_group(name);
        }
        cx.emit(Kind::Handover { to: None });
    }),
    on("+new-epoch {}", "+new-epoch 4", |cx, [epoch, ..]| cx.source.term = parse_number(epoch)),
    on("+try-failover", "+try-failover master cache 10.0.0.1 6379", |cx, _| {
        // In an excerpt, this may be the only line that names the master.
        if cx.source.peers.is_empty()
            && let Some([_, host, port]) = match_pattern("+try-failover master {} {} {}", &cx.line.message())
        {
            saw_master(cx, host, port);
        }
        if let Some(epoch) = cx.source.term {
            cx.emit_sent(&["stands", &epoch.to_string()]);
        }
        cx.emit(Kind::BecameCandidate { term: cx.source.term, pre_vote: false });
        cx.source.timed_out = true;
    }),
    on("+vote-for-leader {} {}", "+vote-for-leader a1a1a1a1 4", |cx, [id, epoch, ..]| {
        // A candidate's first vote is for itself.
        if std::mem::take(&mut cx.source.timed_out) {
            cx.set_writer(id);
        }
        let candidate = cx.names.intern(id);
        cx.emit_received(id, &["stands", epoch]);
        cx.emit_sent(&["votes", id, epoch]);
        cx.emit(Kind::Voted { candidate, term: parse_number(epoch), pre_vote: false });
    }),
    on("{} voted for {} {}$", "b2b2b2b2 voted for a1a1a1a1 4", |cx, [voter, id, epoch, ..]| {
        cx.emit_received(voter, &["votes", id, epoch]);
        let (voter, candidate) = (cx.names.intern(voter), cx.names.intern(id));
        // Without the start of the log, this id cannot be matched to an address.
        if !cx.source.has_start {
            cx.names.hide(voter);
        }
        cx.emit_for(voter, Kind::Voted { candidate, term: parse_number(epoch), pre_vote: false });
    })
    .generic(),
    on("+elected-leader ", "+elected-leader master cache 10.0.0.1 6379", ignore),
    on("-failover-abort-", "-failover-abort-not-elected master cache 10.0.0.1 6379", ignore),
    on(
        "+promoted-slave slave {} {} {} @ {} {} {}",
        "+promoted-slave slave 10.0.0.2:6379 10.0.0.2 6379 @ cache 10.0.0.1 6379",
        |cx, [_, host, port, _, old_host, old_port, ..]| switch_master(cx, [old_host, old_port], [host, port]),
    ),
    on(
        "+switch-master {} {} {} {} {}",
        "+switch-master cache 10.0.0.1 6379 10.0.0.2 6379",
        |cx, [name, old_host, old_port, host, port, ..]| {
            cx.set_group(name);
            switch_master(cx, [old_host, old_port], [host, port]);
        },
    ),
    on(
        "+slave slave {} {} {} @",
        "+slave slave 10.0.0.1:6379 10.0.0.1 6379 @ cache 10.0.0.2 6379",
        |cx, [_, host, port, ..]| {
            let server = intern_address(cx, host, port);
            if let Some((_, demoted_at)) = cx.source.lost_peers.get_mut(&server) {
                *demoted_at = Some(cx.at);
            }
        },
    ),
    on("+sdown slave {} {} {} ", "+sdown slave 10.0.0.1:6379 10.0.0.1 6379 @ cache 10.0.0.2 6379", lost_replica),
    on(
        "+convert-to-slave slave {} {} {} @",
        "+convert-to-slave slave 10.0.0.1:6379 10.0.0.1 6379 @ cache 10.0.0.2 6379",
        reached_replica,
    ),
    on("-sdown slave {} {} {} ", "-sdown slave 10.0.0.1:6379 10.0.0.1 6379 @ cache 10.0.0.2 6379", reached_replica),
    on("+reboot slave {} {} {} ", "+reboot slave 10.0.0.1:6379 10.0.0.1 6379 @ cache 10.0.0.2 6379", reached_replica),
    // The servers write the rest.
    on("Ready to accept connections", "Ready to accept connections tcp", ready).generic(),
    on("The server is now ready to accept", "The server is now ready to accept connections on port 6379", ready)
        .generic(),
    on("MASTER MODE enabled", "MASTER MODE enabled (user request from 'id=5 name=sentinel-219c871b-cmd')", |cx, _| {
        // Valkey may redact the name of the requesting client, and Redis 2.8 doesn't log it.
        let text = cx.line.text;
        if contains("name=", text) && !contains("name=sentinel", text) && !contains("name=*redacted*", text) {
            cx.emit(Kind::Handover { to: Some(cx.source.writer) });
        }
        let replaces = cx.source.leader;
        cx.emit(Kind::BecameLeader { term: None, leader_kind: LeaderKind::Elected, replaces });
    })
    .generic(),
];

fn score(line: &LogLine) -> u32 {
    let message = redis_message(line);
    let is_redis = is_redis_line(line, &message);
    if role_letter(line) == Some('X') || group_name(&message).is_some() || is_redis && contains("sentinel", line.text) {
        return STRONG_MATCH;
    }
    pattern_score(PATTERNS, &message).max(u32::from(is_redis))
}

fn parse(cx: &mut ParseContext) {
    // A sentinel never logs with the role `C`, so this line is from the next log in a concatenation.
    if cx.source.is_sentinel && role_letter(&cx.line) == Some('C') {
        cx.is_other_writer = true;
        return;
    }
    let message = &*redis_message(&cx.line);
    if let Some(name) = group_name(message) {
        cx.set_group(name);
    }
    link_servers(cx, message);
    cx.source.is_sentinel |= role_letter(&cx.line) == Some('X') || group_name(message).is_some();
    // A server that loads its data as a replica logs the same line as a demoted master, so wait for the command.
    if was_master(cx, message) {
        cx.source.first_follower_at = Some(cx.at);
        return;
    }
    if ["REPLICAOF ", "SLAVE OF "].iter().any(|command| message.starts_with(command))
        && let Some(age) = cx.backdate_leadership()
    {
        cx.emit_earlier(age, Kind::SteppedDown(StepDownReason::Unknown));
    }
    // The lines about a demotion may be missing.
    if cx.source.is_leader && role_letter(&cx.line) == Some('S') && message.starts_with("MASTER <-> ") {
        cx.emit(Kind::NotLeading);
    }
    cx.source.has_role |= role_letter(&cx.line) == Some('S') && !message.starts_with("Connection with");
    let is_known = dispatch(SERVER_PATTERNS, cx, message) || dispatch(PATTERNS, cx, message);
    if !is_known && role_letter(&cx.line) == Some('M') && !is_role_transition(message) {
        cx.emit_leader_activity();
    }
}

/// The name under which the sentinels monitor the master that an event is about: `+sdown master NAME ..` or
/// `+sdown slave .. @ NAME ..`.
fn group_name(message: &str) -> Option<&str> {
    let (_, details) = message.strip_prefix(['+', '-'])?.split_once(' ')?;
    let named = match details.split_once(' ')? {
        ("master", rest) => rest,
        ("slave" | "sentinel", rest) => split_around(" @ ", rest)?.1,
        _ => return None,
    };
    // A name at the very end may be cut off.
    named.split_once(' ').map(|(name, _)| name)
}

fn ready(cx: &mut ParseContext, _: Captures) {
    if role_letter(&cx.line) == Some('M') {
        cx.emit(Kind::BecameLeader { term: None, leader_kind: LeaderKind::Configured, replaces: None });
    }
}

fn saw_master(cx: &mut ParseContext, host: &str, port: &str) {
    let leader = intern_address(cx, host, port);
    cx.add_peer(leader);
    cx.emit(Kind::SawLeader { leader, term: None });
}

fn lost_master(cx: &mut ParseContext, master: MemberId) {
    cx.add_peer(master);
    cx.source.lost_peers.insert(master, (cx.at, None));
    cx.emit(Kind::LostLeader { leader: Some(master), term: None });
}

fn switch_master(cx: &mut ParseContext, old: [&str; 2], new: [&str; 2]) {
    if old != new {
        let previous = intern_address(cx, old[0], old[1]);
        cx.add_peer(previous);
        cx.emit(Kind::LeaderChanged { previous: Some(previous) });
    }
    saw_master(cx, new[0], new[1]);
}

fn reached_replica(cx: &mut ParseContext, [_, host, port, ..]: Captures) {
    let server = intern_address(cx, host, port);
    cx.source.lost_peers.remove(&server);
}

fn lost_replica(cx: &mut ParseContext, [_, host, port, ..]: Captures) {
    let peer = intern_address(cx, host, port);
    // An unresponsive demoted master is marked down again as a replica. The delay reveals the sentinel's timeout.
    if let Some((at, Some(demoted_at))) = cx.source.lost_peers.remove(&peer)
        && cx.at - demoted_at <= MAX_DOWN_AFTER
    {
        cx.emit_earlier(cx.at - at + cx.at - demoted_at, Kind::LostPeer { peer, closed: false });
    }
    cx.emit(Kind::LostPeer { peer, closed: false });
    if let Some([_, host, port]) = match_pattern("..@ {} {} {}", &cx.line.message()) {
        let master = intern_address(cx, host, port);
        cx.emit_peer_symptom(SymptomKind::NamedMaster, Some(master));
    }
}
