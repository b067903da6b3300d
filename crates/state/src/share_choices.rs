//! What the user has typed or chosen in the Share dialog, by the name of each field.

use conclave_engine::scenarios::Scenario;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

/// The choices for runs before these are forgotten.
const MAX_RUNS: usize = 20;

/// The runs to which a choice applies.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub enum Reach {
    /// For choices such as a theme or a size.
    AllRuns,
    /// For choices such as a time or a caption, which would be wrong in another run.
    Run(String),
}

impl Reach {
    /// The run of `scenario`. It stays the same run when the user acts on it or edits its figure.
    pub fn run(scenario: &Scenario) -> Reach {
        let Scenario { algorithm, preset, nodes, seed, title, .. } = scenario;
        Reach::Run(format!("{} {preset} {nodes} {seed} {title}", algorithm.id()))
    }
}

#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub struct ShareChoices {
    /// The most recently changed group comes last.
    groups: Vec<(Reach, BTreeMap<String, String>)>,
}

impl ShareChoices {
    pub fn from_json(text: &str) -> Option<ShareChoices> {
        serde_json::from_str(text).ok()
    }

    pub fn to_json(&self) -> String {
        serde_json::to_string(self).unwrap_or_default()
    }

    pub fn get(&self, reach: &Reach, field: &str) -> Option<&str> {
        let (_, fields) = self.groups.iter().find(|(other, _)| other == reach)?;
        fields.get(field).map(String::as_str)
    }

    pub fn set(&mut self, reach: &Reach, field: &str, value: String) {
        let position = self.groups.iter().position(|(other, _)| other == reach);
        let mut fields = position.map(|position| self.groups.remove(position).1).unwrap_or_default();
        fields.insert(field.to_owned(), value);
        self.groups.push((reach.clone(), fields));
        let runs: Vec<usize> = (0..self.groups.len()).filter(|&index| self.groups[index].0 != Reach::AllRuns).collect();
        if runs.len() > MAX_RUNS {
            self.groups.remove(runs[0]);
        }
    }
}
