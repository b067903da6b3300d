//! Tracks membership changes to know which members could vote at a given time.

use crate::parse::event::{LogEvent, LogEventKind};
use crate::report::text::Reporter;
use crate::split::member_names::MemberId;
use crate::split::timestamp::LogTime;
use conclave_text::messages::log_report;
use conclave_text::t;
use std::collections::BTreeMap;

/// The report lists only each member's last change, for at most this many members.
const MAX_REPORTED_CHANGES: usize = 7;

/// Each member's join and leave events, in time order.
pub struct Membership(BTreeMap<MemberId, Vec<(LogTime, LogEventKind)>>);

impl Membership {
    pub fn from_events(events: &[LogEvent]) -> Membership {
        let mut changes: BTreeMap<MemberId, Vec<(LogTime, LogEventKind)>> = BTreeMap::new();
        for event in
            events.iter().filter(|event| matches!(event.kind, LogEventKind::Joined { .. } | LogEventKind::Left))
        {
            changes.entry(event.member).or_default().push((event.at, event.kind));
        }
        Membership(changes)
    }

    fn last_change(&self, id: MemberId, at: LogTime) -> Option<LogEventKind> {
        let changes = self.0.get(&id)?;
        changes[..changes.partition_point(|change| change.0 <= at)].last().map(|change| change.1)
    }

    pub fn has_left(&self, id: MemberId, at: LogTime) -> bool {
        self.last_change(id, at) == Some(LogEventKind::Left)
    }

    /// A member is a voter by default. One whose first change is a join was not a voter before it.
    pub fn is_voter(&self, id: MemberId, at: LogTime) -> bool {
        match self.last_change(id, at) {
            Some(change) => change == LogEventKind::Joined { is_voter: true },
            None => self.0.get(&id).is_none_or(|changes| changes[0].1 == LogEventKind::Left),
        }
    }
}

impl Reporter<'_> {
    pub fn describe_membership_changes(&self) -> Option<String> {
        let mut last: BTreeMap<MemberId, &LogEvent> = BTreeMap::new();
        for event in &self.log.events {
            // Every member logs the same change, so keep only the first report.
            if matches!(event.kind, LogEventKind::Joined { .. } | LogEventKind::Left)
                && last.get(&event.member).is_none_or(|last| last.kind != event.kind)
            {
                last.insert(event.member, event);
            }
        }
        let mut last: Vec<&LogEvent> = last.into_values().collect();
        last.sort_by_key(|event| event.at);
        let describe = |event: &&LogEvent| {
            let (member, at) = (self.name(event.member), self.format_time(event.at));
            match event.kind {
                LogEventKind::Joined { is_voter: true } => t!("report-membership-voter", who = member, at),
                LogEventKind::Joined { .. } => t!("report-membership-learner", who = member, at),
                _ => t!("report-membership-left", who = member, at),
            }
        };
        log_report::members_changed(&last.iter().take(MAX_REPORTED_CHANGES).map(describe).collect::<Vec<String>>())
    }
}
