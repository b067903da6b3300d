//! Profiles of real systems such as etcd: their election algorithm, default settings, fencing and known failures.

use crate::content::{ContentError, parse_content, parse_list};
use crate::lesson::walkthrough::Walkthrough;
use serde::Deserialize;

/// An entry in the list of real systems.
#[derive(Clone, PartialEq, Eq, Debug, Deserialize)]
pub struct SystemSummary {
    pub id: String,
    pub title: String,
    pub about: String,
}

/// A setting's default value. `name` is the documented name, with a Markdown link to the source of the value.
#[derive(Clone, PartialEq, Eq, Debug, Deserialize)]
pub struct DefaultSetting {
    pub name: String,
    pub value: String,
    #[serde(default)]
    pub note: String,
}

/// A real failure reproduced as a walkthrough.
#[derive(Clone, PartialEq, Eq, Debug, Deserialize)]
pub struct CaseStudy {
    pub title: String,
    #[serde(rename = "*")]
    pub walkthrough: Walkthrough,
}

/// A page about a real system such as etcd: how it elects and fences leaders, its defaults and case studies.
#[derive(Clone, PartialEq, Eq, Debug, Deserialize)]
pub struct RealSystem {
    pub title: String,
    /// The election style: quorum-based, lease-based, ZooKeeper-based or appointed.
    pub kind: String,
    #[serde(rename = "elects")]
    pub election: String,
    pub defaults: Vec<DefaultSetting>,
    #[serde(rename = "fence")]
    pub fencing: String,
    /// The risks that the system's fencing does not cover.
    #[serde(rename = "open")]
    pub risks: String,
    #[serde(rename = "fail_over")]
    pub failover: String,
    /// A known incident and who reported it.
    #[serde(rename = "happened")]
    pub incident: String,
    #[serde(rename = "stories")]
    pub case_studies: Vec<CaseStudy>,
    #[serde(default, rename = "simplified")]
    pub simplifications: Vec<String>,
    #[serde(rename = "as_read")]
    pub based_on: String,
    #[serde(default)]
    pub sources: Vec<String>,
}

/// Parses the list of real systems from `wild/index`.
///
/// # Errors
/// The file is malformed.
pub fn parse_index(text: &str) -> Result<Vec<SystemSummary>, ContentError> {
    parse_list(text, "systems")
}

/// Parses the content file that describes one real system, such as etcd.
///
/// # Errors
/// The file is malformed.
pub fn parse_system(text: &str) -> Result<RealSystem, ContentError> {
    parse_content(text)
}
