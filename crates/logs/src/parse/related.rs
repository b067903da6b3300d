//! Collects what happened outside the analyzed group but may explain its incident, such as a slow etcd disk.

use super::event::{LogEvent, LogEventKind as Kind, StepDownReason};
use super::groups::Grouping;
use super::parsed_logs::ParsedLogs;
use super::patterns::parse_duration;
use super::symptoms::{StallKind, Symptom, SymptomKind};
use crate::SystemId;
use crate::input_problems::InputError;
use crate::line_ref::LineRef;
use crate::parse::Quirk;
use crate::split::{FileGroup, LogLine, normalize_text};
use crate::strings::{contains, split_around};
use crate::time::{LogTime, SECOND};

#[derive(Clone, Debug)]
pub struct RelatedEvent {
    pub at: LogTime,
    pub line: LineRef,
    pub kind: RelatedKind,
}

/// `system` is the ID of the system that logged the event.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum RelatedKind {
    SlowDisk {
        system: SystemId,
        duration: LogTime,
    },
    /// A member of the system had no leader, or started an election.
    NoLeader {
        system: SystemId,
    },
    /// A request to the datastore behind the Kubernetes API was slow.
    SlowRequest {
        duration: LogTime,
    },
    LeaseLost {
        lease: String,
    },
}

/// The related events in one system's logs. `selected` is the analyzed group's number if it belongs to this system.
pub(super) fn related_events(parsed: &ParsedLogs, grouping: &Grouping, selected: Option<u32>) -> Vec<RelatedEvent> {
    let system = parsed.system.id;
    let is_store = selected.is_none() && parsed.system.has(Quirk::ServesAsStore);
    let relate = |event: &LogEvent| {
        let kind = match event.kind {
            Kind::Symptom(Symptom { kind: SymptomKind::Stall(StallKind::SlowDisk), duration, .. }) if is_store => {
                RelatedKind::SlowDisk { system, duration: duration? }
            }
            Kind::LostLeader { .. } | Kind::BecameCandidate { .. } if is_store => RelatedKind::NoLeader { system },
            Kind::SteppedDown(StepDownReason::StoreFailed) if parsed.system.has(Quirk::NamedLeases) => {
                let (_, lease) = grouping.named_group(event.line).filter(|&(number, _)| Some(number) != selected)?;
                RelatedKind::LeaseLost { lease: lease.into() }
            }
            _ => return None,
        };
        Some(RelatedEvent { at: event.at, line: event.line, kind })
    };
    parsed.events.iter().filter_map(relate).collect()
}

/// The datastore requests that took a second or more, according to the Kubernetes API server, etcd or k3s's SQL layer.
pub(super) fn find_slow_requests(logs: &[FileGroup]) -> Result<Vec<RelatedEvent>, InputError> {
    let mut found = Vec::new();
    for log in logs {
        log.read(None, &mut |place, bytes| {
            let text = String::from_utf8_lossy(bytes);
            if contains("(total time: ", &text) || contains("took too long", &text) {
                let text = normalize_text(&text);
                let line = place.clock.read_line(&text);
                if let Some((at, duration @ SECOND..)) = line.at.zip(request_duration(&line)) {
                    found.push(RelatedEvent { at, line: place.line_ref, kind: RelatedKind::SlowRequest { duration } });
                }
            }
        })?;
    }
    Ok(found)
}

fn request_duration(line: &LogLine) -> Option<LogTime> {
    if line.message().starts_with("apply request took too long") {
        return parse_duration(&line.field("took")?);
    }
    let is_datastore = contains(" etcd3", line.text) || contains("Slow SQL", line.text);
    let (_, rest) = split_around(if is_datastore { "(total time: " } else { "took too long (" }, line.text)?;
    let (duration, after) = rest.split_once(')')?;
    parse_duration(duration).filter(|_| is_datastore || after.starts_with(" to execute"))
}
