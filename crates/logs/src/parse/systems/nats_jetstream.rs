//! Parser for the meta group leader of NATS JetStream (nats-server, server/jetstream_cluster.go and server/raft.go).

use crate::SystemId;
use crate::parse::context::ParseContext;
use crate::parse::patterns::{Pattern, dispatch, ignore, match_pattern, on, parse_number, pattern_score};
use crate::parse::template::Captures;
use crate::parse::{
    LogEventKind as Kind, MemberId, NameOrigin, Quirk, RefusalReason, SimulationProfile, StepDownReason, Symptom,
    SymptomKind, System, checks, examples, symptoms,
};
use crate::split::{Level, LogLine};
use crate::time::{LogTime, SECOND};
use std::ops::Range;

pub const SYSTEM: System = System {
    version_prefixes: &["Version:  "],
    uses_quorum: true,
    uses_terms: true,
    simulation: Some(SimulationProfile::NATS),
    default_timeout: Some(4 * SECOND),
    max_join_gap: 60 * SECOND,
    symptoms: symptoms::nats::PATTERNS,
    checks: checks::NATS,
    examples: examples::RAFT,
    quirks: &[Quirk::LogsIdAndNameApart, Quirk::WarnsWithoutLeader],
    ..System::new(SystemId::NatsJetStream, score, parse)
};

/// The typical time until the first follower starts an election. Each waits 4 to 9 s (nats-server, server/raft.go,
/// `minElectionTimeoutDefault`).
const DEFAULT_TIMEOUT: LogTime = 11 * SECOND / 2;

/// How long a server waits before it reconnects a route that was closed (server/route.go, `reConnectToRoute`).
const RECONNECT_DELAY: Range<LogTime> = SECOND / 2..3 * SECOND;

const LEVELS: &[&str] = &["[INF] ", "[DBG] ", "[WRN] ", "[ERR] ", "[TRC] ", "[FTL] "];

pub const PATTERNS: &[Pattern] = &[
    on("Starting nats-server", "Starting nats-server", |cx, _| started(cx)),
    on("Version: {}$", "Version:  2.9.10", |cx, _| cx.emit(Kind::Started)).generic(),
    on("Name: {}$", "Name:     n1", |cx, [name, ..]| {
        let id = intern_server_name(cx, name);
        // A second name belongs to another server's log.
        if !cx.names.has_other_name(cx.source.owner, name) {
            cx.names.merge(id, cx.source.owner);
        }
    })
    .generic(),
    on("Node: {}$", "Node:     fjFyEjc1", |cx, [id, ..]| _ = cx.set_writer(id)).generic(),
    on("ID: {}$", "ID:       NCXKQ4", |cx, [id, ..]| cx.add_alias(cx.source.owner, id)).generic(),
    on(
        "Listening for route connections on {}",
        "Listening for route connections on 10.0.0.1:6222",
        |cx, [address, ..]| {
            // Every server may listen on the same wildcard address.
            if !address.starts_with("0.0.0.0") && !address.starts_with("[::") {
                cx.add_alias(cx.source.owner, address);
            }
        },
    ),
    // These follow the start closely, so they show that the server is about to learn of an existing leader.
    on("Starting JetStream", "Starting JetStream cluster", starting),
    on("Creating JetStream metadata controller", "Creating JetStream metadata controller", starting),
    on("JetStream cluster recovering state", "JetStream cluster recovering state", starting),
    on("JetStream cluster bootstrapping", "JetStream cluster bootstrapping", starting),
    on("Server is ready", "Server is ready", starting).generic(),
    on("Self is new JetStream cluster metadata leader", "Self is new JetStream cluster metadata leader", elected),
    on("JetStream cluster no metadata leader", "JetStream cluster no metadata leader", no_leader),
    on(
        "JetStream cluster new metadata leader: {}",
        "JetStream cluster new metadata leader: n2/main",
        |cx, [leader, ..]| saw_leader(cx, leader.split('/').next().unwrap_or_default()),
    ),
    // In older versions, only the winner logs the election.
    on("JetStream cluster new metadata leader$", "JetStream cluster new metadata leader", elected),
    on("JetStream out of ..will be DISABLED", "JetStream out of resources, will be DISABLED", |cx, _| {
        if cx.source.is_leader {
            cx.emit(Kind::SteppedDown(StepDownReason::Unknown));
        }
    }),
    // The meta leader logs this when it turns off JetStream.
    on("JetStream initiating meta leader transfer", "JetStream initiating meta leader transfer", |cx, _| {
        if cx.source.is_leader || !cx.source.has_role {
            cx.emit(Kind::SteppedDown(StepDownReason::Unknown));
        }
    }),
    on("JetStream cluster ", "JetStream cluster new stream leader for '$G > orders'", ignore),
    on("Trapped {} signal", "Trapped \"terminated\" signal", shutting_down).generic(),
    on("Initiating Shutdown", "Initiating Shutdown...", shutting_down).generic(),
    // Untested: nats-server 2.10, server/server.go, `lameDuckMode`.
    on("Entering lame duck", "Entering lame duck mode, stop accepting new clients", shutting_down),
    on(
        "..rid:{} - Registering remote route \"{}\"",
        "10.0.0.2:6222 - rid:17 - Registering remote route \"NDZ7HB\"",
        |cx, [route, id, ..]| {
            let peer = cx.names.intern(id);
            cx.names.hide(peer);
            cx.source.connections.insert(route.into(), peer);
            cx.emit(Kind::FoundPeer { peer });
        },
    ),
    on(
        "..Router connection closed: Client Closed - Remote: {}",
        "10.0.0.2:6222 - rid:17 - Router connection closed: Client Closed - Remote: n2",
        |cx, [name, ..]| {
            let peer = intern_server_name(cx, name);
            cx.source.lost_peers.entry(peer).or_insert((cx.at, None));
            cx.emit(Kind::LostPeer { peer, closed: true });
        },
    ),
    on(
        "..rid:{} - Router connection closed: Client Closed",
        "10.0.0.3:6222 - rid:18 - Router connection closed: Client Closed",
        |cx, [route, ..]| match cx.source.connections.remove(route) {
            Some(peer) => cx.emit(Kind::LostPeer { peer, closed: true }),
            // A peer closes a duplicate route as soon as it is created.
            None if cx.source.connected_at.is_some_and(|at| cx.at - at < SECOND) => {}
            None => cx.source.disconnected_at = Some(cx.at),
        },
    ),
    on(
        "Error trying to connect to route (attempt {}): dial tcp {}: ",
        "Error trying to connect to route (attempt 1): dial tcp 10.0.0.3:6222: connect: connection refused",
        |cx, [attempt, address, ..]| {
            let is_reconnect = |at: &LogTime| attempt == "1" && RECONNECT_DELAY.contains(&(cx.at - at));
            if let Some(at) = cx.source.disconnected_at.take().filter(is_reconnect) {
                let peer = cx.names.intern(address);
                cx.names.hide(peer);
                cx.source.lost_peers.entry(peer).or_insert((at, None));
                cx.emit_earlier(cx.at - at, Kind::LostPeer { peer, closed: true });
            }
            if let Some((_, last_attempt)) = cx.names.find(address).and_then(|peer| cx.source.lost_peers.get_mut(&peer))
            {
                *last_attempt = Some(cx.at);
            }
        },
    ),
];

/// The meta group's Raft messages, most of which appear only at debug level. Each follows a prefix such as
/// `RAFT [fjFyEjc1 - _meta_] `.
pub const RAFT_PATTERNS: &[Pattern] = &[
    on(
        "Sending out voteRequest {term:{} ..candidate:{} ",
        "Sending out voteRequest {term:3 lastTerm:2 lastIndex:6 candidate:fjFyEjc1 reply:}",
        |cx, [term, candidate, ..]| {
            cx.source.term = parse_number(term);
            cx.emit_sent(&["asks", candidate, term]);
            cx.emit(Kind::BecameCandidate { term: parse_number(term), pre_vote: false });
        },
    ),
    on(
        "Received a voteRequest &{term:{} ..candidate:{} ",
        "Received a voteRequest &{term:3 lastTerm:2 lastIndex:6 candidate:44jzkV9D reply:$NRG.R.mpV3tdeh}",
        |cx, [term, candidate, ..]| {
            cx.source.term = parse_number(term);
            cx.emit_received(candidate, &["asks", candidate, term]);
            let candidate = cx.names.intern(candidate);
            cx.source.pending_peer = Some(candidate);
            cx.emit_peer_id(candidate);
        },
    ),
    on(
        "Received a voteResponse &{term:{} peer:{} ",
        "Received a voteResponse &{term:3 peer:44jzkV9D granted:true}",
        |cx, [term, peer, ..]| cx.emit_received(peer, &["answers", peer, term]),
    ),
    on(
        "Sending a voteResponse &{term:{} peer:{} granted:{}",
        "Sending a voteResponse &{term:3 peer:fjFyEjc1 granted:true}",
        |cx, [term, peer, granted, ..]| {
            cx.emit_sent(&["answers", peer, term]);
            if let Some(candidate) = cx.source.pending_peer {
                cx.emit(match granted {
                    "true" => Kind::Voted { candidate, term: cx.source.term, pre_vote: false },
                    _ => Kind::RefusedVote { candidate, term: cx.source.term, reason: RefusalReason::Unknown },
                });
            }
        },
    ),
    on("AppendEntry updating leader to \"{}\"", "AppendEntry updating leader to \"44jzkV9D\"", |cx, [leader, ..]| {
        let leader = cx.names.intern(leader);
        cx.source.leader = Some(leader);
        cx.source.leader_id = Some((cx.at, leader));
    }),
    on("Switching to candidate", "Switching to candidate state", candidate),
    on("Switching to follower", "Switching to follower", |cx, _| {
        if cx.source.has_role {
            cx.emit(Kind::BecameFollower { leader: None, term: None });
        }
    }),
    on("Starting transfer campaign", "Starting transfer campaign", |cx, _| {
        // The leader asked for this election, so it was not lost.
        (cx.source.leader, cx.source.has_role) = (None, true);
        cx.emit(Kind::Handover { to: Some(cx.source.writer) });
    }),
    on("Stepping down", "Stepping down", |cx, _| {
        // A candidate logs this too, so it shows nothing about a server whose role is unknown.
        let reason = if cx.source.has_role { StepDownReason::Unknown } else { StepDownReason::NoLeader };
        cx.emit(Kind::SteppedDown(reason));
    }),
    on(
        "Detected another leader with higher term",
        "Detected another leader with higher term, will stepdown",
        |cx, _| {
            if cx.source.is_leader || !cx.source.has_role {
                cx.emit(Kind::SteppedDown(StepDownReason::HigherTerm));
            }
        },
    ),
    // The server stops its member of the group.
    on("Critical write error: ", "Critical write error: input/output error", |cx, _| cx.emit_fatal_error(false)),
    on("Being asked to stepdown", "Being asked to stepdown", |cx, _| cx.emit(Kind::Handover { to: None })),
    on(
        "..leadership transfer",
        "Selected \"44jzkV9D\" for new leader, stepping down due to leadership transfer",
        |cx, _| {
            cx.emit(Kind::Handover { to: None });
        },
    ),
];

/// The value of `LogSource::state` from the server's startup until it learns of a leader.
const STARTING: &str = "starting";

fn score(line: &LogLine) -> u32 {
    // Older versions of Consul, Nomad and Vault write `[ERR]` too, but with a logger and without a PID.
    let is_hashicorp = line.text.starts_with("[ERR] ") && line.tag.is_empty() && !line.logger.is_empty();
    if !is_hashicorp && LEVELS.iter().any(|level| line.text.starts_with(level)) {
        return 2;
    }
    let message = line.message();
    if split_raft_prefix(&message).is_some() { 2 } else { pattern_score(PATTERNS, &message) }
}

/// Splits `RAFT [fjFyEjc1 - _meta_] text` into the writer's ID and the text.
fn split_raft_prefix(message: &str) -> Option<(&str, &str)> {
    let (prefix, text) = message.strip_prefix("RAFT [")?.split_once("] ")?;
    match_pattern("{} - _meta_", prefix).map(|[id]| (id, text))
}

fn parse(cx: &mut ParseContext) {
    if cx.line.level == Some(Level::Fatal) {
        cx.emit_fatal_error(false);
    }
    let message = cx.line.message();
    if let Some((id, text)) = split_raft_prefix(&message) {
        cx.set_writer(id);
        dispatch(RAFT_PATTERNS, cx, text);
    } else {
        if message.ends_with("Route connection created") {
            cx.source.connected_at = Some(cx.at);
            // The lost peer may be back, so a later election need not be about it.
            cx.source.lost_peers.retain(|_, (at, _)| cx.at - *at < RECONNECT_DELAY.start);
        }
        // If the log opens with this warning, the server may have just started.
        if cx.source.lines.len() <= 1 && message.contains("has not established contact with a meta leader") {
            cx.source.state = STARTING;
        }
        dispatch(PATTERNS, cx, &message);
    }
}

/// Whether the server may have started a moment ago, too recently for any election to have failed.
pub fn has_just_started(cx: &ParseContext) -> bool {
    let start = cx
        .source
        .process_starts
        .last()
        .filter(|_| cx.source.state == STARTING)
        .map(|&(at, _)| at)
        .or(cx.source.first_time());
    !cx.source.is_leader && start.is_some_and(|start| cx.at - start < SECOND / 2)
}

fn started(cx: &mut ParseContext) {
    cx.emit(Kind::Started);
    cx.source.connections.clear();
    cx.source.leader = None;
}

fn starting(cx: &mut ParseContext, _: Captures) {
    // An excerpt may lack the first lines of a restart.
    let was_running = cx.source.has_role && cx.source.state != STARTING && cx.follows_pause(SECOND / 10);
    if was_running && !cx.emitted_within(30 * SECOND, |kind| kind == Kind::Started) {
        started(cx);
    }
    cx.source.state = STARTING;
}

fn shutting_down(cx: &mut ParseContext, _: Captures) {
    cx.emit(Kind::ShutdownRequested);
}

fn elected(cx: &mut ParseContext, _: Captures) {
    infer_previous_leader(cx, cx.source.writer);
    cx.source.state = "";
    cx.emit_elected(cx.winning_term(DEFAULT_TIMEOUT / 2));
    cx.source.leader = Some(cx.source.writer);
}

fn saw_leader(cx: &mut ParseContext, name: &str) {
    let leader = intern_server_name(cx, name);
    // The previous line names the same leader by its node id. An older line may be about another leader.
    if let Some((_, node)) = cx.source.leader_id.take().filter(|(at, _)| (0..SECOND).contains(&(cx.at - at))) {
        cx.names.merge(node, leader);
    }
    infer_previous_leader(cx, leader);
    cx.source.leader = Some(leader);
    // A server that has just started logs this for a leader of any age.
    if std::mem::take(&mut cx.source.state) != STARTING {
        cx.emit(Kind::LeaderChanged { previous: None });
    }
    cx.emit(Kind::SawLeader { leader, term: None });
}

/// A former leader logs this, and so does a candidate that keeps losing (server/raft.go, `switchToCandidate`).
fn no_leader(cx: &mut ParseContext, _: Captures) {
    if is_still_leaderless(cx) {
        cx.emit(Kind::Symptom(Symptom { kind: SymptomKind::ElectionFailed, peer: None, duration: None }));
    }
    if cx.source.is_leader || !cx.source.has_role {
        // A leader that shuts down transfers leadership (server/server.go, `Shutdown`).
        if cx.emitted_within(SECOND, |kind| kind == Kind::ShutdownRequested) {
            cx.emit(Kind::Handover { to: None });
        }
        let reason = if cx.source.is_leader { StepDownReason::Unknown } else { StepDownReason::NoLeader };
        cx.emit(Kind::SteppedDown(reason));
    } else if cx.source.leader.is_some() {
        cx.emit(Kind::LostLeader { leader: cx.source.leader, term: None });
    }
}

/// Whether the server also had no leader between a second and a minute ago, and has not found one since.
fn is_still_leaderless(cx: &ParseContext) -> bool {
    let recent = cx.events.iter().rev().take_while(|event| cx.at - event.at < 60 * SECOND);
    let latest = recent.filter(|event| event.source == cx.source_index).find_map(|event| match event.kind {
        Kind::SawLeader { .. } | Kind::BecameLeader { .. } => Some(false),
        _ if cx.at - event.at < SECOND => None,
        Kind::SteppedDown(_) | Kind::Symptom(Symptom { kind: SymptomKind::ElectionFailed, .. }) => Some(true),
        _ => None,
    });
    latest == Some(true)
}

fn candidate(cx: &mut ParseContext, _: Captures) {
    // In a log that starts mid-run, the previous leader is not known yet.
    if cx.source.leader.is_some_and(|leader| leader != cx.source.writer) || !cx.source.has_role {
        let was_disconnected = cx.source.lost_peers.values().any(|(at, _)| cx.at - at < 2 * DEFAULT_TIMEOUT);
        match cx.source.leader {
            _ if was_disconnected => {}
            Some(peer) => cx.emit_earlier(DEFAULT_TIMEOUT, Kind::LostPeer { peer, closed: false }),
            None => cx.emit_earlier(DEFAULT_TIMEOUT, Kind::LostLeader { leader: None, term: None }),
        }
        cx.emit(Kind::LostLeader { leader: cx.source.leader, term: None });
    }
}

/// In a log that starts mid-run, treats the only peer lost just before a new leader appears as the previous leader.
fn infer_previous_leader(cx: &mut ParseContext, next: MemberId) {
    let mut lost = std::mem::take(&mut cx.source.lost_peers);
    // The server keeps trying to reconnect to a peer that stays down.
    lost.retain(|_, (_, last_attempt)| last_attempt.is_none_or(|at| cx.at - at < RECONNECT_DELAY.end));
    let mut recent = lost.iter().filter(|&(&peer, &(at, _))| peer != next && cx.at - at < 2 * DEFAULT_TIMEOUT);
    if let (Some((&leader, &(at, _))), None) = (recent.next(), recent.next())
        && !cx.source.has_start
        && cx.source.leader.is_none()
    {
        cx.names.show(leader);
        cx.emit_earlier(cx.at - at, Kind::LostLeader { leader: Some(leader), term: None });
    }
}

fn intern_server_name(cx: &mut ParseContext, name: &str) -> MemberId {
    let id = cx.names.intern(&format!("name {name}"));
    cx.names.set_name(id, NameOrigin::Stated, name);
    id
}
