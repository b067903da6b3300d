//! The one-line JSON summary of the analyzed logs.

use super::text::Report;
use crate::analyze::{ClusterLog, Tenure, leaderless_time};
use crate::time::{LogTime, SECOND};
use conclave_formats::syntax::RawNumber;
use serde::{Deserialize, Deserializer, Serialize, Serializer};
use serde_json::value::RawValue;

#[derive(Serialize)]
pub struct LogSummary<'a> {
    kind: &'static str,
    system: &'static str,
    version: Option<&'a str>,
    members: Vec<&'a str>,
    leaders: Vec<TenureJson<'a>>,
    elections: usize,
    leaderless_ms: u64,
    #[serde(rename = "cause")]
    causes: &'a [String],
    #[serde(rename = "story")]
    report: &'a [String],
    #[serde(rename = "unread_lines")]
    unparsed_lines: u64,
    first_unix: UnixTime,
    last_unix: UnixTime,
    cause_unix: Vec<Option<UnixTime>>,
    timeout_ms: Option<u64>,
    /// Descriptions of the violated invariants. Absent if none were checked.
    #[serde(rename = "broken", skip_serializing_if = "Option::is_none")]
    pub violations: Option<Vec<String>>,
}

#[derive(Serialize)]
struct TenureJson<'a> {
    member: &'a str,
    term: Option<u64>,
    from_unix: Option<UnixTime>,
    until_unix: Option<UnixTime>,
}

impl<'a> LogSummary<'a> {
    pub fn new(log: &'a ClusterLog, tenures: &[Tenure], report: &'a Report) -> LogSummary<'a> {
        let to_json = |tenure: &Tenure| TenureJson {
            member: log.name(tenure.leader),
            term: tenure.term,
            from_unix: tenure.from.map(UnixTime),
            until_unix: tenure.until.map(UnixTime),
        };
        LogSummary {
            kind: "summary",
            system: log.system.id,
            version: log.version.as_deref(),
            members: log.members.iter().map(|&member| log.name(member)).collect(),
            leaders: tenures.iter().map(to_json).collect(),
            elections: tenures.iter().filter(|tenure| tenure.is_elected()).count(),
            leaderless_ms: u64::try_from(leaderless_time(log, tenures) / 1000).unwrap_or(0),
            causes: &report.causes,
            report: &report.lines,
            unparsed_lines: log.unparsed_lines,
            first_unix: UnixTime(log.first),
            last_unix: UnixTime(log.last),
            cause_unix: report.cause_times.iter().map(|at| at.map(UnixTime)).collect(),
            timeout_ms: log.timeout.and_then(|timeout| u64::try_from(timeout / 1000).ok()),
            violations: None,
        }
    }
}

/// A Unix time that serializes as seconds with six decimals: `1797636945.119000`.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct UnixTime(pub LogTime);

impl Serialize for UnixTime {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let sign = if self.0 < 0 { "-" } else { "" };
        let (seconds, micros) = (self.0.abs() / SECOND, self.0.abs() % SECOND);
        RawNumber(format!("{sign}{seconds}.{micros:06}")).serialize(serializer)
    }
}

impl<'de> Deserialize<'de> for UnixTime {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<UnixTime, D::Error> {
        let digits = <&RawValue>::deserialize(deserializer)?.get();
        let parse = || {
            let (whole, rest) = digits.split_once('.')?;
            let rest: LogTime = rest.get(..6)?.parse().ok()?;
            let whole: LogTime = whole.parse().ok()?;
            whole.checked_mul(SECOND)?.checked_add(if digits.starts_with('-') { -rest } else { rest })
        };
        parse().map(UnixTime).ok_or_else(|| serde::de::Error::custom("no time"))
    }
}
