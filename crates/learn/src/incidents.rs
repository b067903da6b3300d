//! Troubleshooting guides for common production incidents. Each borrows its runs and settings from a real system's page
//! or from an interview card.

use crate::content::{ContentError, parse_content, parse_list};
use crate::lesson::walkthrough::Walkthrough;
use crate::real_systems::{CaseStudy, DefaultSetting};
use serde::Deserialize;

#[derive(Clone, PartialEq, Eq, Debug, Deserialize)]
pub struct Incident {
    pub id: String,
    /// The incident's title, which states the symptom as an operator would report it.
    pub title: String,
    pub about: String,
    /// The file in `assets/` that holds the simulations of this incident, without its extension: `wild/etcd`.
    pub from: String,
    /// Index, in the content file `from`, of the run that reproduces the incident. `fixed_run` is the index of the same
    /// situation with the remedy applied.
    pub run: usize,
    #[serde(rename = "mended")]
    pub fixed_run: Option<usize>,
    #[serde(default, rename = "look")]
    pub checks: Vec<String>,
    #[serde(rename = "change")]
    pub remedies: Vec<Remedy>,
    /// Id of a lab experiment that compares the remedies, or empty.
    #[serde(default)]
    pub lab: String,
    /// The `conclave-cli log` command line for this system's logs, or empty if they are not supported.
    #[serde(default, rename = "log")]
    pub log_command: String,
}

#[derive(Clone, PartialEq, Eq, Debug, Deserialize)]
pub struct Remedy {
    /// The name, in the real system, of the setting to change in order to prevent the incident.
    pub name: String,
    #[serde(rename = "to")]
    pub advice: String,
}

/// The data that an incident page takes from another content file: guided replays as (title, walkthrough), and the real
/// system's settings as (name with documentation link, default value).
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct IncidentSource {
    pub runs: Vec<(String, Walkthrough)>,
    pub settings: Vec<(String, String)>,
}

/// Parses the list of outage case studies from `incidents/index`.
///
/// # Errors
/// The file is malformed.
pub fn parse_incidents(text: &str) -> Result<Vec<Incident>, ContentError> {
    parse_list(text, "incidents")
}

/// A content file that supplies an incident's runs: either a real system's profile, with case studies and settings, or
/// an interview question, which is a single case study.
#[derive(Deserialize)]
struct SourceFile {
    #[serde(rename = "stories")]
    case_studies: Option<Vec<CaseStudy>>,
    #[serde(default)]
    defaults: Vec<DefaultSetting>,
}

/// Extracts the simulations and default settings that an incident page shows from the JSON of a real system's page or
/// of an interview question.
///
/// # Errors
/// The file is malformed.
pub fn parse_incident_source(text: &str) -> Result<IncidentSource, ContentError> {
    let SourceFile { case_studies, defaults } = parse_content(text)?;
    let case_studies = case_studies.map_or_else(|| parse_content(text).map(|card: CaseStudy| vec![card]), Ok)?;
    Ok(IncidentSource {
        runs: case_studies.into_iter().map(|CaseStudy { title, walkthrough }| (title, walkthrough)).collect(),
        settings: defaults.into_iter().map(|DefaultSetting { name, value, .. }| (name, value)).collect(),
    })
}

impl IncidentSource {
    /// Finds a setting by its name in the real system. Returns (name as a Markdown link, default value).
    pub fn setting(&self, name: &str) -> Option<&(String, String)> {
        let link_prefix = format!("[{name}](");
        self.settings.iter().find(|(label, _)| label == name || label.starts_with(&link_prefix))
    }
}
