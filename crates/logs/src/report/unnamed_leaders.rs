//! Describes ZooKeeper servers that lost or found a leader, in logs that name none.

use super::diagnosis_text::with_cause;
use super::reporter::Reporter;
use super::statement::Statement;
use super::time_format::format_duration;
use crate::diagnose::SharedLoss;
use crate::parse::{LogEvent, LogEventKind, Quirk, SymptomKind};
use crate::time::LogTime;
use conclave_text::t;
use std::collections::{BTreeMap, BTreeSet};

impl Reporter<'_> {
    /// The sentences on followers that lost their leader together at the time `at`.
    pub(super) fn describe_shared_loss(&self, loss: &SharedLoss, at: &str, cause: &str) -> Vec<String> {
        let names = self.list(loss.followers.iter().copied());
        let headline = match loss.spread {
            0 => t!("diagnosis-shared-loss-at-once", names, at),
            spread => t!("diagnosis-shared-loss", names, at, duration = format_duration(spread)),
        };
        let successor = loss.successor.map(|(to, at)| {
            let (to, at) = (self.name(to), self.format_time(at));
            if loss.is_confirmed {
                t!("diagnosis-successor", to, at, is_dated = true)
            } else {
                t!("diagnosis-probable-successor", to, at)
            }
        });
        [with_cause(&headline, cause), t!("diagnosis-unresponsive").into()].into_iter().chain(successor).collect()
    }

    /// For each server, describes its last search that ended with a leader.
    pub(super) fn describe_unnamed_leaders(&self) -> Vec<(LogTime, Statement)> {
        if !self.log.system.has(Quirk::FollowsUnnamedLeader) || !self.tenures.is_empty() {
            return Vec::new();
        }
        let is_found = |event: &&LogEvent| matches!(event.kind, LogEventKind::Symptom(symptom) if symptom.kind == SymptomKind::LeaderFound);
        let found_lines: BTreeSet<_> = self.log.symptoms.iter().filter(is_found).map(|event| event.line).collect();
        let (mut searching, mut completed) = (BTreeMap::new(), BTreeMap::new());
        for event in &self.log.events {
            if !matches!(event.kind, LogEventKind::BecameFollower { .. } | LogEventKind::BecameCandidate { .. }) {
                continue;
            }
            if !found_lines.contains(&event.line) {
                searching.entry(event.member).or_insert(event);
            } else if let Some(start) = searching.remove(&event.member) {
                completed.insert(event.member, (start, event));
            }
        }
        let describe = |(start, end): (&LogEvent, &LogEvent)| {
            let (at, who, duration) =
                (self.format_time(start.at), self.name(start.member), format_duration(end.at - start.at));
            let text = t!("report-followed-unnamed", at, who, duration, until = self.format_time(end.at));
            (start.at, Statement::new(text, [start.line, end.line]))
        };
        completed.into_values().map(describe).collect()
    }
}
