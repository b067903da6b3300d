//! Describes a leader that went down and restarted only after it was lost.

use super::diagnosis::is_about_end;
use super::diagnosis_text::is_start_dated;
use super::reporter::Reporter;
use super::time_format::format_duration;
use crate::analyze::{SLACK, may_have_hung};
use crate::diagnose::Finding;
use crate::parse::Quirk;
use crate::time::LogTime;
use conclave_text::t;

impl Reporter<'_> {
    /// Whether the logs can't tell if the leader in `finding` crashed, or hung until it was restarted.
    pub(super) fn may_have_hung(&self, finding: &Finding) -> bool {
        let Some(start) = self.restart_after(finding) else { return false };
        let Some(replaced_at) = self.takeover_before_restart(finding) else { return false };
        may_have_hung(self.log, finding.member, finding.at, replaced_at, start.at)
    }

    fn takeover_before_restart(&self, finding: &Finding) -> Option<LogTime> {
        let start = self.restart_after(finding)?;
        self.successor_in(finding)?.from.filter(|&from| from < start.at)
    }

    /// Gives the last line of a leader that logs every cycle, if nothing else dates its loss.
    pub(super) fn describe_silence_before_restart(&self, finding: &Finding) -> Option<String> {
        let replaced_at = self.takeover_before_restart(finding)?;
        let (log, next) = (self.log, self.successor_in(finding)?);
        let tenure = self.tenures.iter().find(|tenure| is_about_end(finding, tenure))?;
        let from = log.line_before(finding.member, replaced_at)?;
        let is_silence = log.system.has(Quirk::NamesLeaderEveryCycle)
            && replaced_at - from > SLACK
            && log.omission_at(finding.member, from).is_none();
        if tenure.is_end_dated || !is_silence {
            return None;
        }
        let (who, to, duration) =
            (self.name(finding.member), self.name(next.leader), format_duration(replaced_at - from));
        let (at, is_dated) = (self.format_incident_time(from, false), is_start_dated(next));
        let until = self.format_time(log.line_after(finding.member, from)?);
        Some(t!("diagnosis-silence", who, to, at, until, duration, is_total = true, has_resumed = true, is_dated))
    }

    /// Says what may have happened to the leader in `finding`, and to its database, before the restart.
    pub(super) fn describe_downtime(&self, finding: &Finding) -> String {
        let who = self.name(finding.member);
        if !self.may_have_hung(finding) {
            return String::new();
        }
        self.add_database_warning(finding, t!("diagnosis-silence-ongoing", who))
    }
}
