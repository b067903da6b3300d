//! Parser for ZooKeeper 3.4 to 3.9: `[myid:2] - INFO  [QuorumPeer[myid=2](plain=..):QuorumPeer@1549] - LEADING`.

use crate::parse::context::ParseContext;
use crate::parse::patterns::{match_pattern, parse_duration, parse_number};
use crate::parse::{DurableState, LeaderKind, LogEventKind, SimulationProfile, StepDownReason, System};
use crate::split::LogLine;
use crate::strings::{contains, split_around};
use crate::time::{LogTime, SECOND};

pub const SYSTEM: System = System {
    version_prefixes: &["zookeeper.version="],
    uses_quorum: true,
    uses_terms: true,
    simulation: Some(SimulationProfile {
        algorithm_id: "zab",
        preset: "zookeeper",
        durable_state: DurableState::History("zxid"),
        overrides: &[],
        timeout: 10 * conclave_engine::sim::SECOND,
        timeout_settings: &["tick_time"],
        pre_vote_setting: None,
    }),
    ..System::new("zookeeper", score, parse)
};

/// How long a follower waits for its leader by default: tickTime (2,000 ms) times syncLimit (5).
const DEFAULT_TIMEOUT: LogTime = 10 * SECOND;

/// The line after `Exception when following the leader` if the leader became unresponsive.
const READ_TIMEOUT_MESSAGE: &str = "java.net.SocketTimeoutException: Read timed out";

/// The upper 32 bits of a zxid are the epoch.
const EPOCH_SHIFT: u32 = 32;

fn score(line: &LogLine) -> u32 {
    let classes = [":QuorumPeer", "FastLeaderElection", ":Leader@", ":Follower@", "QuorumCnxManager"];
    let is_zookeeper = contains("[myid:", line.text)
        || line.text.starts_with(READ_TIMEOUT_MESSAGE)
        || contains("] - ", line.text) && classes.iter().any(|class| contains(class, line.text));
    2 * u32::from(is_zookeeper)
}

/// Splits a line into two parts: the logger prefix (thread and class) and the message.
fn split_logger(text: &str) -> Option<(&str, &str)> {
    let text = text.strip_prefix("[myid:").and_then(|text| split_around("] - ", text)).map_or(text, |(_, text)| text);
    split_around("] - ", text)
}

fn parse(cx: &mut ParseContext) {
    let lost_leader = std::mem::take(&mut cx.source.timed_out);
    if lost_leader && cx.line.text.starts_with(READ_TIMEOUT_MESSAGE) {
        let timeout = cx.source.timeout.unwrap_or(DEFAULT_TIMEOUT);
        return cx.emit_earlier(timeout, LogEventKind::LostLeader { leader: None, term: None });
    }
    let Some((logger, text)) = split_logger(cx.line.text) else { return };
    let id = ["[myid:", "myid=", "my id = "].iter().find_map(|prefix| {
        let rest = split_around(prefix, cx.line.text)?.1;
        let end = rest.find(|c: char| !c.is_ascii_digit()).unwrap_or(rest.len());
        (end > 0).then(|| &rest[..end])
    });
    if let Some(id) = id {
        cx.set_writer(id);
    }
    if contains("WorkerReceiver", logger) || text.starts_with("Notification: ") {
        return parse_notification(cx, text);
    }
    match text.trim_end() {
        "LOOKING" => cx.emit(LogEventKind::BecameFollower { leader: None, term: None }),
        "FOLLOWING" | "OBSERVING" => cx.emit(LogEventKind::BecameFollower { leader: cx.source.leader, term: None }),
        "LEADING" => {
            cx.emit(LogEventKind::BecameLeader { term: None, leader_kind: LeaderKind::Prospective, replaces: None })
        }
        "Exception when following the leader" => {
            cx.source.timed_out = true;
            cx.emit(LogEventKind::LostLeader { leader: None, term: None });
        }
        text if text.starts_with("Have quorum of supporters") => {
            let zxid = text.rsplit_once("zxid: ").and_then(|(_, zxid)| parse_number(zxid));
            cx.emit_elected(zxid.map(|zxid| zxid >> EPOCH_SHIFT));
        }
        text if text.starts_with("Severe unrecoverable error") => cx.emit_fatal_error(false),
        text if text.starts_with("Shutdown called") => {
            // The leader stopped serving when one of its threads died.
            let fatal_age =
                cx.source.last_fatal_error.map(|(at, _)| cx.at - at).filter(|&since| since < DEFAULT_TIMEOUT);
            cx.emit_earlier(fatal_age.unwrap_or(0), LogEventKind::SteppedDown(shutdown_reason(text)));
            cx.source.is_leader = false;
        }
        text if text.starts_with("Reading configuration from: ") => cx.emit(LogEventKind::Started),
        text if let Some([peer]) = match_pattern("Connection broken for id {},", text) => {
            let peer = cx.names.intern(peer);
            cx.emit(LogEventKind::LostPeer { peer, closed: true });
        }
        text if let Some([peer]) = match_pattern("Synchronously closing socket to learner {}", text) => {
            let peer = cx.names.intern(peer.trim_end_matches('.'));
            cx.emit(LogEventKind::LostPeer { peer, closed: false });
        }
        text if text.starts_with("New election. My id") => {
            cx.emit(LogEventKind::BecameCandidate { term: None, pre_vote: false })
        }
        text if let Some([tick]) = match_pattern("tickTime set to {}", text) => {
            cx.source.timeout = parse_duration(&format!("{tick}ms"))
        }
        text if let Some([ticks]) = match_pattern("syncLimit set to {}", text) => {
            let ticks = parse_number(ticks).and_then(|ticks| LogTime::try_from(ticks).ok()).unwrap_or(1);
            cx.source.timeout = cx.source.timeout.and_then(|tick| tick.checked_mul(ticks));
        }
        _ => {}
    }
}

fn shutdown_reason(text: &str) -> StepDownReason {
    let lacks_followers =
        ["Not sufficient followers", "Waiting for a quorum", "Only "].iter().any(|part| text.contains(part));
    if lacks_followers { StepDownReason::LostQuorum } else { StepDownReason::Unknown }
}

/// Parses a ZooKeeper `Notification:` line, which logs a received leader election vote. The vote may be the server's
/// own.
fn parse_notification(cx: &mut ParseContext, text: &str) {
    let pattern =
        "Notification: my state:{}; n.sid:{}, n.state:{}, n.leader:{}, n.round:{}, n.peerEpoch:{}, n.zxid:{},";
    let vote = match_pattern::<7>(pattern, text).map(|[_, vote @ ..]| vote).or_else(|| parse_legacy_notification(text));
    let Some(vote @ [from, state, leader, _, epoch, _]) = vote else { return };
    let (sender, leader) = (cx.names.intern(from), cx.names.intern(leader));
    // A server follows its own latest vote or an established leader.
    if cx.source.writer == sender || state == "LEADING" {
        cx.source.leader = Some(leader);
    }
    if cx.source.writer == sender {
        cx.emit_sent(&vote);
    } else {
        cx.emit_received(from, &vote);
    }
    match state {
        "LOOKING" => {
            cx.emit_for(sender, LogEventKind::InTerm { term: parse_number(epoch) });
            cx.emit_for(sender, LogEventKind::Voted { candidate: leader, term: None, pre_vote: false });
        }
        "LEADING" | "FOLLOWING" => {
            cx.emit_for(sender, LogEventKind::InTerm { term: parse_number(epoch) });
            cx.emit(LogEventKind::SawLeader { leader, term: None });
        }
        _ => {}
    }
}

/// Extracts `[sid, state, leader, round, peerEpoch, zxid]` from a vote notification in the ZooKeeper 3.4 format:
/// `Notification: 1 (message format version), 3 (n.leader), 0x100000000 (n.zxid), 0x1 (n.round), LOOKING (n.state), 1
/// (n.sid), 0x1 (n.peerEpoch) LOOKING (my state)`.
fn parse_legacy_notification(text: &str) -> Option<[&str; 6]> {
    let field = |name: &str| text.split_once(name)?.0.trim_end().rsplit(' ').next();
    let epoch = field("(n.peerEpoch)").or_else(|| field("(n.peerEPoch)"))?;
    Some([field("(n.sid)")?, field("(n.state)")?, field("(n.leader)")?, field("(n.round)")?, epoch, field("(n.zxid)")?])
}
