//! Parser for etcd 3.4 and 3.5, in JSON or the older classic format (`2018-03-01 12:00:00.123456 I | raft: ..`).

use crate::parse::context::ParseContext;
use crate::parse::patterns::{match_pattern, parse_duration, parse_number};
use crate::parse::{LogEvent, LogEventKind, NameOrigin, RefusalReason, SimulationProfile, StepDownReason, System};
use crate::split::LogLine;
use crate::strings::{contains, field_value, split_around};
use crate::time::{LogTime, SECOND};
use std::collections::BTreeSet;

pub const SYSTEM: System = System {
    version_prefixes: &["\"etcd-version\":\"", "etcd Version: "],
    uses_quorum: true,
    uses_terms: true,
    simulation: Some(SimulationProfile::ETCD),
    ..System::new("etcd", score, parse)
};

/// etcd's default election timeout.
const DEFAULT_TIMEOUT: LogTime = SECOND;

/// The package prefixes that follow the timestamp in etcd's older plain-text log format.
const CLASSIC_PREFIXES: &[&str] =
    &["raft: ", "etcdserver: ", "rafthttp: ", "etcdserver/membership: ", "embed: ", "etcdmain: ", "pkg/osutil: "];

/// Substrings, mostly caller paths, that identify a JSON line as etcd's.
const JSON_MARKERS: &[&str] = &[
    "raft",
    "etcd",
    "embed/",
    "membership/",
    "mvcc/",
    "v3rpc/",
    "wal/",
    "snap/",
    "fileutil/",
    "auth/",
    "flags/",
    "api/",
    "osutil/",
    "member-id",
];

/// The message in `2018-03-01 12:00:00.123456 I | raft: text` or `raft2026/12/23 14:20:55 INFO: text`.
fn classic_message<'a>(line: &LogLine<'a>) -> Option<&'a str> {
    if line.tag == "raft" {
        return line.text.split_once(": ").map(|(_, text)| text);
    }
    match split_around(" | ", line.text) {
        Some((level, text)) if level.len() == 1 => text.split_once(": ").map(|(_, text)| text),
        // The systemd journal has these lines without timestamp and level.
        _ if let Some(text) = CLASSIC_PREFIXES.iter().find_map(|prefix| line.text.strip_prefix(prefix)) => Some(text),
        _ => is_bare_message(line.text).then_some(line.text),
    }
}

/// Recognizes a message that a log collector kept on its own, such as `8e9e05c52164694d became leader at term 2`.
fn is_bare_message(text: &str) -> bool {
    let raft = text.strip_prefix("raft.node: ").unwrap_or(text);
    let is_raft =
        |(id, rest): (&str, &str)| is_id(id) && (contains(" at term ", rest) || rest.starts_with("[logterm: "));
    text.starts_with("[WARNING] Deprecated '--") || raft.split_once(' ').is_some_and(is_raft)
}

fn score(line: &LogLine) -> u32 {
    let text = line.text;
    if !text.starts_with('{') {
        return 2 * u32::from(classic_message(line).is_some_and(|text| !text.starts_with('[')));
    }
    let Some((_, caller)) = split_around("\"caller\":\"", text) else { return 0 };
    let (caller, rest) = caller.split_once('"').unwrap_or((caller, ""));
    let is_etcd = |text: &str| JSON_MARKERS.iter().any(|marker| contains(marker, text));
    // Trace lines come from the Raft library alone and have their own parser.
    let is_trace = rest.starts_with(",\"msg\":\"trace\"");
    2 * u32::from(!is_trace && (is_etcd(caller) || is_etcd(text)))
}

fn parse(cx: &mut ParseContext) {
    let line = cx.line.text;
    let message = match line.starts_with('{') {
        true => field_value("msg", line),
        false => classic_message(&cx.line).map(Into::into),
    };
    let Some(message) = message else { return };
    if ["{\"level\":\"fatal\"", "{\"level\":\"panic\""].iter().any(|level| line.starts_with(level)) {
        cx.emit_fatal_error(false);
    }
    let raft = message.strip_prefix("raft.node: ").unwrap_or(&message);
    if let Some((id, rest)) = raft.split_once(' ').filter(|(id, _)| is_id(id)) {
        cx.set_writer(id);
        return parse_raft(cx, id, rest);
    }
    if let Some(id) = field_value("local-member-id", line).filter(|id| is_id(id)) {
        cx.set_writer(&id);
    }
    parse_server(cx, &message, line);
}

fn is_id(text: &str) -> bool {
    (8..=16).contains(&text.len()) && text.bytes().all(|byte| byte.is_ascii_hexdigit())
}

/// Parses a Raft library message. `text` is the part after the member's id.
fn parse_raft(cx: &mut ParseContext, id: &str, text: &str) {
    if let Some([term]) = match_pattern("became leader at term {}", text) {
        cx.emit_sent(&["leads", id, term]);
        cx.emit_elected(parse_number(term));
    } else if let Some([term]) = match_pattern("became follower at term {}", text) {
        cx.source.timed_out = false;
        // A leader that steps down after losing quorum keeps its term.
        if let Some(&LogEvent { at, source, kind, .. }) = cx.events.last()
            && kind == LogEventKind::SteppedDown(StepDownReason::LostQuorum)
            && source == cx.source_index
        {
            cx.emit_earlier(cx.at - at, LogEventKind::InTerm { term: parse_number(term) });
        }
        cx.emit(LogEventKind::BecameFollower { leader: None, term: parse_number(term) });
    } else if let Some([term]) = match_pattern("became pre-candidate at term {}", text) {
        cx.emit(LogEventKind::BecameCandidate { term: parse_number(term), pre_vote: true });
    } else if let Some([term]) = match_pattern("became candidate at term {}", text) {
        cx.emit_sent(&["stands", id, term]);
        cx.emit(LogEventKind::BecameCandidate { term: parse_number(term), pre_vote: false });
    } else if let Some([term]) = match_pattern("is starting a new election at term {}", text) {
        cx.emit(LogEventKind::InTerm { term: parse_number(term) });
        cx.source.timed_out = cx.source.pending_peer.take().is_none();
    } else if let Some([old, kind, from, new]) =
        match_pattern("[term: {}] received a {} message with higher term from {} [term: {}]", text)
    {
        cx.emit(LogEventKind::InTerm { term: parse_number(old) });
        // Only a leader receives these responses.
        if ["MsgAppResp", "MsgHeartbeatResp"].contains(&kind) {
            cx.emit_leader_activity();
        }
        if kind == "MsgVote" {
            cx.emit_received(from, &["stands", from, new]);
        }
    } else if let Some([_, _, _, kind, from]) =
        match_pattern("[logterm: {}, index: {}, vote: {}] cast {} for {} [", text)
    {
        parse_vote(cx, id, text, kind, from);
    } else if let Some([_, _, _, kind, from]) =
        match_pattern("[logterm: {}, index: {}, vote: {}] rejected {} from {} [", text)
    {
        parse_refusal(cx, text, kind, from, RefusalReason::VotedOrBehind);
    } else if let Some([_, _, _, kind, from]) =
        match_pattern("[logterm: {}, index: {}, vote: {}] ignored {} from {} [", text)
    {
        parse_refusal(cx, text, kind, from, RefusalReason::HasLeader);
    } else if let Some([from, term]) = match_pattern("received MsgVoteResp from {} at term {}", text) {
        if id != from {
            cx.emit_received(from, &["votes", from, id, term]);
        }
    } else if let Some([leader, term]) = match_pattern("elected leader {} at term {}", text) {
        let leader = cx.names.intern(leader);
        cx.emit(LogEventKind::SawLeader { leader, term: parse_number(term) });
    } else if let Some([old, leader, term]) = match_pattern("changed leader from {} to {} at term {}", text) {
        let (old, leader) = (cx.names.intern(old), cx.names.intern(leader));
        cx.emit(LogEventKind::LostLeader { leader: Some(old), term: None });
        cx.emit(LogEventKind::SawLeader { leader, term: parse_number(term) });
    } else if let Some([_, from]) = match_pattern("[term {}] received MsgTimeoutNow from {} ", text) {
        cx.source.pending_peer = Some(cx.names.intern(from));
    } else if let Some([leader, _]) = match_pattern("lost leader {} at term {}", text) {
        let leader = cx.names.intern(leader);
        // An election timeout means that the leader had been silent for that long.
        if cx.source.timed_out {
            let timeout = cx.source.timeout.unwrap_or(DEFAULT_TIMEOUT);
            cx.emit_earlier(timeout, LogEventKind::LostPeer { peer: leader, closed: false });
        }
        cx.emit(LogEventKind::LostLeader { leader: Some(leader), term: None });
    } else if let Some((_, voters)) = split_around("switched to configuration voters=(", text) {
        parse_voters(cx, voters);
    } else if let Some([]) = match_pattern("stepped down to follower since quorum is not active", text) {
        cx.emit(LogEventKind::SteppedDown(StepDownReason::LostQuorum));
    } else if let Some([_, to]) = match_pattern("[term {}] starts to transfer leadership to {}", text) {
        let to = cx.names.intern(to);
        cx.emit(LogEventKind::ActedAsLeader);
        cx.emit(LogEventKind::Handover { to: Some(to) });
    }
}

/// Parses the decimal voter ids in `6162182959831547055 7121039794551760022) learners=(1112347857475731378)`.
fn parse_voters(cx: &mut ParseContext, text: &str) {
    let voters = text.split(')').next().unwrap_or_default();
    let voters: BTreeSet<u64> = voters.split(' ').filter_map(parse_number).collect();
    let previous = std::mem::replace(&mut cx.source.voters, voters);
    if cx.source.is_caught_up && !previous.is_empty() {
        let added: Vec<u64> = cx.source.voters.difference(&previous).copied().collect();
        for voter in added {
            let member = cx.names.intern(&format!("{voter:x}"));
            cx.emit_for(member, LogEventKind::Joined { is_voter: true });
        }
    }
}

/// Records that the member `id` joined the cluster, or left it if `joins` is false. Does nothing during startup, when
/// etcd replays all past membership changes.
fn emit_membership_change(cx: &mut ParseContext, id: &str, joins: bool) {
    if cx.source.is_caught_up {
        let member = cx.names.intern(id);
        let is_voter = |id: &str| u64::from_str_radix(id, 16).is_ok_and(|id| cx.source.voters.contains(&id));
        let kind = if joins { LogEventKind::Joined { is_voter: is_voter(id) } } else { LogEventKind::Left };
        cx.emit_for(member, kind);
    }
}

fn parse_vote(cx: &mut ParseContext, own: &str, text: &str, kind: &str, from: &str) {
    let term = text.rsplit_once("at term ").map_or("", |(_, term)| term);
    let id = cx.names.intern(from);
    if kind == "MsgVote" {
        cx.emit_received(from, &["stands", from, term]);
        cx.emit_sent(&["votes", own, from, term]);
    }
    cx.emit(LogEventKind::Voted { candidate: id, term: parse_number(term), pre_vote: kind != "MsgVote" });
}

fn parse_refusal(cx: &mut ParseContext, text: &str, kind: &str, from: &str, reason: RefusalReason) {
    let term = text.rsplit_once("at term ").and_then(|(_, term)| parse_number(term.split(':').next()?));
    let candidate = cx.names.intern(from);
    if kind == "MsgVote" || kind == "MsgPreVote" {
        cx.emit(LogEventKind::RefusedVote { candidate, term, reason });
    }
}

fn parse_server(cx: &mut ParseContext, message: &str, line: &str) {
    let startup_messages = ["starting an etcd server", "Running: ", "etcd Version: ", "newRaft "];
    if startup_messages.iter().any(|start| message.starts_with(start)) {
        if let Some([id]) = match_pattern("newRaft {} [", message) {
            cx.set_writer(id);
        }
        cx.emit(LogEventKind::Started);
        if let Some(timeout) = field_value("election-timeout", line) {
            cx.source.timeout = parse_duration(&timeout);
        }
        parse_initial_cluster(cx, line);
        if let Some(name) = field_value("name", line) {
            cx.set_writer_name(&name);
        }
    } else if let Some([name]) = match_pattern("name = {}", message) {
        cx.set_writer_name(name);
    } else if message.starts_with("published local member") {
        cx.source.is_caught_up = true;
        let attributes = field_value("local-member-attributes", line);
        if let Some([name]) = attributes.as_deref().and_then(|text| match_pattern("{Name:{} ", text)) {
            cx.set_writer_name(name);
        }
    } else if message == "added member" {
        if let Some(id) = field_value("added-peer-id", line)
            && let Some((_, urls)) = line.split_once("added-peer-peer-urls\":[\"")
        {
            let member = cx.names.intern(&id);
            cx.add_alias(member, urls.split('"').next().unwrap_or_default());
            emit_membership_change(cx, &id, true);
        }
    } else if message == "removed member" {
        if let Some(id) = field_value("removed-remote-peer-id", line) {
            emit_membership_change(cx, &id, false);
        }
    } else if let Some([id]) = match_pattern("removed member {} from cluster", message) {
        // Untested: etcd 3.4, etcdserver/api/membership/cluster.go, `RemoveMember`.
        emit_membership_change(cx, id, false);
    } else if let Some((_, members)) = split_around("initial cluster = ", message) {
        parse_initial_cluster(cx, members);
    } else if let Some([timeout]) = match_pattern("election = {}", message) {
        cx.source.timeout = parse_duration(timeout);
    } else if let Some([name]) = match_pattern("published {Name:{} ", message) {
        cx.source.is_caught_up = true;
        cx.set_writer_name(name);
    } else if let Some([id, url]) = match_pattern("added member {} [{}] to cluster", message) {
        let (member, url) = (cx.names.intern(id), cx.names.intern(url));
        cx.names.merge(member, url);
        emit_membership_change(cx, id, true);
    } else if let Some([peer]) = match_pattern("peer {} became active", message) {
        let peer = cx.names.intern(peer);
        cx.emit(LogEventKind::FoundPeer { peer });
    } else if message == "peer became active" {
        if let Some(peer) = field_value("peer-id", line) {
            let peer = cx.names.intern(&peer);
            cx.emit(LogEventKind::FoundPeer { peer });
        }
    } else if message.starts_with("lost TCP streaming connection") || message.starts_with("peer became inactive") {
        if let Some(peer) = field_value("remote-peer-id", line).or_else(|| field_value("peer-id", line)) {
            emit_lost_peer(cx, &peer);
        }
    } else if let Some([peer]) = match_pattern("lost the TCP streaming connection with peer {} ", message)
        .or_else(|| match_pattern("peer {} became inactive", message))
    {
        emit_lost_peer(cx, peer);
    } else if message == "prober found high clock drift" {
        if let Some(peer) = field_value("remote-peer-id", line) {
            // Some versions swap the two fields. The round-trip time is the smaller one.
            let durations = ["clock-drift", "rtt"].iter().filter_map(|name| parse_duration(&field_value(name, line)?));
            emit_clock_ahead(cx, &peer, durations.max());
        }
    } else if let Some([peer, offset]) = match_pattern("the clock difference against peer {} is too high [{} ", message)
    {
        emit_clock_ahead(cx, peer, parse_duration(offset));
    } else if message.starts_with("received signal") || message.ends_with("signal, shutting down...") {
        cx.emit(LogEventKind::ShutdownRequested);
    }
}

/// Records that the writer's clock is `offset` ahead of `peer`'s. Only the member that is ahead logs this.
///
/// Untested. Source: etcd 3.4, etcdserver/api/rafthttp/probing_status.go, `monitorProbingStatus`.
fn emit_clock_ahead(cx: &mut ParseContext, peer: &str, offset: Option<LogTime>) {
    if let Some(offset) = offset {
        let peer = cx.names.intern(peer);
        cx.emit(LogEventKind::ClockAhead { peer, offset });
    }
}

fn emit_lost_peer(cx: &mut ParseContext, peer: &str) {
    let peer = cx.names.intern(peer);
    cx.emit(LogEventKind::LostPeer { peer, closed: true });
}

/// Records each member's name and URL from etcd's initial cluster list: `n1=http://10.0.0.1:2380,n2=..`.
fn parse_initial_cluster(cx: &mut ParseContext, line: &str) {
    let mut rest = line;
    while let Some((before, after)) = split_around("=http", rest) {
        rest = after;
        let name = before.rsplit(['"', ',']).next().unwrap_or_default();
        let url = after.split(['"', ',']).next().unwrap_or_default();
        if !name.starts_with('-') && !name.contains([' ', '/']) {
            let id = cx.names.intern(&format!("http{url}"));
            cx.names.set_name(id, NameOrigin::Stated, name);
        }
    }
}
