//! Parser for hashicorp/raft, alone or in Consul, Nomad and Vault: `[INFO]  agent.server.raft: entering leader state`.

use crate::parse::context::ParseContext;
use crate::parse::mixed_files::LeaderHint;
use crate::parse::patterns::{match_pattern, parse_duration, parse_number};
use crate::parse::{LogEventKind, MemberId, NameOrigin, RefusalReason, SimulationProfile, StepDownReason, System};
use crate::split::LogLine;
use crate::strings::{contains, field_value, split_around};
use crate::time::{LogTime, SECOND};
use serde_json::{Map, Value};
use std::borrow::Cow;

pub const SYSTEM: System = System {
    uses_quorum: true,
    uses_terms: true,
    simulation: Some(SimulationProfile::HASHICORP),
    ..System::new("hashicorp-raft", score, parse)
};

/// The typical time until the first follower starts an election. By default, each checks every 1 to 2 s whether it
/// heard from the leader in the last second (hashicorp/raft, raft.go, `runFollower`).
const DEFAULT_TIMEOUT: LogTime = 3 * SECOND / 2;

/// The message after a module prefix such as `raft: `, `agent.server.raft: `, `nomad.raft: ` or `storage.raft: `.
fn raft_message(text: &str) -> Option<&str> {
    let (before, text) = split_around("raft: ", text)?;
    let is_module = before.is_empty() || before.ends_with([' ', '.', ']']);
    (is_module && before.len() < 60 && !before.contains(" | ")).then_some(text)
}

/// The leader's name in an announcement by Consul or Nomad.
fn announced_leader(text: &str) -> Option<&str> {
    let (_, rest) = split_around("ew leader elected: payload=", text)?;
    Some(rest.trim_matches('"').trim_end())
}

/// Converts a JSON line to the text format, such as `storage.raft: added peer, starting replication: peer=v2`.
fn json_to_text(text: &str) -> Option<String> {
    let line: Map<String, Value> = serde_json::from_str(text).ok()?;
    let string_field = |name: &str| line.get(name).and_then(Value::as_str);
    let mut plain = format!("{}: {}:", string_field("@module").unwrap_or_default(), string_field("@message")?);
    for (name, value) in line.iter().filter(|(name, _)| !name.starts_with('@')) {
        let part = |part: &str| value.get(part).and_then(Value::as_str);
        let value = match (part("ID"), part("Address"), part("IP"), value.as_str()) {
            (Some(id), Some(address), ..) => format!("\"{{Voter {id} {address}}}\""),
            (.., Some(address), _) => format!("{address}:{}", value["Port"]),
            (.., Some(word)) if !word.contains([' ', '"']) => word.to_owned(),
            _ => value.to_string(),
        };
        plain.extend([" ", name, "=", &value]);
    }
    Some(plain)
}

fn score(line: &LogLine) -> u32 {
    let levels = ["[INFO]", "[WARN]", "[ERROR]", "[ERR]", "[DEBUG]", "[TRACE]"];
    let has_level = levels.iter().any(|level| line.text.starts_with(level));
    match raft_message(line.text) {
        _ if line.text.starts_with('{') => match field_value("@module", line.text) {
            Some(module) if module.ends_with("raft") => 3,
            _ => u32::from(contains("\"@message\":", line.text)),
        },
        Some(_) if has_level => 3,
        Some(text) if text.starts_with("entering ") || text.starts_with("election won") => 3,
        _ if has_level && announced_leader(line.text).is_some() => 3,
        // The line may come from the application that embeds the library.
        _ => u32::from(has_level),
    }
}

fn parse(cx: &mut ParseContext) {
    let line = cx.line.text;
    // Errors about responses reveal the server's own address.
    if let Some([address]) = split_around(" raft-net: ", line).and_then(|(_, rest)| match_pattern("..tcp {}->", rest)) {
        cx.source.address = Some(address.into());
    }
    let line = if line.starts_with('{') { json_to_text(line).map(Cow::Owned) } else { Some(Cow::Borrowed(line)) };
    let Some(line) = line else { return };
    let Some(fields) = raft_message(&line) else { return parse_agent(cx, &line) };
    parse_peers(cx, fields);
    let is_vault = contains("storage.raft", &line);
    let text = fields.to_ascii_lowercase();
    if let Some((_, address)) = split_around("node at ", &text)
        && let Some(address) = address.split(' ').next()
    {
        cx.set_writer(address);
    }
    // Older versions put the node before `entering`.
    let entered_state = split_around("entering ", &text).map_or("", |(_, state)| state);
    let field_term = || field_value("term", fields).and_then(|term| parse_number(&term));
    if text.starts_with("creating raft") {
        // Vault logs an inflated initial timeout, so use the leader lease, which is half the regular timeout.
        let lease = match_pattern("..LeaderLeaseTimeout:{},", fields).and_then(|[lease]| parse_number(lease));
        cx.source.timeout = lease.and_then(|lease| LogTime::try_from(lease / 500).ok());
        if let Some([id]) = match_pattern("..LocalID:\\\"{}\\\"", fields) {
            cx.set_writer(id);
        }
    } else if text.starts_with("initial configuration") {
        cx.source.state = "";
        // Unsealing Vault restarts Raft within the same process.
        if !cx.source.logs_starts {
            cx.emit(LogEventKind::Started);
        }
    } else if text.starts_with("election won") {
        cx.leader_hint = Some(LeaderHint::WonElection);
        cx.source.term = field_term().or(cx.source.term);
    } else if entered_state.starts_with("leader state") {
        cx.leader_hint = Some(LeaderHint::BecameLeader);
        cx.source.state = "leader";
        cx.emit_elected(cx.source.term);
    } else if entered_state.starts_with("follower state") {
        cx.source.state = "follower";
        cx.source.first_follower_at = (!cx.source.has_role).then_some(cx.at);
        cx.emit(LogEventKind::BecameFollower { leader: None, term: None });
    } else if entered_state.starts_with("candidate state") {
        // A leader always becomes a follower before it becomes a candidate.
        cx.source.is_inconsistent |= cx.source.state == "leader";
        cx.source.state = "candidate";
        // Untested: hashicorp/raft before 1.1, raft.go, `entering Candidate state in term %v`.
        let legacy =
            || match_pattern("..entering candidate state in term {}", &text).and_then(|[term]| parse_number(term));
        cx.source.term = field_term().or_else(legacy);
        // The previous term is the last leader's, unless this is a repeated election.
        if !std::mem::take(&mut cx.source.timed_out) {
            cx.emit(LogEventKind::InTerm { term: cx.source.term.and_then(|term| term.checked_sub(1)) });
        }
        cx.emit(LogEventKind::BecameCandidate { term: cx.source.term, pre_vote: false });
    } else if text.starts_with("heartbeat timeout") {
        // Only followers have heartbeat timeouts.
        cx.source.is_inconsistent |= matches!(cx.source.state, "leader" | "candidate");
        cx.leader_hint = Some(LeaderHint::NoLeader);
        let last = ["last-leader", "last-leader-addr"].iter().find_map(|name| field_value(name, fields));
        // Untested: hashicorp/raft before 1.1, raft.go, `Heartbeat timeout from %q reached, starting election`.
        let legacy = || match_pattern("heartbeat timeout from \"{}\" reached", &text).map(|[from]| from.to_owned());
        if let Some(leader) = last.map(Cow::into_owned).or_else(legacy).filter(|leader| !leader.is_empty()) {
            let leader = cx.names.intern(&leader);
            cx.leader_hint = Some(LeaderHint::LeaderTimedOut);
            if cx.has_precise_time() {
                let timeout = cx.source.timeout.map_or(DEFAULT_TIMEOUT, |timeout| 3 * timeout / 2);
                cx.emit_earlier(timeout, LogEventKind::LostPeer { peer: leader, closed: false });
                cx.source.lost_peers.insert(leader, (cx.at, None));
            }
            cx.emit(LogEventKind::LostLeader { leader: Some(leader), term: None });
            cx.source.timed_out = false;
        }
    } else if text.starts_with("election timeout reached") || text.starts_with("lost leadership because received") {
        // This member or another one has already started an election, in a term that the line omits.
        cx.source.timed_out = true;
    } else if text.starts_with("failed to contact quorum") {
        cx.leader_hint = Some(LeaderHint::SteppedDown);
        cx.emit(LogEventKind::SteppedDown(StepDownReason::LostQuorum));
    } else if text.starts_with("peer has newer term") {
        cx.leader_hint = Some(LeaderHint::SteppedDown);
        cx.emit(LogEventKind::SteppedDown(StepDownReason::HigherTerm));
    } else if text.starts_with("failed to commit logs") {
        emit_serving(cx);
    } else if text.starts_with("updating configuration") {
        if cx.source.state.is_empty() {
            cx.source.state = "leader";
        }
        emit_serving(cx);
        let change = match field_value("command", fields).as_deref() {
            // JSON logs give the command as a number.
            Some("RemoveServer" | "3") => LogEventKind::Left,
            Some("AddVoter" | "0") => LogEventKind::Joined { is_voter: true },
            _ => LogEventKind::Joined { is_voter: false },
        };
        if let Some(id) = field_value("server-id", fields) {
            let member = cx.names.intern(&id);
            cx.emit_for(member, change);
        }
    } else if text.starts_with("aborting pipeline replication") {
        if let Some(peer) = field_value("peer", fields) {
            record_peer(cx, &peer);
        }
        backdate_leadership(cx);
    } else if text.starts_with("starting leadership transfer") {
        cx.emit(LogEventKind::ActedAsLeader);
        cx.emit(LogEventKind::Handover { to: None });
    } else if text.starts_with("vote granted") {
        if let Some(voter) = field_value("from", fields).map(|from| cx.names.intern(&from)) {
            let candidate = cx.source.writer;
            cx.emit_for(voter, LogEventKind::Voted { candidate, term: field_term(), pre_vote: false });
        }
    } else if text.starts_with("rejecting vote request") || text.starts_with("rejecting pre-vote request") {
        if let Some(from) = field_value("from", fields) {
            let candidate = cx.names.intern(&from);
            cx.add_peer(candidate);
            let reason =
                if contains("have a leader", &text) { RefusalReason::HasLeader } else { RefusalReason::VotedOrBehind };
            cx.emit(LogEventKind::RefusedVote { candidate, term: None, reason });
        }
        if let Some(leader) = field_value("leader", fields).filter(|leader| !leader.is_empty()) {
            let leader = cx.names.intern(&leader);
            cx.emit(LogEventKind::SawLeader { leader, term: None });
        }
    } else if let Some(peer) = unreachable_peer(&text, fields) {
        let peer = record_peer(cx, &peer);
        let closed = ["refused", "error=eof", "reset by peer"].iter().any(|end| contains(end, &text));
        if !contains("requestvote", &text) {
            emit_serving(cx);
        }
        cx.emit(LogEventKind::LostPeer { peer, closed });
    } else if text.starts_with("added peer") {
        cx.leader_hint = Some(LeaderHint::Serving);
        if let Some(peer) = field_value("peer", fields) {
            record_peer(cx, &peer);
        }
    } else if text.starts_with("failed to contact:") {
        emit_serving(cx);
        if is_vault && cx.source.timeout.is_none() {
            infer_timeout(cx, fields);
        }
    } else if text.starts_with("pipelining replication") {
        emit_serving(cx);
        if let Some(peer) = field_value("peer", fields) {
            let peer = record_peer(cx, &peer);
            cx.emit(LogEventKind::FoundPeer { peer });
        }
    }
}

/// Infers the election timeout from a `failed to contact` line, which a leader logs after half the timeout. Vault's
/// timeout can be five times the Raft library's.
fn infer_timeout(cx: &mut ParseContext, fields: &str) {
    let Some(time) = field_value("time", fields) else { return };
    // JSON logs give the time in nanoseconds.
    let nanoseconds = || LogTime::try_from(parse_number(&time)? / 1000).ok();
    let Some(silence) = parse_duration(&time).or_else(nanoseconds) else { return };
    let timeout = (2 * silence / SECOND).max(1) * SECOND;
    cx.source.timeout = Some(timeout);
    for (peer, (at, _)) in std::mem::take(&mut cx.source.lost_peers) {
        cx.emit_earlier(cx.at - at + 3 * timeout / 2, LogEventKind::LostPeer { peer, closed: false });
    }
}

fn emit_serving(cx: &mut ParseContext) {
    cx.leader_hint = Some(LeaderHint::Serving);
    cx.emit_leader_activity();
}

/// Records that the writer was leader until it logged `entering follower state`, if that was under a second ago. Called
/// for lines that only a former leader writes.
fn backdate_leadership(cx: &mut ParseContext) {
    if let Some(at) = cx.source.first_follower_at.take().filter(|at| cx.at - at < SECOND) {
        cx.emit_earlier(cx.at - at + 1, LogEventKind::ActedAsLeader);
    }
}

/// Parses the lines that Consul, Nomad and Vault write outside the Raft library.
fn parse_agent(cx: &mut ParseContext, text: &str) {
    if let Some(name) = announced_leader(text) {
        let leader = cx.named_member(name);
        return cx.emit(LogEventKind::SawLeader { leader, term: None });
    }
    // Consul and Nomad before 1.0 use this format. Newer Nomad versions write fields and append the region to the name.
    let server =
        match_pattern("..server=\"{} (Addr: tcp/{})", text).or_else(|| match_pattern("..server=\"{} (Addr: {})", text));
    if let Some([name, address]) = server {
        link_address(cx, name, address);
    } else if contains("ing server: ", text)
        && let (Some(name), Some(address)) = (field_value("name", text), field_value("addr", text))
    {
        link_address(cx, name.rsplit_once('.').map_or(&name, |(name, _)| name), &address);
    } else if let Some([name]) =
        match_pattern("..memberlist: Suspect {} has failed", text).filter(|_| !contains("memberlist.wan", text))
    {
        // The servers also probe each other every second through gossip.
        let name = name.rsplit_once('.').filter(|_| contains("nomad", text)).map_or(name, |(name, _)| name);
        let peer = cx.named_member(name);
        cx.emit_earlier(SECOND, LogEventKind::LostPeer { peer, closed: false });
    } else if let Some([id]) = match_pattern("..as node ID: id={}", text) {
        let id = cx.names.intern(id);
        cx.names.merge(id, cx.source.owner);
    } else if let Some([leader]) = match_pattern("..failed to get conn: dial tcp {}: ", text) {
        let leader = cx.names.intern(leader);
        cx.add_peer(leader);
    } else if contains("core: marked as sealed", text) {
        // Vault can be unsealed again without a new process.
        cx.source.logs_starts = false;
        cx.emit(LogEventKind::ShutdownRequested);
    } else if contains("shutting down server", text) {
        cx.emit(LogEventKind::ShutdownRequested);
    } else if contains("proxy environment: ", text) {
        // This is Vault's first line.
        cx.source.logs_starts = true;
        cx.emit(LogEventKind::Started);
    } else if contains("core: root token generated", text) {
        // Until now, Vault led only an in-memory cluster for initialization.
        cx.leader_hint = Some(LeaderHint::SteppedDown);
        cx.emit(LogEventKind::SteppedDown(StepDownReason::NeverServed));
    } else if contains("core: stepping down from active operation", text) {
        emit_serving(cx);
        cx.emit(LogEventKind::Handover { to: None });
    } else if contains("core: stopping raft active node", text) {
        emit_serving(cx);
    } else if contains("luster leadership lost", text) {
        backdate_leadership(cx);
    } else if contains("transferred leadership", text) {
        let to = match_pattern("..to_peer_addr={}", text).map(|[to]| cx.names.intern(to));
        // This line is logged after the transfer has finished.
        cx.emit_earlier(SECOND / 4, LogEventKind::Handover { to });
    }
}

fn link_address(cx: &mut ParseContext, name: &str, address: &str) {
    let (member, address) = (cx.named_member(name), cx.names.intern(address));
    cx.names.merge(member, address);
}

/// The target of a failed RPC: an address or `{Voter n1 127.0.0.1:26801}`.
fn unreachable_peer<'a>(text: &str, fields: &'a str) -> Option<Cow<'a, str>> {
    let failures = ["failed to heartbeat to", "failed to appendentries to", "failed to make requestvote rpc"];
    failures.iter().find(|failure| text.starts_with(**failure))?;
    field_value("peer", fields).or_else(|| field_value("target", fields))
}

/// Records a peer of the writer, given as an address or as `{Voter n1 127.0.0.1:26801}`.
fn record_peer(cx: &mut ParseContext, peer: &str) -> MemberId {
    let peer = cx.names.intern(peer.trim_matches(['{', '}']).split(' ').nth(1).unwrap_or(peer));
    cx.add_peer(peer);
    peer
}

/// Records that a server id and an address belong to the same member, for each peer that `text` lists as
/// `{Suffrage:Voter ID:n1 Address:127.0.0.1:26801}` or `{Voter n1 127.0.0.1:26801}`.
fn parse_peers(cx: &mut ParseContext, text: &str) {
    for part in text.split('{').skip(1) {
        let found = match_pattern("Suffrage:{} ID:{} Address:{}", part)
            .or_else(|| match_pattern("{} {} {}", part).filter(|[kind, _, _]| kind.ends_with("oter")));
        if let Some([_, id, address]) = found {
            let is_readable = id.len() < 36 && !id.contains(':');
            let (member, address) = (cx.names.intern(id), cx.names.intern(address));
            cx.names.merge(member, address);
            if is_readable {
                cx.names.set_name(member, NameOrigin::Stated, id);
            }
        }
    }
}
