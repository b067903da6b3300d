//! Finds a leader whose own log falls silent while another member takes over.

use super::Evidence;
use super::connections::Explanation;
use super::finding::Cause;
use crate::analyze::{SLACK, Tenure, TenureEnd};
use crate::parse::{LogEventKind, Quirk};
use crate::time::LogTime;

/// A gap in the lines that a leader writes regularly.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Silence {
    pub from: LogTime,
    /// When the leader's lines resume, if they do.
    pub until: Option<LogTime>,
    /// Whether the log has no other lines in the gap either, such as those of a database that the member manages.
    pub is_total: bool,
}

impl Evidence<'_> {
    /// The silence in which the leader of `tenure` was replaced by that of `next`, if it says more than `cause` does.
    pub(super) fn explain_silence(&self, tenure: &Tenure, next: &Tenure, cause: &Cause) -> Option<Explanation> {
        let (log, leader) = (self.log, tenure.leader);
        let replaced_at = next.from.filter(|_| next.leader != leader && !tenure.reported_by_peers)?;
        let is_open = match cause {
            Cause::Unresponsive => true,
            Cause::LockVacant(takeover) => !takeover.was_requested,
            Cause::Unknown => log.system.uses_lock && !next.reported_by_peers,
            _ => false,
        };
        if !is_open {
            return None;
        }
        let last_line = log.line_before(leader, replaced_at)?;
        let (from, until, is_total) = if log.system.has(Quirk::NamesLeaderEveryCycle) {
            let own_events = log.events_of(leader, tenure.first_seen.at).take_while(|event| event.at < replaced_at);
            let renewal = own_events
                .last()
                .filter(|event| matches!(event.kind, LogEventKind::ActedAsLeader | LogEventKind::BecameLeader { .. }))?
                .at;
            let has_trouble = self.symptoms(renewal + SLACK, replaced_at).any(|(event, _)| event.member == leader);
            // The lock expires one timeout after the last renewal. A much longer gap means that lines are missing.
            if has_trouble
                || !(self.timeout / 3 * 2..=self.timeout.saturating_mul(3)).contains(&(replaced_at - renewal))
            {
                return None;
            }
            let next_line = log.line_after(leader, last_line);
            let resumed_at = log.events_of(leader, replaced_at).next().map(|event| event.at);
            // The database may log on its own long before the agent that manages it resumes.
            let is_resumption = |at: LogTime| resumed_at.is_some_and(|resumed_at| resumed_at - at < SLACK);
            match last_line - renewal < SLACK && next_line.is_none_or(is_resumption) {
                true => (last_line, next_line, true),
                false => (renewal, resumed_at, false),
            }
        } else if tenure.ends_in_silence && replaced_at - last_line > SLACK {
            (last_line, log.line_after(leader, last_line), true)
        } else {
            return None;
        };
        // A new process doesn't show that the old one was merely frozen.
        let until = until.filter(|_| is_total || tenure.end != Some(TenureEnd::Restarted));
        let lines = [Some(from), until].into_iter().filter_map(|at| log.line_at(leader, at?)).collect();
        log.omission_at(leader, from).is_none().then_some((Cause::FellSilent(Silence { from, until, is_total }), lines))
    }
}
