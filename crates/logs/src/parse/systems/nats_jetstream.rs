//! Parser for the meta group leader of NATS JetStream: `[30972] 2026/12/18 23:47:54.924031 [INF] Self is new ..`.

use crate::parse::context::ParseContext;
use crate::parse::patterns::{match_pattern, parse_number};
use crate::parse::{LogEventKind, MemberId, NameOrigin, RefusalReason, SimulationProfile, StepDownReason, System};
use crate::split::LogLine;
use crate::time::{LogTime, SECOND};

pub const SYSTEM: System = System {
    version_prefixes: &["Version:  "],
    uses_quorum: true,
    uses_terms: true,
    simulation: Some(SimulationProfile::NATS),
    ..System::new("nats-jetstream", score, parse)
};

/// The typical time until the first follower starts an election. Each waits 4 to 9 s (nats-server, server/raft.go,
/// `minElectionTimeoutDefault`).
const DEFAULT_TIMEOUT: LogTime = 11 * SECOND / 2;

const LEVELS: &[&str] = &["[INF] ", "[DBG] ", "[WRN] ", "[ERR] ", "[TRC] ", "[FTL] "];

fn strip_level<'a>(line: &LogLine<'a>) -> Option<&'a str> {
    LEVELS.iter().find_map(|level| line.text.strip_prefix(level))
}

fn score(line: &LogLine) -> u32 {
    2 * u32::from(strip_level(line).is_some())
}

fn parse(cx: &mut ParseContext) {
    let Some(text) = strip_level(&cx.line) else { return };
    if cx.line.text.starts_with("[FTL]") {
        cx.emit_fatal_error(false);
    }
    if let Some((id, text)) = text.strip_prefix("RAFT [").and_then(|text| text.split_once(" - _meta_] ")) {
        cx.set_writer(id);
        return parse_raft(cx, text);
    }
    if text.starts_with("Starting nats-server") {
        cx.emit(LogEventKind::Started);
        cx.source.connections.clear();
    } else if let Some(id) = text.strip_prefix("  Node: ") {
        cx.set_writer(id.trim());
    } else if let Some(name) = text.strip_prefix("  Name: ") {
        let id = intern_server_name(cx, name.trim());
        cx.names.merge(id, cx.source.owner);
    } else if let Some(id) = text.strip_prefix("  ID: ") {
        cx.add_alias(cx.source.owner, id.trim());
    } else if text.starts_with("Self is new JetStream cluster metadata leader") {
        infer_previous_leader(cx, cx.source.writer);
        cx.emit_elected(cx.source.term);
        cx.source.leader = Some(cx.source.writer);
    } else if let Some([leader]) = match_pattern("JetStream cluster new metadata leader: {}", text) {
        let leader = intern_server_name(cx, leader.split('/').next().unwrap_or_default());
        // The previous line names the same leader by its node id.
        if let Some(node) = cx.source.connections.remove("leader") {
            cx.names.merge(node, leader);
        }
        infer_previous_leader(cx, leader);
        cx.source.leader = Some(leader);
        cx.emit(LogEventKind::SawLeader { leader, term: None });
    } else if text.starts_with("JetStream cluster no metadata leader") {
        // Logged by a former leader, and by a candidate that keeps losing (server/raft.go, `switchToCandidate`).
        if cx.source.is_leader || !cx.source.has_role {
            // A leader that shuts down transfers leadership (server/server.go, `Shutdown`).
            if cx.emitted_within(SECOND, |kind| kind == LogEventKind::ShutdownRequested) {
                cx.emit(LogEventKind::Handover { to: None });
            }
            let reason = if cx.source.is_leader { StepDownReason::Unknown } else { StepDownReason::NoLeader };
            cx.emit(LogEventKind::SteppedDown(reason));
        } else if cx.source.leader.is_some() {
            cx.emit(LogEventKind::LostLeader { leader: cx.source.leader, term: None });
        }
    } else if text.starts_with("JetStream out of resources, will be DISABLED") {
        if cx.source.is_leader {
            cx.emit(LogEventKind::SteppedDown(StepDownReason::Unknown));
        }
    } else if ["Trapped ", "Initiating Shutdown", "Entering lame duck"].iter().any(|start| text.starts_with(start)) {
        // Untested: the lame duck message, nats-server 2.10, server/server.go, `lameDuckMode`.
        cx.emit(LogEventKind::ShutdownRequested);
    } else if let Some([peer]) = match_pattern("..Router connection closed: Client Closed - Remote: {}", text) {
        let peer = intern_server_name(cx, peer);
        cx.source.lost_peers.entry(peer).or_insert((cx.at, None));
        cx.emit(LogEventKind::LostPeer { peer, closed: true });
    } else if let Some([route_id, id]) = match_pattern("..rid:{} - Registering remote route \"{}\"", text) {
        let peer = cx.names.intern(id);
        cx.names.hide(peer);
        cx.source.connections.insert(route_id.into(), peer);
        cx.emit(LogEventKind::FoundPeer { peer });
    } else if let Some([route_id]) = match_pattern("..rid:{} - Router connection closed: Client Closed", text) {
        match cx.source.connections.remove(route_id) {
            Some(peer) => cx.emit(LogEventKind::LostPeer { peer, closed: true }),
            None => cx.source.disconnected_at = Some(cx.at),
        }
    } else if let Some([_, address]) =
        match_pattern("Error trying to connect to route (attempt {}): dial tcp {}: ", text)
    {
        if let Some(at) = cx.source.disconnected_at.take().filter(|at| cx.at - at < 3 * SECOND) {
            let peer = cx.names.intern(address);
            cx.names.hide(peer);
            cx.source.lost_peers.entry(peer).or_insert((at, None));
            cx.emit_earlier(cx.at - at, LogEventKind::LostPeer { peer, closed: true });
        }
    } else if let Some([address]) = match_pattern("Listening for route connections on {}", text) {
        cx.add_alias(cx.source.owner, address);
    }
}

/// In a log that starts mid-run, treats the only peer lost just before a new leader appears as the previous leader.
fn infer_previous_leader(cx: &mut ParseContext, next: MemberId) {
    let lost = std::mem::take(&mut cx.source.lost_peers);
    let mut recent = lost.iter().filter(|&(&peer, &(at, _))| peer != next && cx.at - at < 2 * DEFAULT_TIMEOUT);
    if let (Some((&leader, &(at, _))), None) = (recent.next(), recent.next())
        && !cx.source.has_start
        && cx.source.leader.is_none()
    {
        cx.names.show(leader);
        cx.emit_earlier(cx.at - at, LogEventKind::LostLeader { leader: Some(leader), term: None });
    }
}

fn intern_server_name(cx: &mut ParseContext, name: &str) -> MemberId {
    let id = cx.names.intern(&format!("name {name}"));
    cx.names.set_name(id, NameOrigin::Stated, name);
    id
}

/// Parses the Raft lines in a NATS JetStream log, which appear only at debug level, and emits their events.
fn parse_raft(cx: &mut ParseContext, text: &str) {
    if let Some([term]) = match_pattern("Sending out voteRequest {term:{} ", text) {
        cx.source.term = parse_number(term);
        if let Some([candidate]) = match_pattern("..candidate:{} ", text) {
            cx.emit_sent(&["asks", candidate, term]);
        }
        cx.emit(LogEventKind::BecameCandidate { term: parse_number(term), pre_vote: false });
    } else if let Some([term]) = match_pattern("Received a voteRequest &{term:{} ", text) {
        cx.source.term = parse_number(term);
        if let Some([candidate]) = match_pattern("..candidate:{} ", text) {
            cx.emit_received(candidate, &["asks", candidate, term]);
            cx.source.pending_peer = Some(cx.names.intern(candidate));
        }
    } else if let Some([term, peer]) = match_pattern("Received a voteResponse &{term:{} peer:{} ", text) {
        cx.emit_received(peer, &["answers", peer, term]);
    } else if let Some([term, peer]) = match_pattern("Sending a voteResponse &{term:{} peer:{} ", text) {
        cx.emit_sent(&["answers", peer, term]);
        if let Some(candidate) = cx.source.pending_peer {
            cx.emit(match text.contains("granted:true") {
                true => LogEventKind::Voted { candidate, term: cx.source.term, pre_vote: false },
                false => LogEventKind::RefusedVote { candidate, term: cx.source.term, reason: RefusalReason::Unknown },
            });
        }
    } else if let Some([leader]) = match_pattern("AppendEntry updating leader to \"{}\"", text) {
        let leader = cx.names.intern(leader);
        cx.source.leader = Some(leader);
        cx.source.connections.insert("leader".into(), leader);
    } else if text.starts_with("Switching to candidate") {
        // In a log that starts mid-run, the previous leader is not known yet.
        if cx.source.leader.is_some_and(|leader| leader != cx.source.writer) || !cx.source.has_role {
            let was_disconnected = cx.source.lost_peers.values().any(|(at, _)| cx.at - at < 2 * DEFAULT_TIMEOUT);
            match cx.source.leader {
                _ if was_disconnected => {}
                Some(peer) => cx.emit_earlier(DEFAULT_TIMEOUT, LogEventKind::LostPeer { peer, closed: false }),
                None => cx.emit_earlier(DEFAULT_TIMEOUT, LogEventKind::LostLeader { leader: None, term: None }),
            }
            cx.emit(LogEventKind::LostLeader { leader: cx.source.leader, term: None });
        }
    } else if text.starts_with("Starting transfer campaign") {
        // The leader asked for this election, so it was not lost.
        (cx.source.leader, cx.source.has_role) = (None, true);
        cx.emit(LogEventKind::Handover { to: Some(cx.source.writer) });
    } else if text.starts_with("Stepping down") {
        cx.emit(LogEventKind::SteppedDown(StepDownReason::Unknown));
    } else if text.starts_with("Switching to follower") && cx.source.has_role {
        cx.emit(LogEventKind::BecameFollower { leader: None, term: None });
    } else if text.contains("leadership transfer") || text.starts_with("Being asked to stepdown") {
        cx.emit(LogEventKind::Handover { to: None });
    }
}
