//! The counterexample search's progress and time limit, and its options.

use serde::{Deserialize, Serialize};

/// Time limit for one search. The user can extend it by the same amount.
const SEARCH_BUDGET_MS: f64 = 60_000.0;

#[derive(Clone, Copy, Default)]
pub struct SearchProgress {
    runs: u64,
    elapsed_ms: f64,
    /// The wall-clock time at which the search would have started if it had never paused.
    started_ms: f64,
    limit_ms: f64,
}

impl SearchProgress {
    /// Starts or continues the search with a fresh time limit.
    pub fn resume(&mut self, now_ms: f64) {
        self.started_ms = now_ms - self.elapsed_ms;
        self.limit_ms = self.elapsed_ms + SEARCH_BUDGET_MS;
    }

    pub fn add_runs(&mut self, runs: u64, now_ms: f64) {
        self.runs += runs;
        self.elapsed_ms = now_ms - self.started_ms;
    }

    /// The number of runs tried and the elapsed milliseconds.
    pub fn totals(self) -> (u64, f64) {
        (self.runs, self.elapsed_ms)
    }

    pub fn is_out_of_time(self) -> bool {
        self.elapsed_ms > self.limit_ms
    }
}

/// What the user has chosen in the search dialog.
#[derive(Clone, Default, PartialEq, Debug, Serialize, Deserialize)]
#[serde(default)]
pub struct SearchOptions {
    /// The chosen condition in scenario file syntax, or `None` if the user types their own.
    pub preset_goal: Option<String>,
    /// The user's own condition, which is kept while a preset is chosen.
    pub custom_goal: String,
    pub faults: AllowedFaults,
}

impl SearchOptions {
    pub fn parse(saved: &str) -> Option<SearchOptions> {
        serde_json::from_str(saved).ok()
    }

    pub fn serialize(&self) -> String {
        serde_json::to_string(self).expect("strings serialize")
    }

    pub fn goal(&self) -> &str {
        self.preset_goal.as_deref().unwrap_or(&self.custom_goal)
    }

    /// Switches to the user's own condition, which starts out as a copy of the preset.
    pub fn use_custom_goal(&mut self) {
        if let Some(preset) = self.preset_goal.take()
            && self.custom_goal.is_empty()
        {
            self.custom_goal = preset;
        }
    }
}

/// The groups of actions that the search may inject, initially all. A group is a comma-separated list of actions.
#[derive(Clone, Default, PartialEq, Debug, Serialize, Deserialize)]
pub struct AllowedFaults {
    excluded: Vec<String>,
}

impl AllowedFaults {
    pub fn allows_all(&self) -> bool {
        self.excluded.is_empty()
    }

    pub fn allows(&self, group: &str) -> bool {
        !self.excluded.iter().any(|other| other == group)
    }

    pub fn toggle(&mut self, group: &str) {
        if self.allows(group) {
            self.excluded.push(group.into());
        } else {
            self.excluded.retain(|other| other != group);
        }
    }

    /// The allowed actions among `groups`, separated by commas. Empty if there is no restriction.
    pub fn to_list(&self, groups: &[&str]) -> String {
        if self.allows_all() {
            return String::new();
        }
        // Client requests are always allowed.
        let mut allowed = vec!["request"];
        allowed.extend(groups.iter().filter(|group| self.allows(group)));
        allowed.join(", ")
    }
}
