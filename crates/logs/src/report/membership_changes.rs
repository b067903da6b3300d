//! Describes which members joined or left the cluster, and the restarts that bear on a leader change.

use super::reporter::Reporter;
use super::statement::Statement;
use crate::diagnose::{Cause, Trigger, TriggerKind};
use crate::parse::{LogEvent, LogEventKind, MemberId};
use conclave_text::t;
use std::collections::BTreeMap;

/// The most members whose latest membership change (a join or leave) the report lists.
const MAX_REPORTED_CHANGES: usize = 7;

impl Reporter<'_> {
    /// `observer` is the member that tried to connect to a new voter.
    pub(super) fn describe_trigger(&self, trigger: &Trigger, observer: MemberId) -> String {
        let (who, at) = (self.name(trigger.member), self.format_time(trigger.at));
        match trigger.kind {
            TriggerKind::Restarted => t!("diagnosis-restarted", who, at),
            TriggerKind::Started => t!("diagnosis-started", who, at),
            TriggerKind::Removed => t!("diagnosis-member-removed", who, at),
            TriggerKind::Reconfigured => t!("diagnosis-reconfigured", who, at),
            TriggerKind::VoterAdded { voters, failure, reached_at } => {
                // An odd number of voters has the same quorum as one fewer.
                let quorum = match voters.filter(|count| count % 2 == 0) {
                    Some(count) => t!("diagnosis-quorum-raised", quorum = count / 2 + 1, count),
                    None => t!("diagnosis-voter-counts").into(),
                };
                let mut sentences = vec![t!("diagnosis-voter-added", who, at), quorum];
                sentences.extend(failure.map(|failure| {
                    self.describe_failures(observer, &[(failure, Some(trigger.member))], &trigger.lines)
                }));
                sentences.extend(reached_at.map(|at| t!("diagnosis-peer-reached", at = self.format_time(at))));
                sentences.join(" ")
            }
        }
    }

    pub(crate) fn describe_membership_changes(&self) -> Option<Statement> {
        let mut last: BTreeMap<MemberId, &LogEvent> = BTreeMap::new();
        for event in &self.log.events {
            // Every member logs the same change, so keep only the first report.
            if event.kind.changes_membership() && last.get(&event.member).is_none_or(|last| last.kind != event.kind) {
                last.insert(event.member, event);
            }
        }
        let mut last: Vec<&LogEvent> = last.into_values().collect();
        if let Some(Cause::Trigger(trigger)) = self.findings.first().map(|main| &main.cause)
            && !trigger.is_restart()
        {
            last.retain(|event| event.member != trigger.member || event.at > trigger.at);
        }
        last.sort_by_key(|event| event.at);
        let describe = |event: &&LogEvent| {
            let (member, at) = (self.name(event.member), self.format_time(event.at));
            match event.kind {
                LogEventKind::Joined { is_voter: true } => t!("report-membership-voter", who = member, at),
                LogEventKind::Joined { .. } => t!("report-membership-learner", who = member, at),
                _ => t!("report-membership-left", who = member, at),
            }
        };
        last.truncate(MAX_REPORTED_CHANGES);
        let changes = last.iter().map(describe).collect::<Vec<String>>().join("; ");
        // Without the lines about a startup, the changes that it replays look new.
        let text = match self.is_excerpt && self.log.system.replays_membership {
            true => t!("report-membership-or-replay", changes),
            false => t!("report-membership", changes),
        };
        (!last.is_empty()).then(|| Statement::new(text, last.iter().map(|event| event.line)))
    }
}
