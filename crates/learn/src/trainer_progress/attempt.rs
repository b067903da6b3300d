//! What is saved of a candidate's work on one system design.

use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, BTreeSet};

/// The default is a design that the candidate hasn't started.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
#[serde(from = "StoredAttempt", into = "StoredAttempt")]
pub struct MockAttempt {
    /// The furthest that the candidate has come.
    pub(crate) place: Place,
    /// The part and the index of each rubric point that the candidate marked as covered.
    pub(crate) covered: BTreeSet<(usize, usize)>,
    /// Each version of the design, with the time of its last change. A merge keeps those of both devices.
    versions: BTreeMap<DesignVersion, u64>,
    /// Whether each answer stays hidden until the candidate has given their own, against the clock.
    pub is_timed: bool,
}

/// A greater place is further along.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Default)]
pub(crate) struct Place {
    /// 0 before the start, then the one-based number of a part, and one past the last part at the end.
    pub part: usize,
    pub screen: Screen,
    /// Whether the candidate has stopped the clock to see the answer.
    pub is_answered: bool,
    /// The wall-clock time, in seconds, at which the candidate reached the screen.
    pub started_s: u64,
}

/// One of the three screens of a part of a system design.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Screen {
    #[default]
    Choose,
    Watch,
    Say,
}

#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Debug, Default, Serialize, Deserialize)]
pub struct DesignVersion {
    /// The IDs of the options that the candidate picked, by the IDs of their parts.
    #[serde(default)]
    pub picks: BTreeMap<String, String>,
    /// The IDs of the values that the candidate set on the scorecard, by the IDs of their switches.
    #[serde(default)]
    pub switches: BTreeMap<String, String>,
}

impl MockAttempt {
    fn oldest_first(&self) -> Vec<(u64, &DesignVersion)> {
        let sorted: BTreeSet<_> = self.versions.iter().map(|(version, &changed_s)| (changed_s, version)).collect();
        sorted.into_iter().collect()
    }

    /// The latest version. Where it has no pick for a part, it takes one from an older version.
    pub fn current_version(&self) -> DesignVersion {
        let mut current = DesignVersion::default();
        for (_, version) in self.oldest_first() {
            current.picks.extend(version.picks.clone());
            current.switches.clone_from(&version.switches);
        }
        current
    }

    /// The versions with a choice that the current one lacks, latest first.
    pub fn other_versions(&self) -> Vec<DesignVersion> {
        let current = self.current_version();
        let differs = |version: &&DesignVersion| {
            version.switches != current.switches
                || version.picks.iter().any(|(part, option)| current.picks.get(part) != Some(option))
        };
        self.oldest_first().into_iter().rev().map(|(_, version)| version).filter(differs).cloned().collect()
    }

    /// Makes `version` the current one, and keeps the others. `now` is the wall-clock time in seconds.
    pub fn add_version(&mut self, version: DesignVersion, now: u64) {
        // Another version may come from a device whose clock is ahead.
        let changed_s = self.versions.values().map(|changed_s| changed_s.saturating_add(1)).fold(now, u64::max);
        self.versions.insert(version, changed_s);
    }

    pub(crate) fn replace_current_version(&mut self, version: DesignVersion, now: u64) {
        let others = self.other_versions();
        self.add_version(version.clone(), now);
        self.versions.retain(|kept, _| *kept == version || others.contains(kept));
    }

    pub(super) fn merge(&mut self, other: MockAttempt) {
        self.place = self.place.max(other.place);
        self.covered.extend(other.covered);
        self.is_timed |= other.is_timed;
        other.versions.into_iter().for_each(|(version, changed_s)| self.merge_version(version, changed_s));
    }

    fn merge_version(&mut self, version: DesignVersion, changed_s: u64) {
        if version == DesignVersion::default() {
            return;
        }
        let known_s = self.versions.entry(version).or_default();
        *known_s = changed_s.max(*known_s);
    }
}

#[derive(Serialize, Deserialize)]
struct StoredAttempt {
    part: usize,
    #[serde(default)]
    screen: Option<Screen>,
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    answered: bool,
    /// The covered points of each part.
    covered: Vec<BTreeSet<usize>>,
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    picks: BTreeMap<String, String>,
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    switches: BTreeMap<String, String>,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    older: Vec<StoredVersion>,
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    timed: bool,
    started_s: u64,
    updated_s: u64,
}

#[derive(Default, Serialize, Deserialize)]
struct StoredVersion {
    design: DesignVersion,
    updated_s: u64,
}

impl From<StoredAttempt> for MockAttempt {
    fn from(stored: StoredAttempt) -> MockAttempt {
        // An attempt from a release without screens has a checklist for each part whose answer it has shown.
        let has_shown_answer = (1..=stored.covered.len()).contains(&stored.part);
        let screen = stored.screen.unwrap_or(if has_shown_answer { Screen::Say } else { Screen::Choose });
        let parts = stored.covered.into_iter().enumerate();
        let mut attempt = MockAttempt {
            place: Place { part: stored.part, screen, is_answered: stored.answered, started_s: stored.started_s },
            covered: parts.flat_map(|(part, points)| points.into_iter().map(move |point| (part, point))).collect(),
            versions: BTreeMap::new(),
            is_timed: stored.timed,
        };
        attempt.merge_version(DesignVersion { picks: stored.picks, switches: stored.switches }, stored.updated_s);
        stored.older.into_iter().for_each(|older| attempt.merge_version(older.design, older.updated_s));
        attempt
    }
}

impl From<MockAttempt> for StoredAttempt {
    fn from(attempt: MockAttempt) -> StoredAttempt {
        let store = |(updated_s, design): (u64, &DesignVersion)| StoredVersion { design: design.clone(), updated_s };
        let mut older: Vec<_> = attempt.oldest_first().into_iter().map(store).collect();
        let latest = older.pop().unwrap_or_default();
        let mut covered = Vec::new();
        for (part, point) in attempt.covered {
            covered.resize(part + 1, BTreeSet::new());
            covered[part].insert(point);
        }
        StoredAttempt {
            part: attempt.place.part,
            screen: Some(attempt.place.screen),
            answered: attempt.place.is_answered,
            covered,
            picks: latest.design.picks,
            switches: latest.design.switches,
            older,
            timed: attempt.is_timed,
            started_s: attempt.place.started_s,
            updated_s: latest.updated_s,
        }
    }
}
