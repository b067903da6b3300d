//! Parser for Kubernetes leader election in the Python client and in client-go, which most controllers use.

use crate::parse::context::ParseContext;
use crate::parse::patterns::{match_pattern, parse_duration};
use crate::parse::{LogEventKind, MemberId, SimulationProfile, StepDownReason, System};
use crate::split::LogLine;
use crate::strings::{contains, field_value, split_around};
use crate::time::{LogTime, SECOND};

pub const SYSTEM: System = System {
    uses_lock: true,
    simulation: Some(SimulationProfile::lease("kubernetes", 15 * conclave_engine::sim::SECOND)),
    ..System::new("kubernetes-lease", score, parse)
};

/// controller-runtime logs this when it exits, whether on request or after losing its lease.
const STOPPING_RUNNABLES: &str = "topping and waiting for non leader election runnables";
/// The command-line flag, logged at startup, that sets how long a lease lasts after its last renewal.
const LEASE_DURATION_FLAG: &str = "--leader-elect-lease-duration";
const DEFAULT_LEASE: LogTime = 15 * SECOND;
/// The typical time until a released lease is taken. Candidates poll about every two seconds.
const RELEASE_DETECTION_DELAY: LogTime = SECOND;

const KEYWORDS: &[&str] = &[
    "uccessfully acquired lease",
    "lease held by ",
    "Leader has switched to ",
    "acquire leader lease",
    "ailed to renew lease",
    "lock is held by ",
    "resource lock ",
    "ease is held by",
    "lease lock",
    "Leader has entered renew loop",
    "equested to terminate, exiting",
    STOPPING_RUNNABLES,
    LEASE_DURATION_FLAG,
];

fn score(line: &LogLine) -> u32 {
    if KEYWORDS.iter().any(|word| contains(word, line.text)) {
        return 4;
    }
    let is_example = || contains(".go:", line.text) && EXAMPLE_KEYWORDS.iter().any(|word| contains(word, line.text));
    u32::from(contains("leaderelection", line.text) || contains(" is a follower", line.text) || is_example())
}

/// Phrases that identify the log of a program modeled on the leader election example in Kubernetes' client-go.
const EXAMPLE_KEYWORDS: &[&str] =
    &["ew leader elected: ", "ew leader is: ", "leader lost", "eceived termination, signaling"];

/// Phrases with which Kubernetes controllers and the client-go example program report losing their lease.
const LOST_LEASE_KEYWORDS: &[&str] =
    &["ailed to renew lease", "eaderelection lost", "leader election lost", "leader lost"];

const STORE_FAILURE_KEYWORDS: &[&str] =
    &["rror retrieving resource lock", "rror retrieving lease lock", "ailed to update l"];

fn intern_identity(cx: &mut ParseContext, name: &str) -> MemberId {
    let name = name.trim_end_matches("...").rsplit(':').next().unwrap_or(name);
    // A controller's identity is its host plus a UUID: `node-1_3059aad9-3ba4-4547-962c-a65ef70fdcf0`. Only its peers
    // log it, so it does not outrank the file name.
    match name.rsplit_once('_').filter(|(_, id)| id.len() == 36 && id.matches('-').count() == 4) {
        Some((host, _)) => cx.names.intern(host),
        None => cx.named_member(name),
    }
}

fn set_writer(cx: &mut ParseContext, name: &str) {
    let id = intern_identity(cx, name);
    cx.set_writer_id(id);
}

/// Whether the pause before this line exceeds both 3 s and three times the previous pause. The client retries at a
/// steady rate, so such a pause means that it was down.
fn follows_long_gap(cx: &ParseContext) -> bool {
    let gap = |back: usize| {
        let lines = &cx.source.lines;
        Some(lines[lines.len().checked_sub(back)?].0 - lines[lines.len().checked_sub(back + 1)?].0)
    };
    gap(1).is_some_and(|last| last > 3 * gap(2).unwrap_or(0).max(SECOND))
}

fn parse(cx: &mut ParseContext) {
    let text = cx.line.text;
    if !parse_python(cx, text) {
        parse_client_go(cx, text);
    }
}

fn parse_python(cx: &mut ParseContext, text: &str) -> bool {
    if let Some([identity]) = match_pattern("..leader {} has successfully acquired lease", text) {
        set_writer(cx, identity);
        cx.emit_leader_activity();
    } else if let Some([identity]) =
        match_pattern("..{} successfully acquired lease", text).filter(|_| text.ends_with("lease"))
    {
        set_writer(cx, identity);
        cx.emit_elected(None);
    } else if let Some([identity]) = match_pattern("..{} is a follower", text) {
        set_writer(cx, identity);
        let reason = if cx.source.store_failed { StepDownReason::StoreFailed } else { StepDownReason::Unknown };
        match cx.source.is_leader && !follows_long_gap(cx) {
            true => cx.emit(LogEventKind::SteppedDown(reason)),
            false => cx.emit(LogEventKind::Started),
        }
    } else if let Some([leader]) = match_pattern("..lease held by {} and has not expired", text)
        .or_else(|| match_pattern("..Leader has switched to {}", text))
    {
        let leader = intern_identity(cx, leader);
        // A member never waits for its own lease.
        cx.is_other_writer = cx.source.is_mixed && leader == cx.source.writer;
        cx.emit(LogEventKind::SawLeader { leader, term: None });
    } else if contains("rate limiter", text) || contains("annot be fulfilled", text) {
        // Not a store failure: the client's own deadline passed before the request, or another client was faster.
    } else if STORE_FAILURE_KEYWORDS.iter().any(|failure| contains(failure, text)) {
        cx.emit(LogEventKind::StoreFailed);
    } else {
        return false;
    }
    true
}

/// Parses client-go's messages (tools/leaderelection/leaderelection.go, `acquire`, `renew` and `tryAcquireOrRenew`).
fn parse_client_go(cx: &mut ParseContext, text: &str) {
    if contains(LEASE_DURATION_FLAG, text) {
        cx.source.timeout = field_value(LEASE_DURATION_FLAG, text).and_then(|text| parse_duration(&text));
        cx.emit(LogEventKind::Started);
    } else if contains("uccessfully acquired lease", text) {
        // Unless it was released, the lease went unrenewed for its full duration. A new process always waits that long.
        let log_age = cx.source.lines.first().map_or(0, |&(first, _)| cx.at - first);
        let vacant_for = match cx.source.timeout.unwrap_or(DEFAULT_LEASE) {
            lease if log_age < lease && cx.source.has_start => RELEASE_DETECTION_DELAY.min(log_age),
            lease => lease.min(log_age),
        };
        let lost = match cx.source.leader.take() {
            Some(peer) => LogEventKind::LostPeer { peer, closed: false },
            None => LogEventKind::LostLeader { leader: None, term: None },
        };
        cx.emit_earlier(vacant_for, lost);
        cx.emit_elected(None);
    } else if contains("uccessfully renewed lease", text) {
        cx.emit(LogEventKind::ActedAsLeader);
    } else if contains("ttempting to acquire leader lease", text) {
        cx.emit(LogEventKind::Started);
    } else if contains("equested to terminate, exiting", text)
        || contains("eceived termination, signaling shutdown", text)
    {
        cx.emit(LogEventKind::ShutdownRequested);
    } else if contains(STOPPING_RUNNABLES, text) {
        if cx.source.is_leader {
            cx.emit(LogEventKind::ShutdownRequested);
        }
    } else if LOST_LEASE_KEYWORDS.iter().any(|keyword| contains(keyword, text)) {
        // A candidate that exits logs some of these messages too.
        if cx.source.has_role && !cx.source.is_leader {
            return;
        }
        let reason = if cx.source.store_failed { StepDownReason::StoreFailed } else { StepDownReason::Unknown };
        cx.emit(LogEventKind::SteppedDown(reason));
    } else if let Some([holder]) = match_pattern("..lock is held by {} and has not yet expired", text) {
        let leader = intern_identity(cx, holder);
        cx.source.leader = Some(leader);
        cx.emit(LogEventKind::SawLeader { leader, term: None });
    } else if let Some(holder) = field_value("holder", text).filter(|_| contains("is held by", text)) {
        // client-go 0.32 writes fields: `"Lock is held by and has not yet expired" lock=".." holder=".."`.
        let leader = intern_identity(cx, &holder);
        cx.source.leader = Some(leader);
        cx.emit(LogEventKind::SawLeader { leader, term: None });
    } else if let Some(holder) = announced_leader(text) {
        let leader = intern_identity(cx, holder);
        cx.emit(LogEventKind::SawLeader { leader, term: None });
    }
}

/// The leader's name in an application's own announcement, usually worded like the client-go example.
fn announced_leader(text: &str) -> Option<&str> {
    let prefixes = ["ew leader elected: ", "ew leader is: ", "ew leader elected\" identity="];
    let (_, rest) = prefixes.iter().find_map(|prefix| split_around(prefix, text))?;
    rest.trim_matches('"').split([' ', '"']).next().filter(|name| !name.is_empty())
}
