//! The JSON lines of a trace and its summary, in the form in which they are read back.

use crate::report::{Citation, GroupSummary, UnixTime, UnusedFileSummary};
use crate::split::KnownDate;
use serde::Deserialize;
use std::borrow::Cow;

/// One event in a trace, the JSON lines that log analysis produces. Missing fields get their defaults.
#[derive(Deserialize, Default)]
#[serde(default)]
pub struct EventJson<'a> {
    pub at_us: u64,
    pub event: u64,
    #[serde(borrow)]
    pub kind: Cow<'a, str>,
    #[serde(borrow)]
    pub member: Cow<'a, str>,
    #[serde(borrow)]
    pub role: Cow<'a, str>,
    #[serde(borrow, rename = "tale")]
    pub name: Cow<'a, str>,
    #[serde(rename = "reign")]
    pub term: Option<u64>,
    pub numbers: [u64; 3],
    pub peer: Option<String>,
    pub follows: Option<String>,
    pub reason: Option<String>,
    pub already: bool,
    #[serde(rename = "own_reign")]
    pub own_term: bool,
    pub pre_vote: bool,
    pub inferred: bool,
    pub cause: Option<u64>,
    pub file: Option<String>,
    pub line: Option<u32>,
}

#[derive(Deserialize)]
pub struct SummaryJson {
    pub system: String,
    pub version: Option<String>,
    #[serde(default)]
    pub members: Vec<String>,
    #[serde(default)]
    pub elections: u64,
    #[serde(default)]
    pub leaderless_ms: u64,
    #[serde(default, rename = "cause")]
    pub causes: Vec<String>,
    #[serde(default)]
    pub cause_unix: Vec<Option<UnixTime>>,
    #[serde(default, rename = "story")]
    pub report: Vec<String>,
    #[serde(default, rename = "unread_lines")]
    pub unparsed_lines: u64,
    pub first_unix: UnixTime,
    pub last_unix: UnixTime,
    #[serde(default)]
    pub known_date: KnownDate,
    #[serde(default)]
    pub zone_assumed: bool,
    #[serde(default)]
    pub timeout_ms: Option<u64>,
    #[serde(default)]
    pub excerpt: bool,
    #[serde(default)]
    pub citations: Vec<Vec<Citation>>,
    #[serde(default)]
    pub diagnosis: Option<ObservedDiagnosis>,
    #[serde(default)]
    pub nearby_warnings: Vec<ObservedWarning>,
    #[serde(default)]
    pub group: Option<String>,
    #[serde(default)]
    pub groups: Vec<GroupSummary>,
    #[serde(default)]
    pub unused_files: Vec<UnusedFileSummary>,
}

/// The likely cause of an incident and what to check next, as given in the summary.
#[derive(Clone, PartialEq, Eq, Debug, Default, Deserialize)]
#[serde(default)]
pub struct ObservedDiagnosis {
    /// An ID such as `slow_disk`, or `unknown`.
    pub cause: String,
    pub text: String,
    /// The start of `text`, up to the likely cause. Traces from older releases have none.
    pub lead: String,
    pub lines: Vec<Citation>,
    pub checks: Vec<ObservedCheck>,
    /// The URL fragment of a simulation of this cause.
    pub simulation: Option<String>,
    /// A sentence that says which log would settle the cause.
    pub missing: Option<String>,
    /// Further causes that the lines support.
    pub also: Vec<ObservedCause>,
}

impl ObservedDiagnosis {
    /// Splits the text into its lead, which may be empty, and the details.
    pub fn split_lead(&self) -> (&str, &str) {
        self.text.strip_prefix(&self.lead).map_or(("", &self.text), |details| (&self.lead, details))
    }
}

/// A metric or setting to check, with the URL of the documentation that describes it.
#[derive(Clone, PartialEq, Eq, Debug, Default, Deserialize)]
#[serde(default)]
pub struct ObservedCheck {
    pub text: String,
    pub source: String,
}

/// A contributing cause of an incident, with the lines that support it.
#[derive(Clone, PartialEq, Eq, Debug, Default, Deserialize)]
#[serde(default)]
pub struct ObservedCause {
    pub cause: String,
    pub text: String,
    pub lines: Vec<Citation>,
}

/// A quoted warning that was logged close to an incident without a known cause.
#[derive(Clone, PartialEq, Eq, Debug, Default, Deserialize)]
#[serde(default)]
pub struct ObservedWarning {
    pub text: String,
    pub lines: Vec<Citation>,
}
