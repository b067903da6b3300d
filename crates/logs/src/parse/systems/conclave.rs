//! Parser for Conclave's own trace format, as printed by `--events` in `conclave-cli` and by compatible programs.

use crate::parse::context::{ParseContext, stable_hash};
use crate::parse::patterns::parse_number;
use crate::parse::{LeaderKind, LogEventKind, MemberId, RefusalReason, System};
use crate::split::LogLine;
use crate::strings::field_value;
use serde_json::{Deserializer, Value};

pub const SYSTEM: System = System { uses_terms: true, is_complete: true, ..System::new("conclave", score, parse) };

fn score(line: &LogLine) -> u32 {
    let has_field = |name: &str| field_value(name, line.text).is_some();
    3 * u32::from(line.text.starts_with('{') && has_field("at_us") && has_field("kind"))
}

/// Whether the field `name` in the JSON `text` has the value `expected`, regardless of whitespace.
fn field_equals(name: &str, expected: &str, text: &str) -> bool {
    field_value(name, text).as_deref() == Some(expected)
}

fn parse(cx: &mut ParseContext) {
    let text = cx.line.text;
    let Some(kind) = field_value("kind", text).filter(|kind| kind != "summary") else { return };
    let Some(node) = field_value("node", text) else { return };
    let writer = cx.set_writer(&node);
    match field_value("member", text) {
        Some(name) => {
            let named = intern_member(cx, &name);
            cx.names.merge(writer, named);
            cx.set_writer_name(&name);
        }
        None => cx.set_writer_name(&format!("N{node}")),
    }
    let raw_term = field_value("reign", text).or_else(|| field_value("term", text));
    let term = raw_term.as_deref().and_then(|term| parse_number(term.trim_start_matches('[')));
    let leaders = &mut cx.source.connections;
    match &*kind {
        "booted" => cx.emit(LogEventKind::Started),
        "crashed" | "wiped" => {
            leaders.remove(&*node);
            cx.emit(LogEventKind::Crashed);
        }
        "paused" => cx.emit(LogEventKind::Paused),
        // A paused leader still considers itself the leader when it resumes.
        "resumed" if leaders.contains_key(&*node) => {
            cx.emit(LogEventKind::BecameLeader { term: None, leader_kind: LeaderKind::Configured, replaces: None });
        }
        "resumed" => cx.emit(LogEventKind::BecameFollower { leader: None, term: None }),
        "became" => {
            let role = field_value("role", text);
            match role.as_deref() {
                Some("leader") => leaders.insert(node.into_owned(), writer),
                _ => leaders.remove(&*node),
            };
            // `[3, 1]` is a ballot owned by node 1.
            let is_ballot = raw_term.is_some_and(|raw| raw.starts_with('['));
            let is_own_term = || field_equals("own_reign", "true", text) || field_equals("own_term", "true", text);
            let leader_kind = if field_equals("elected", "false", text) {
                LeaderKind::Configured
            } else if is_ballot || is_own_term() {
                LeaderKind::OwnBallot
            } else {
                LeaderKind::Elected
            };
            match role.as_deref() {
                Some("leader") if field_equals("already", "true", text) => {
                    cx.emit(LogEventKind::ActedAsLeader);
                    cx.emit(LogEventKind::InTerm { term });
                }
                Some("leader") => cx.emit(LogEventKind::BecameLeader { term, leader_kind, replaces: None }),
                Some("candidate") => cx.emit(LogEventKind::BecameCandidate { term, pre_vote: false }),
                _ => {
                    let leader = field_value("follows", text).filter(|leader| leader != "null");
                    let leader = leader.map(|leader| intern_member(cx, &leader));
                    cx.emit(LogEventKind::BecameFollower { leader, term });
                }
            }
        }
        // Shorthand for a `told` line with this `tale`.
        "committed" | "chosen" => parse_commit(cx, kind == "committed"),
        "voted" | "refused_vote" => parse_vote(cx, Some(&*kind), writer, term),
        "told" => match field_value("tale", text).as_deref() {
            Some("committed") => parse_commit(cx, true),
            Some("chosen") => parse_commit(cx, false),
            event_name => parse_vote(cx, event_name, writer, term),
        },
        _ => {}
    }
}

/// Records a `Committed` event from a trace line's `"numbers":[5,2,"x"]`: index 5 holds the value x from term 2. If
/// `has_term` is false, the second number is ignored, as it is the ballot of a chosen Paxos value.
fn parse_commit(cx: &mut ParseContext, has_term: bool) {
    let Some((_, numbers)) = cx.line.text.split_once("\"numbers\":") else { return };
    let Some(Ok(numbers)) = Deserializer::from_str(numbers).into_iter::<Vec<Value>>().next() else { return };
    let Some(index) = numbers.first().and_then(Value::as_u64) else { return };
    let term = numbers.get(1).and_then(Value::as_u64).filter(|&term| has_term && term > 0);
    let value = numbers.get(2).map_or(0, value_digest);
    if term.is_some() || value > 0 {
        cx.emit(LogEventKind::Committed { index, term, value });
    }
}

/// A digest of a value that fits in 53 bits, so that every JSON parser preserves it. Null gives 0.
fn value_digest(value: &Value) -> u64 {
    const MAX_SAFE_INTEGER: u64 = 1 << 53;
    match value.as_u64() {
        Some(number) if number < MAX_SAFE_INTEGER => number,
        _ if value.is_null() => 0,
        _ => stable_hash(value.to_string().bytes()) % MAX_SAFE_INTEGER,
    }
}

/// Records a vote that `writer` granted or refused, if `event_name` is `voted` or `refused_vote`. Such events appear in
/// traces converted from logs and in those written by users' own programs.
fn parse_vote(cx: &mut ParseContext, event_name: Option<&str>, writer: MemberId, term: Option<u64>) {
    let text = cx.line.text;
    let Some(peer) = field_value("peer", text) else { return };
    let candidate = intern_member(cx, &peer);
    let pre_vote = field_equals("pre_vote", "true", text);
    match event_name {
        Some("voted") => cx.emit_for(writer, LogEventKind::Voted { candidate, term, pre_vote }),
        Some("refused_vote") => {
            let reason = match field_value("reason", text).as_deref() {
                Some("has_leader") => RefusalReason::HasLeader,
                Some("voted_or_behind") => RefusalReason::VotedOrBehind,
                _ => RefusalReason::Unknown,
            };
            cx.emit_for(writer, LogEventKind::RefusedVote { candidate, term, reason });
        }
        _ => {}
    }
}

/// The member id for `name`, which is a member's name or node number in a trace. The id is created on first use.
fn intern_member(cx: &mut ParseContext, name: &str) -> MemberId {
    match name.bytes().all(|byte| byte.is_ascii_digit()) {
        true => cx.names.intern(name),
        false => cx.names.intern(&format!("member {name}")),
    }
}
