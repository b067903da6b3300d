//! Parser for ZooKeeper 3.2 to 3.9 (`QuorumPeer`, `FastLeaderElection`, `Leader` and `QuorumCnxManager`).

mod roles;
mod votes;

use crate::SystemId;
use crate::parse::context::ParseContext;
use crate::parse::patterns::{
    Pattern, dispatch, ignore, match_pattern, on, parse_duration, parse_number, pattern_score,
};
use crate::parse::template::Captures;
use crate::parse::{
    DurableState, LogEvent, LogEventKind as Kind, Quirk, SimulationProfile, StepDownReason, SymptomKind, System,
    checks, examples, symptoms,
};
use crate::split::LogLine;
use crate::strings::{contains, split_around};
use crate::time::{LogTime, SECOND};
use roles::{REFUSED, SERVING, following, leading, refuse_leader, serving, shut_down, shutdown_reason};
use votes::received_vote;

pub const SYSTEM: System = System {
    version_prefixes: &["zookeeper.version="],
    uses_quorum: true,
    uses_terms: true,
    names_writer_at_startup: true,
    resends_messages: true,
    simulation: Some(SimulationProfile {
        algorithm_id: "zab",
        preset: "zookeeper",
        durable_state: DurableState::History("zxid"),
        overrides: &[],
        timeout: 10 * conclave_engine::sim::SECOND,
        timeout_settings: &["tick_time"],
        pre_vote_setting: None,
    }),
    default_timeout: Some(10 * SECOND),
    election_outcome: Some(SymptomKind::LeaderFound),
    symptoms: symptoms::java::ZOOKEEPER,
    checks: checks::ZOOKEEPER,
    examples: examples::ZAB,
    quirks: &[
        Quirk::OneNamePerMember,
        Quirk::NumbersFromOne,
        Quirk::FollowsUnnamedLeader,
        Quirk::VotesCarryLastEpoch,
        Quirk::VotesOnRejoin,
        Quirk::TimeoutVaries,
        Quirk::DatesFailuresByTimeout,
        Quirk::LogsLeaderLoss,
        Quirk::NoticesLossAtOnce,
        Quirk::StepsDownSlowly,
        Quirk::StartsLikeFormerLeader,
        Quirk::ServesAsStore,
        Quirk::HasDistinctiveSymptoms,
    ],
    ..System::new(SystemId::ZooKeeper, score, parse)
};

/// How long a follower waits for its leader by default: tickTime (2,000 ms) times syncLimit (5).
const DEFAULT_TIMEOUT: LogTime = 10 * SECOND;
const USUAL_SYNC_LIMIT: LogTime = 5;

/// How long a starting server may take to read its configuration and resolve its peers' names.
const MAX_CONFIGURATION_TIME: LogTime = 30 * SECOND;

/// The upper 32 bits of a zxid are the epoch.
const EPOCH_SHIFT: u32 = 32;

pub const PATTERNS: &[Pattern] = &[
    on("Reading configuration from: ", "Reading configuration from: /conf/zoo.cfg", |cx, _| cx.emit(Kind::Started))
        .generic(),
    on("Starting quorum peer", "Starting quorum peer, myid=3", |cx, _| {
        if !cx.emitted_within(MAX_CONFIGURATION_TIME, |kind| kind == Kind::Started) {
            cx.emit(Kind::Started);
        }
    }),
    on("tickTime set to {}", "tickTime set to 2000", |cx, [tick, ..]| {
        cx.source.timeout = parse_duration(&format!("{tick}ms"));
    }),
    on("syncLimit set to {}", "syncLimit set to 5", |cx, [ticks, ..]| {
        let ticks = parse_number(ticks).and_then(|ticks| LogTime::try_from(ticks).ok()).unwrap_or(1);
        cx.source.timeout = cx.source.timeout.and_then(|tick| tick.checked_mul(ticks));
    }),
    on(
        "Created server with tickTime {} ",
        "Created server with tickTime 2000 minSessionTimeout 4000",
        |cx, [tick, ..]| {
            cx.source.tick_time = parse_duration(&format!("{tick}ms"));
            date_silence(cx);
        },
    )
    .generic(),
    on("LOOKING$", "LOOKING", |cx, _| {
        (cx.source.state, cx.source.anonymous_win) = ("", None);
        cx.emit(Kind::BecameFollower { leader: None, term: None });
    }),
    on("New election. My id = {},", "New election. My id = 1, proposed zxid=0x500000010", |cx, [id, ..]| {
        cx.set_writer(id);
        cx.emit(Kind::BecameCandidate { term: None, pre_vote: false });
    }),
    on(
        "Notification: my state:{}; n.sid:{}, n.state:{}, n.leader:{}, n.round:{}, n.peerEpoch:{}, n.zxid:{},",
        "Notification: my state:LOOKING; n.sid:2, n.state:LOOKING, n.leader:2, n.round:0x2, n.peerEpoch:0x5, \
         n.zxid:0x50000002a, message format version:0x2, n.config version:0x0",
        |cx, [own_state, from, state, leader, round, epoch, zxid, _]| {
            received_vote(cx, own_state, [from, state, leader, round, epoch, zxid]);
        },
    ),
    // Up to ZooKeeper 3.5. The start and the end of the line vary between releases.
    on(
        "Notification: ..{} (n.leader), {} (n.zxid), {} (n.round), {} (n.state), {} (n.sid), {} (n.peerEpoch)..{} (my",
        "Notification: 1 (message format version), 3 (n.leader), 0x500000007 (n.zxid), 0x1 (n.round), LEADING \
         (n.state), 3 (n.sid), 0x5 (n.peerEpoch) LOOKING (my state)",
        |cx, [leader, zxid, round, state, from, epoch, own_state, _]| {
            received_vote(cx, own_state, [from, state, leader, round, epoch, zxid]);
        },
    ),
    // ZooKeeper 3.3 has no epoch in its votes, and ZooKeeper 3.2 doesn't label the values.
    on(
        "Notification: {} (n.leader), {} (n.zxid), {} (n.round), {} (n.state), {} (n.sid), {} (my",
        "Notification: 3 (n.leader), 21474836487 (n.zxid), 1 (n.round), LEADING (n.state), 3 (n.sid), LOOKING (my state)",
        |cx, [leader, zxid, round, state, from, own_state, ..]| {
            received_vote(cx, own_state, [from, state, leader, round, "", zxid]);
        },
    ),
    on(
        "Notification: {}, {}, {}, {}, {}, {}, {}$",
        "Notification: 3, 21474836487, 2, 1, LOOKING, LEADING, 3",
        |cx, [leader, zxid, round, writer, own_state, state, from, _]| {
            if [leader, writer, from].iter().all(|id| parse_number(id).is_some()) {
                cx.set_writer(writer);
                received_vote(cx, own_state, [from, state, leader, round, "", zxid]);
            }
        },
    ),
    on("Leader epoch {} is less than our", "Leader epoch 1a is less than our epoch 1c", refuse_leader),
    on(
        "Proposed leader epoch {} is less than our",
        "Proposed leader epoch 0x500000000 is less than our accepted epoch 0x7",
        refuse_leader,
    ),
    on("Notification time out: ", "Notification time out: 400", ignore),
    on("Cannot open channel to {} at", "Cannot open channel to 3 at election address zk-3:3888", |cx, [id, ..]| {
        if is_server_id(cx, id) {
            cx.emit_peer(id);
        }
    }),
    on(
        "Have smaller server identifier..(myId:{} --> sid:{})",
        "Have smaller server identifier, so dropping the connection: (myId:1 --> sid:2)",
        |cx, [writer, peer, ..]| dropped_connection(cx, writer, peer),
    ),
    on(
        "Have smaller server identifier..({}, {})",
        "Have smaller server identifier, so dropping the connection: (2, 1)",
        |cx, [peer, writer, ..]| dropped_connection(cx, writer, peer),
    ),
    on("Follower sid: {} : info", "Follower sid: 2 : info : zk-2:2888:3888:participant", learner),
    on("Synchronizing with Follower sid: {} ", "Synchronizing with Follower sid: 2 maxCommittedLog=0x0", learner),
    on("Synchronizing with Learner sid: {} ", "Synchronizing with Learner sid: 2 maxCommittedLog=0x0", learner),
    on("FOLLOWING$", "FOLLOWING", following),
    on("OBSERVING$", "OBSERVING", following),
    on("FOLLOWING - LEADER ELECTION TOOK", "FOLLOWING - LEADER ELECTION TOOK - 212 MS", following),
    on("Exception when following the leader", "Exception when following the leader", |cx, _| {
        if cx.source.state != REFUSED {
            cx.source.timed_out = true;
            cx.emit(Kind::LostLeader { leader: None, term: None });
        }
    }),
    on("Connection broken for id {},", "Connection broken for id 3, my id = 1, error =", |cx, [id, ..]| {
        if let Some([writer]) = match_pattern("..my id = {}", &cx.line.message()) {
            cx.set_writer(writer);
        }
        lost_peer(cx, id, true);
    }),
    on("LEADING$", "LEADING", leading),
    on("LEADING - LEADER ELECTION TOOK", "LEADING - LEADER ELECTION TOOK - 212 MS", leading),
    on(
        "Have quorum of supporters..zxid: {}",
        "Have quorum of supporters, sids: [[1, 2]]; starting up and setting last processed zxid: 0x600000000",
        |cx, [zxid, ..]| serving(cx, parse_number(zxid).map(|zxid| zxid >> EPOCH_SHIFT)),
    ),
    on("Have quorum of supporters", "Have quorum of supporters, sids: [[1, 2]]; starting", |cx, _| serving(cx, None)),
    on("Peer state changed: leading - broadcast", "Peer state changed: leading - broadcast", |cx, _| {
        if cx.source.state != SERVING && cx.source.anonymous_win.is_none() {
            serving(cx, None);
        }
    }),
    on("Peer state changed: ", "Peer state changed: following - discovery", ignore),
    on("Synchronously closing socket to learner {}", "Synchronously closing socket to learner 2.", |cx, [id, ..]| {
        lost_peer(cx, id.trim_end_matches('.'), false);
    }),
    on("Severe unrecoverable error", "Severe unrecoverable error, from thread : SyncThread:1", |cx, _| {
        cx.emit_fatal_error(false);
    }),
    on(
        "Shutdown called. For the reason",
        "Shutdown called. For the reason Not sufficient followers synced, only synced with sids: [ [1] ]",
        shut_down,
    ),
    // Up to ZooKeeper 3.5, the reason is in the exception on the next line.
    on("Shutdown called$", "Shutdown called", shut_down).generic(),
];

/// The exceptions that explain the message above them.
pub const EXCEPTIONS: &[Pattern] = &[
    on(
        "java.lang.Exception: shutdown Leader! reason:",
        "java.lang.Exception: shutdown Leader! reason: Only 0 followers, need 1",
        |cx, _| cx.explain_step_down(shutdown_reason(&cx.line.message())),
    ),
    on(
        "java.lang.InterruptedException: Timeout while waiting for epoch",
        "java.lang.InterruptedException: Timeout while waiting for epoch from quorum",
        |cx, _| cx.emit(Kind::SteppedDown(StepDownReason::NeverServed)),
    ),
    on(
        "java.lang.InterruptedException: Timeout while waiting for NEWLEADER",
        "java.lang.InterruptedException: Timeout while waiting for NEWLEADER to be acked by quorum",
        |cx, _| cx.emit(Kind::SteppedDown(StepDownReason::NeverServed)),
    ),
    on(
        "java.io.IOException: Leaders epoch",
        "java.io.IOException: Leaders epoch, 5 is less than accepted epoch, 7",
        |cx, _| {
            // The message above reported a lost leader, but this server had never joined it.
            let (source, lost) = (cx.source_index, Kind::LostLeader { leader: None, term: None });
            if let Some(event) = cx.events.last_mut().filter(|event| event.source == source && event.kind == lost) {
                event.kind = Kind::BecameFollower { leader: None, term: None };
            }
        },
    ),
    on(
        "java.net.SocketTimeoutException: Read timed out",
        "java.net.SocketTimeoutException: Read timed out",
        |cx, _| {
            if cx.source.timed_out {
                cx.source.read_timeout = Some((cx.at, cx.line_ref));
                date_silence(cx);
            }
        },
    ),
];

fn score(line: &LogLine) -> u32 {
    let is_server = line.thread_context().iter().any(|text| contains("[myid", text))
        || ["org.apache.zookeeper.server", "o.a.z.s"].iter().any(|package| line.logger.starts_with(package));
    if is_server {
        return 3;
    }
    // ZooKeeper's own layout ends its header with `Class@123] - `.
    let header = split_around("] - ", line.text).map(|(header, _)| header);
    let has_layout =
        header.is_some_and(|header| header.trim_end_matches(|ch: char| ch.is_ascii_digit()).ends_with('@'));
    pattern_score(PATTERNS, &line.message()).max(u32::from(has_layout))
}

fn parse(cx: &mut ParseContext) {
    let message = cx.line.message();
    if cx.line.is_continuation {
        dispatch(EXCEPTIONS, cx, &message);
        cx.source.timed_out = false;
        return;
    }
    cx.source.timed_out = false;
    if let Some(id) = cx.line.thread_context().into_iter().find_map(find_server_id) {
        cx.set_writer(id);
    }
    dispatch(PATTERNS, cx, &message);
}

/// The writer's ID in `[myid:2]`, or in a thread name such as `QuorumPeer[myid=2]`.
fn find_server_id(mut text: &str) -> Option<&str> {
    loop {
        text = split_around("myid", text)?.1;
        let id = text.strip_prefix([':', '=']).unwrap_or_default();
        let digits = id.bytes().take_while(u8::is_ascii_digit).count();
        if digits > 0 {
            return Some(&id[..digits]);
        }
    }
}

/// Whether `id` belongs to a server. Older versions take the first eight bytes that any client sends to the election
/// port for an ID, so a huge number counts only if it has also appeared in a vote.
fn is_server_id(cx: &ParseContext, id: &str) -> bool {
    id.parse::<u32>().is_ok() || cx.names.find(id).is_some()
}

/// Records when the leader fell silent, once the log has shown both a read timeout and how long that takes.
fn date_silence(cx: &mut ParseContext) {
    let timeout = cx.source.timeout.or_else(|| cx.source.tick_time?.checked_mul(USUAL_SYNC_LIMIT));
    if let Some(timeout) = timeout
        && let Some((at, line)) = cx.source.read_timeout.take()
    {
        let (source, member, kind) = (cx.source_index, cx.source.writer, Kind::LostLeader { leader: None, term: None });
        cx.events.push(LogEvent { at: at.saturating_sub(timeout), source, line, member, kind });
    }
}

fn lost_peer(cx: &mut ParseContext, id: &str, closed: bool) {
    if is_server_id(cx, id) {
        let peer = cx.names.intern(id);
        cx.emit(Kind::LostPeer { peer, closed });
    }
}

fn dropped_connection(cx: &mut ParseContext, writer: &str, peer: &str) {
    cx.set_writer(writer);
    if is_server_id(cx, peer) {
        cx.emit_peer(peer);
    }
}

/// Records a server that has connected to the writer in order to follow it.
fn learner(cx: &mut ParseContext, [id, ..]: Captures) {
    if is_server_id(cx, id) && !cx.is_writer_uncertain() {
        cx.emit_peer(id);
    }
}
