//! The JSON lines of a trace and its summary, in the form in which they are read back.

use crate::report::UnixTime;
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
    pub timeout_ms: Option<u64>,
}
