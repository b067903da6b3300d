//! The findings that the report's sentences draw on, and the formatting that they share.

use super::time_format::{format_clock, format_date, same_day};
use crate::analyze::{ClusterLog, Gap, Outage, Tenure, next_tenure};
use crate::parse::MemberId;
use crate::time::LogTime;
use conclave_text::messages::log_report;
use std::collections::BTreeMap;

pub struct Reporter<'a> {
    pub log: &'a ClusterLog,
    pub tenures: &'a [Tenure],
    pub outages: Vec<Outage>,
    /// For each tenure (one member's period as leader), the leaderless period that follows it, if any.
    pub gaps: Vec<Option<Gap>>,
    /// For each entry of `gaps`, the sentence that explains why there was no leader, if any.
    pub gap_sentences: Vec<Option<String>>,
    /// Maps the end time of each leaderless period to the index of the leader tenure that preceded it.
    pub tenure_by_gap_end: BTreeMap<LogTime, usize>,
    pub vocab: log_report::Vocabulary,
}

impl Reporter<'_> {
    pub fn name(&self, id: MemberId) -> &str {
        self.log.name(id)
    }

    pub fn names(&self, ids: impl IntoIterator<Item = MemberId>) -> Vec<&str> {
        ids.into_iter().map(|id| self.name(id)).collect()
    }

    /// Formats a time as `23:35:45.119`, adding the date if the logs span several days.
    pub(crate) fn format_time(&self, at: LogTime) -> String {
        match same_day(self.log.first, self.log.last) {
            true => format_clock(at),
            false => format!("{}, {}", format_date(at), format_clock(at)),
        }
    }

    pub(crate) fn successor(&self, index: usize) -> Option<&Tenure> {
        next_tenure(self.log, self.tenures, index)
    }
}
