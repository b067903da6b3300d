//! Parser for the JSON trace of every step of every node that etcd-io/raft writes with the `with_tla` build tag.

use crate::parse::context::ParseContext;
use crate::parse::patterns::parse_number;
use crate::parse::{LogEventKind, RefusalReason, SimulationProfile, StepDownReason, System};
use crate::split::LogLine;
use crate::strings::{field_value, split_around};

pub const SYSTEM: System = System {
    uses_quorum: true,
    uses_terms: true,
    simulation: Some(SimulationProfile::ETCD),
    ..System::new("etcd-raft-trace", score, parse)
};

fn score(line: &LogLine) -> u32 {
    let text = line.text;
    5 * u32::from(text.starts_with('{') && text.contains("\"tag\":\"trace\"") && text.contains("\"event\":"))
}

fn parse(cx: &mut ParseContext) {
    let Some((_, event)) = cx.line.text.split_once("\"event\":") else { return };
    let (Some(name), Some(node)) = (field_value("name", event), field_value("nid", event)) else { return };
    let writer = cx.set_writer(&node);
    let term = field_value("term", event).and_then(|n| parse_number(&n));
    match &*name {
        "InitState" => cx.emit(LogEventKind::Started),
        "BecomeLeader" => {
            cx.source.term = term;
            cx.emit_elected(term);
        }
        // A leader steps down within its own term only when it loses quorum.
        "BecomeFollower" if cx.source.is_leader && cx.source.term == term => {
            cx.emit(LogEventKind::SteppedDown(StepDownReason::LostQuorum))
        }
        "BecomeFollower" => cx.emit(LogEventKind::BecameFollower { leader: None, term }),
        "SendAppendEntriesRequest" => {
            // The node became leader before the first line.
            if !cx.source.has_role {
                cx.emit(LogEventKind::InTerm { term });
            }
            cx.emit_leader_activity();
        }
        "ApplyConfChange" if cx.source.is_leader => parse_conf_change(cx, event),
        "BecomeCandidate" => cx.emit(LogEventKind::BecameCandidate { term, pre_vote: false }),
        "SendRequestVoteResponse" => {
            let Some((_, message)) = event.split_once("\"msg\":") else { return };
            let to = field_value("to", message).map(|to| cx.names.intern(&to));
            let Some(candidate) = to.filter(|&to| to != writer) else { return };
            cx.emit(match message.contains("\"reject\":true") {
                true => LogEventKind::RefusedVote { candidate, term, reason: RefusalReason::Unknown },
                false => LogEventKind::Voted { candidate, term, pre_vote: false },
            });
        }
        _ => {}
    }
}

/// Emits join and leave events by comparing a trace event's old voters (`conf`) and new voters (`newconf`).
fn parse_conf_change(cx: &mut ParseContext, event: &str) {
    let members = |name: &str| {
        let (_, list) = split_around(name, event)?;
        let (list, _) = list.split_once(']')?;
        Some(list.split(',').map(|id| id.trim_matches('"')).filter(|id| !id.is_empty()).collect::<Vec<&str>>())
    };
    let (Some(before), Some(after)) = (members("\"conf\":[["), members("\"newconf\":[")) else { return };
    let joined =
        after.iter().filter(|id| !before.contains(id)).map(|id| (*id, LogEventKind::Joined { is_voter: true }));
    let left = before.iter().filter(|id| !after.contains(id)).map(|id| (*id, LogEventKind::Left));
    for (id, kind) in joined.chain(left) {
        let member = cx.names.intern(id);
        cx.emit_for(member, kind);
    }
}
