//! Parser for Patroni and its PostgreSQL server: `INFO: no action. I am (pg1), the leader with the lock`.

use crate::parse::context::ParseContext;
use crate::parse::patterns::{match_pattern, parse_number};
use crate::parse::{LogEventKind, MemberId, SimulationProfile, StepDownReason, System};
use crate::split::LogLine;
use crate::strings::{contains, split_around};
use crate::time::SECOND;

pub const SYSTEM: System = System {
    uses_terms: true,
    uses_lock: true,
    simulation: Some(SimulationProfile::lease("patroni", 30 * conclave_engine::sim::SECOND)),
    ..System::new("patroni", score, parse)
};

const KEYWORDS: &[&str] = &[
    "Lock owner: ",
    "no action. ",
    "promoted self to leader",
    "acquired session lock",
    "leader race",
    "following a leader",
    "emoting self",
    "switchover request",
    "manual failover: ",
    "manual switchover: ",
    "Local timeline=",
];

fn score(line: &LogLine) -> u32 {
    let text = line.text;
    if KEYWORDS.iter().any(|word| contains(word, text)) {
        return 4;
    }
    let levels = ["] LOG:  ", "] FATAL:  ", "] ERROR:  ", "] HINT:  ", "] DETAIL:  ", "] STATEMENT:  ", "] WARNING:  "];
    let is_postgres = text.starts_with('[') && levels.iter().any(|level| contains(level, text));
    u32::from(is_postgres || ["INFO: ", "WARNING: ", "ERROR: "].iter().any(|level| text.starts_with(level)))
}

fn intern_member(cx: &mut ParseContext, name: &str) -> MemberId {
    cx.named_member(name.trim_matches(['(', ')', ',']))
}

fn parse(cx: &mut ParseContext) {
    let text = cx.line.text;
    if let Some((_, text)) = text.strip_prefix('[').and_then(|text| text.split_once("] ")) {
        return parse_postgres(cx, text);
    }
    let own = match split_around("I am (", text) {
        // The line may be truncated within the name.
        Some((_, rest)) => rest.split_once(')').map(|(own, _)| own),
        None => ["I am ", ", i am "].iter().find_map(|prefix| split_around(prefix, text)?.1.split([',', ' ']).next()),
    };
    if let Some(own) = own.filter(|own| !own.is_empty() && !["the", "a"].contains(own)) {
        let own = intern_member(cx, own);
        cx.set_writer_id(own);
    }
    if contains("the leader with the lock", text) {
        cx.emit(LogEventKind::ActedAsLeader);
    } else if let Some([leader]) = match_pattern("..following a leader ({})", text) {
        let leader = intern_member(cx, leader);
        cx.source.leader = Some(leader);
        cx.emit(LogEventKind::BecameFollower { leader: Some(leader), term: None });
    } else if let Some([owner]) = match_pattern("..Lock owner: {};", text) {
        if owner != "None" {
            let leader = intern_member(cx, owner);
            cx.source.leader = Some(leader);
            if leader != cx.source.writer {
                cx.emit(LogEventKind::BecameFollower { leader: Some(leader), term: None });
            }
        }
    } else if contains("initialized a new cluster", text) {
        // A new cluster starts on timeline 1.
        cx.emit_elected(cx.source.term.or(Some(1)));
    } else if contains("promoted self to leader", text) || contains("acquired session lock as a leader", text) {
        cx.emit_elected(None);
    } else if let Some([from, to]) = match_pattern("..received switchover request with leader={} candidate={}", text)
        .or_else(|| match_pattern("..received failover request with leader={} candidate={}", text))
    {
        let to = (to != "None").then(|| intern_member(cx, to));
        if from != "None" {
            let from = intern_member(cx, from);
            cx.emit_for(from, LogEventKind::ActedAsLeader);
        }
        cx.emit(LogEventKind::Handover { to });
    } else if contains("demoting self because DCS", text) {
        // The demotion has not happened yet. The database keeps serving until the next line.
        cx.emit(LogEventKind::StoreFailed);
    } else if contains("emoting self", text) || contains("demoted self", text) {
        let store_failed = cx.source.store_failed || contains("DCS", text);
        let reason = if store_failed { StepDownReason::StoreFailed } else { StepDownReason::Unknown };
        cx.emit(LogEventKind::SteppedDown(reason));
    } else if contains("Error communicating with DCS", text) || contains("DCS is not accessible", text) {
        cx.emit(LogEventKind::StoreFailed);
    } else if contains("Postgresql is not running", text) || contains("default value thread_stack_size", text) {
        cx.emit(LogEventKind::Started);
    } else if let Some([timeline]) =
        match_pattern("..Local timeline={} ", text).or_else(|| match_pattern("..primary_timeline={}", text))
    {
        cx.emit(LogEventKind::InTerm { term: parse_number(timeline) });
    }
}

fn parse_postgres(cx: &mut ParseContext, text: &str) {
    if text.starts_with("PANIC: ") {
        cx.emit_fatal_error(false);
    }
    if let Some([timeline]) = match_pattern("..selected new timeline ID: {}", text) {
        cx.source.term = parse_number(timeline);
        // The previous primary was on the preceding timeline.
        cx.emit(LogEventKind::InTerm { term: cx.source.term.and_then(|term| term.checked_sub(1)) });
        cx.emit_elected(parse_number(timeline));
    } else if contains("could not receive data from WAL stream", text)
        || contains("replication terminated by primary", text)
    {
        cx.emit(LogEventKind::LostLeader { leader: cx.source.leader, term: None });
    } else if contains("shutdown request", text) {
        // Patroni briefly stops the database after demoting it, which is not a shutdown.
        if !cx.emitted_within(5 * SECOND, |kind| matches!(kind, LogEventKind::SteppedDown(_))) {
            cx.emit(LogEventKind::ShutdownRequested);
        }
    } else if contains("shutting down due to startup process failure", text) {
        // A server that was just promoted never got to serve clients.
        let is_new = cx.emitted_within(5 * SECOND, |kind| matches!(kind, LogEventKind::BecameLeader { .. }));
        let reason = if is_new { StepDownReason::NeverServed } else { StepDownReason::Unknown };
        cx.emit(LogEventKind::SteppedDown(reason));
    }
}
