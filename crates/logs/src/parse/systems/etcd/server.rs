//! The messages of the etcd server around the Raft library. Most have a structured form with fields (since etcd 3.4)
//! and an older form that is one sentence.

use crate::parse::context::ParseContext;
use crate::parse::patterns::{Pattern, match_pattern, on, parse_duration};
use crate::parse::template::Captures;
use crate::parse::{LogEventKind as Kind, MemberId, NameOrigin, SymptomKind};
use crate::strings::contains;
use crate::time::{LogTime, SECOND};

/// How long a starting member is assumed to replay past membership changes.
const REPLAY_TIME: LogTime = 30 * SECOND;
/// Membership changes that follow each other within this time are being replayed.
pub(super) const REPLAY_INTERVAL: LogTime = SECOND / 10;

pub const PATTERNS: &[Pattern] = &[
    on("starting an etcd server", "starting an etcd server", started).with_fields(&[
        ("name", "n1"),
        ("election-timeout", "1s"),
        ("initial-cluster", "n1=http://10.0.0.1:2380,n2=http://10.0.0.2:2380"),
    ]),
    on("Running:", "Running: ", started).generic(),
    on("etcd Version: ", "etcd Version: 3.3.25", started),
    on("newRaft {} [", "newRaft a1a1a1a1 [peers: [], term: 0, commit: 0, applied: 0]", |cx, [id, ..]| {
        cx.set_writer(id);
        cx.emit(Kind::Started);
    }),
    on("name = {}", "name = n1", |cx, [name, ..]| cx.set_writer_name(name)).generic(),
    on("election = {}", "election = 1000ms", |cx, [timeout, ..]| cx.source.timeout = parse_duration(timeout)).generic(),
    on("initial cluster = ", "initial cluster = n1=http://10.0.0.1:2380,n2=http://10.0.0.2:2380", |cx, _| {
        name_members(cx, cx.line.message().rsplit(' ').next().unwrap_or_default());
    }),
    on("published local member", "published local member to cluster through raft", |cx, _| {
        finish_startup(cx);
        let attributes = cx.line.field("local-member-attributes");
        if let Some([name]) = attributes.as_deref().and_then(|text| match_pattern("{Name:{} ", text)) {
            cx.set_writer_name(name);
        }
    })
    .with_fields(&[("local-member-attributes", "{Name:n1 ClientURLs:[http://10.0.0.1:2379]}")]),
    on(
        "published {Name:{} ",
        "published {Name:n1 ClientURLs:[http://10.0.0.1:2379]} to cluster cdf818194e3a8c32",
        |cx, [name, ..]| {
            finish_startup(cx);
            cx.set_writer_name(name);
        },
    ),
    // A starting member logs these before it replays past membership changes.
    on("restarting local member", "restarting local member", |cx, _| reveal_startup(cx)),
    on(
        "restarting member {} in cluster",
        "restarting member a1a1a1a1 in cluster cdf818194e3a8c32 at commit index 900",
        |cx, _| reveal_startup(cx),
    ),
    on("recovered/added member from store", "recovered/added member from store", |cx, _| reveal_startup(cx)),
    on(
        "added member {} [{}] to cluster {} from store",
        "added member b2b2b2b2 [http://10.0.0.2:2380] to cluster cdf818194e3a8c32 from store",
        |cx, [id, url, ..]| {
            reveal_startup(cx);
            add_member(cx, id, url);
        },
    ),
    on(
        "added member {} [{}] to cluster",
        "added member b2b2b2b2 [http://10.0.0.2:2380] to cluster cdf818194e3a8c32",
        |cx, [id, url, ..]| add_member(cx, id, url),
    ),
    on("added member$", "added member", |cx, _| {
        if let (Some(id), Some(urls)) = (cx.line.field("added-peer-id"), cx.line.field("added-peer-peer-urls")) {
            add_member(cx, &id, urls.trim_start_matches(['[', '"']).split(['"', ']']).next().unwrap_or_default());
        }
    })
    .with_fields(&[("added-peer-id", "c3c3c3c3"), ("added-peer-peer-urls", "[\"http://10.0.0.3:2380\"]")])
    .generic(),
    // Untested: etcd 3.4, etcdserver/api/membership/cluster.go, `RemoveMember`.
    on("removed member {} from cluster", "removed member c3c3c3c3 from cluster cdf818194e3a8c32", |cx, [id, ..]| {
        change_membership(cx, id, false);
    }),
    on("removed member$", "removed member", |cx, _| {
        if let Some(id) = cx.line.field("removed-remote-peer-id") {
            change_membership(cx, &id, false);
        }
    })
    .with_fields(&[("removed-remote-peer-id", "c3c3c3c3")])
    .generic(),
    on("peer became active", "peer became active", found_peer).with_fields(&[("peer-id", "b2b2b2b2")]),
    on("peer {} became active", "peer b2b2b2b2 became active", found_peer),
    on("the connection with {} became active", "the connection with b2b2b2b2 became active", found_peer),
    on("peer became inactive", "peer became inactive (message send to peer failed)", lost_peer)
        .with_fields(&[("peer-id", "b2b2b2b2")]),
    on("peer {} became inactive", "peer b2b2b2b2 became inactive (message send to peer failed)", lost_peer),
    on("the connection with {} became inactive", "the connection with b2b2b2b2 became inactive", lost_peer),
    on("lost TCP streaming connection", "lost TCP streaming connection with remote peer", lost_peer)
        .with_fields(&[("remote-peer-id", "b2b2b2b2")]),
    on(
        "lost the TCP streaming connection with peer {} ",
        "lost the TCP streaming connection with peer b2b2b2b2 (stream Message reader)",
        lost_peer,
    ),
    on("prober detected unhealthy status", "prober detected unhealthy status", knows_peer)
        .with_fields(&[("remote-peer-id", "c3c3c3c3")]),
    on(
        "health check for peer {} could not connect",
        "health check for peer c3c3c3c3 could not connect: dial tcp 10.0.0.3:2380: i/o timeout",
        knows_peer,
    ),
    on(
        "leader failed to send out heartbeat on time",
        "leader failed to send out heartbeat on time; took too long, leader is overloaded likely from slow disk",
        sent_heartbeat,
    )
    .with_fields(&[("to", "b2b2b2b2")]),
    on(
        "failed to send out heartbeat on time (..to {})",
        "failed to send out heartbeat on time (exceeded the 100ms timeout for 930.5ms, to b2b2b2b2)",
        sent_heartbeat,
    ),
    on(
        "failed to send out heartbeat on time",
        "failed to send out heartbeat on time (deadline exceeded for 93.5ms)",
        sent_heartbeat,
    ),
    on(
        "dropped {} to {} since ..sending buffer is full",
        "dropped MsgHeartbeatResp to b2b2b2b2 since pipeline's sending buffer is full",
        |cx, [kind, peer, ..]| dropped_message(cx, kind, peer),
    ),
    on(
        "dropped internal Raft message since sending",
        "dropped internal Raft message since sending buffer is full (overloaded network)",
        |cx, _| {
            if let Some((kind, peer)) = cx.line.field("message-type").zip(cx.line.field("remote-peer-id")) {
                dropped_message(cx, &kind, &peer);
            }
        },
    )
    .with_fields(&[("message-type", "MsgHeartbeat"), ("remote-peer-id", "b2b2b2b2")]),
    // Untested: etcd 3.4, etcdserver/api/rafthttp/probing_status.go, `monitorProbingStatus`.
    on("prober found high clock drift", "prober found high clock drift", |cx, captures| {
        // Some versions swap the two fields. The round-trip time is the smaller one.
        let durations = ["clock-drift", "rtt"].iter().filter_map(|name| parse_duration(&cx.line.field(name)?));
        let offset = durations.max();
        clock_ahead(cx, captures, offset);
    })
    .with_fields(&[("remote-peer-id", "b2b2b2b2"), ("clock-drift", "1.5s"), ("rtt", "2ms")]),
    on(
        "the clock difference against peer {} is too high [{} ",
        "the clock difference against peer b2b2b2b2 is too high [1.5s > 1s]",
        |cx, captures| clock_ahead(cx, captures, parse_duration(captures[1])),
    ),
    on("leadership transfer starting", "leadership transfer starting", |cx, _| {
        // The Raft library's own line about the transfer follows, unless the excerpt leaves it out.
        if !cx.source.has_role {
            let to = cx.line.field("transferee-member-id").map(|to| cx.names.intern(&to));
            cx.emit_leader_activity();
            cx.emit(Kind::Handover { to });
        }
    })
    .with_fields(&[("transferee-member-id", "b2b2b2b2")]),
    // In some prereleases of etcd 2.0, this message of the Raft library doesn't name its writer (etcd-io/etcd#1864).
    on("lost leader {} at term {}$", "lost leader b2b2b2b2 at term 9", |cx, [leader, ..]| {
        let leader = cx.names.intern(leader);
        cx.emit(Kind::LostLeader { leader: Some(leader), term: None });
    }),
    on("received signal", "received signal; shutting down", |cx, _| cx.emit(Kind::ShutdownRequested)).generic(),
    on("received {} signal, shutting down", "received terminated signal, shutting down...", |cx, _| {
        cx.emit(Kind::ShutdownRequested);
    })
    .generic(),
];

fn started(cx: &mut ParseContext, _: Captures) {
    cx.emit(Kind::Started);
    if let Some(timeout) = cx.line.field("election-timeout") {
        cx.source.timeout = parse_duration(&timeout);
    }
    // `Running:` lists the command's arguments.
    if let Some(members) = cx.line.field("initial-cluster").or_else(|| cx.line.field("args")) {
        name_members(cx, &members);
    }
    if let Some(name) = cx.line.field("name") {
        cx.set_writer_name(&name);
    }
}

/// Records that the writer is ready to serve. That reveals a startup even if the lines about its beginning are cut off.
fn finish_startup(cx: &mut ParseContext) {
    reveal_startup(cx);
    cx.source.is_caught_up = true;
}

/// Records that the writer is starting up, and so has been replaying past membership changes.
pub(super) fn reveal_startup(cx: &mut ParseContext) {
    if std::mem::take(&mut cx.source.is_caught_up) {
        cx.source.replays.push(cx.at - REPLAY_TIME..=cx.at);
    }
}

/// Records each member's name and URL from a list such as `n1=http://10.0.0.1:2380,n2=http://10.0.0.2:2380`.
fn name_members(cx: &mut ParseContext, list: &str) {
    for item in list.split(['"', ',']) {
        let item = item.strip_prefix("--initial-cluster=").unwrap_or(item);
        if let Some((name, url)) = item.split_once('=')
            && url.starts_with("http")
            && !name.starts_with('-')
        {
            let id = cx.names.intern(url);
            cx.names.set_name(id, NameOrigin::Stated, name);
        }
    }
}

fn add_member(cx: &mut ParseContext, id: &str, url: &str) {
    let member = cx.names.intern(id);
    if !url.is_empty() {
        cx.add_alias(member, url);
    }
    change_membership(cx, id, true);
}

/// Records that the member `id` joined the cluster, or left it if `joins` is false. Does nothing during startup, when
/// etcd replays all past membership changes.
fn change_membership(cx: &mut ParseContext, id: &str, joins: bool) {
    // A running member has joined already, and members join one at a time.
    let member = cx.names.find(id);
    let recent = cx.events.iter().rev().take_while(|event| (0..REPLAY_INTERVAL).contains(&(cx.at - event.at)));
    let mut changes = recent.filter(|event| event.source == cx.source_index && event.kind.changes_membership());
    if joins && member == Some(cx.source.writer) || changes.any(|event| Some(event.member) != member) {
        reveal_startup(cx);
    }
    if cx.source.is_caught_up {
        let member = cx.names.intern(id);
        // Before etcd 3.4, there are no learners and the log doesn't list the voters.
        let is_voter = cx.source.voters.is_empty() && cx.line.field("added-peer-id").is_none()
            || u64::from_str_radix(id, 16).is_ok_and(|id| cx.source.voters.contains(&id));
        cx.emit_for(member, if joins { Kind::Joined { is_voter } } else { Kind::Left });
        if joins && is_voter && !cx.source.voters.is_empty() {
            cx.emit_peer_symptom(SymptomKind::VoterCount(cx.source.voters.len()), Some(member));
        }
    }
}

/// The peer that a line is about: the first capture, or else the value of a field.
fn peer(cx: &mut ParseContext, [id, ..]: Captures) -> Option<MemberId> {
    let field = || ["remote-peer-id", "peer-id", "to"].iter().find_map(|name| cx.line.field(name));
    let id = if id.is_empty() { field()? } else { id.into() };
    Some(cx.names.intern(&id))
}

fn found_peer(cx: &mut ParseContext, captures: Captures) {
    if let Some(peer) = peer(cx, captures) {
        cx.emit(Kind::FoundPeer { peer });
    }
}

fn lost_peer(cx: &mut ParseContext, captures: Captures) {
    // The writer cancels its connections when it shuts down, and those to a member that was removed.
    let is_shutdown =
        contains("context canceled", cx.line.text) && !cx.emitted_within(SECOND, |kind| kind == Kind::Left);
    if let Some(peer) = peer(cx, captures).filter(|_| !is_shutdown) {
        let closed = !contains("i/o timeout", cx.line.text);
        // An attempt to reconnect can time out even after the network has recovered.
        let is_retry = !closed && contains("failed to dial", cx.line.text);
        cx.emit(if is_retry { Kind::KnowsPeer { peer } } else { Kind::LostPeer { peer, closed } });
    }
}

fn knows_peer(cx: &mut ParseContext, captures: Captures) {
    if let Some(peer) = peer(cx, captures) {
        cx.emit_peer_id(peer);
    }
}

/// Only the leader sends heartbeats. These warnings come in bursts, so just the first one is recorded as activity.
fn sent_heartbeat(cx: &mut ParseContext, captures: Captures) {
    // After an election that the writer didn't win, this may be the start of the former leader's log.
    if !cx.source.has_role && !cx.source.has_seen_election {
        cx.emit_leader_activity();
    }
    knows_peer(cx, captures);
}

/// A heartbeat or the response to one shows which side leads. As with late heartbeats, only the first one is recorded.
fn dropped_message(cx: &mut ParseContext, kind: &str, peer: &str) {
    let peer = cx.names.intern(peer);
    match kind {
        _ if cx.source.has_role => {}
        "MsgHeartbeat" => cx.emit_leader_activity(),
        "MsgHeartbeatResp" => cx.emit(Kind::SawLeader { leader: peer, term: None }),
        _ => {}
    }
    cx.emit_peer_id(peer);
}

/// Records that the writer's clock is `offset` ahead of a peer's. Only the member that is ahead logs this.
fn clock_ahead(cx: &mut ParseContext, captures: Captures, offset: Option<LogTime>) {
    if let (Some(peer), Some(offset)) = (peer(cx, captures), offset) {
        cx.emit(Kind::ClockAhead { peer, offset });
    }
}
