//! The shared list of versions, and one tab's place in it.

use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};

pub trait Work: Clone + PartialEq + Serialize + DeserializeOwned {
    /// Whether the two differ only in what the user wouldn't miss, such as the playback position.
    fn is_same_version(&self, other: &Self) -> bool {
        self == other
    }
}

/// The versions in the order in which they were last edited. Each is stored as a line of JSON.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Versions<T> {
    list: Vec<T>,
    /// These lines are written back unchanged.
    unreadable: Vec<String>,
}

impl<T: Work> Versions<T> {
    /// Merges the stored `copies` of a list, of which later ones take precedence.
    pub fn parse(copies: impl IntoIterator<Item = String>) -> Versions<T> {
        let mut versions = Versions { list: Vec::new(), unreadable: Vec::new() };
        for copy in copies {
            for line in copy.lines() {
                match serde_json::from_str(line) {
                    Ok(work) => versions.push(work),
                    Err(_) if versions.unreadable.iter().any(|known| known == line) => {}
                    Err(_) => versions.unreadable.push(line.into()),
                }
            }
        }
        versions
    }

    pub fn serialize(&self) -> String {
        let readable = self.list.iter().filter_map(|work| serde_json::to_string(work).ok());
        self.unreadable.iter().cloned().chain(readable).collect::<Vec<_>>().join("\n")
    }

    pub fn newest_first(&self) -> impl Iterator<Item = &T> {
        self.list.iter().rev()
    }

    fn remove(&mut self, work: &T) {
        self.list.retain(|other| !other.is_same_version(work));
    }

    fn push(&mut self, work: T) {
        self.remove(&work);
        self.list.push(work);
    }
}

/// The version that one tab shows.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct TabVersion<T> {
    /// `None` while the page is untouched.
    work: Option<T>,
    /// Whether this tab added the version, so that its next edit replaces it.
    is_own: bool,
}

impl<T: Work> TabVersion<T> {
    /// Continues where the tab was according to `stored`, or else shows the newest version.
    pub fn open(stored: Option<&str>, versions: &Versions<T>) -> TabVersion<T> {
        let newest = || TabVersion { work: versions.list.last().cloned(), is_own: false };
        stored.and_then(|text| serde_json::from_str(text).ok()).unwrap_or_else(newest)
    }

    pub fn to_json(&self) -> String {
        serde_json::to_string(self).unwrap_or_default()
    }

    pub fn work(&self) -> Option<&T> {
        self.work.as_ref()
    }

    pub fn shows(&self, work: &T) -> bool {
        self.work.as_ref().is_some_and(|shown| shown.is_same_version(work))
    }

    /// Leaves the current version in the list, whatever is saved next.
    pub fn set_aside(&mut self) {
        self.is_own = false;
    }

    /// Records that the tab now shows `work`.
    pub fn save(&mut self, versions: &mut Versions<T>, work: Option<T>) {
        let is_edit = !work.as_ref().is_some_and(|work| self.shows(work));
        if is_edit && let Some(previous) = self.work.as_ref().filter(|_| self.is_own) {
            versions.remove(previous);
        }
        self.work.clone_from(&work);
        let Some(work) = work else { return };
        let listed = versions.list.iter_mut().find(|other| other.is_same_version(&work));
        if is_edit {
            self.is_own = listed.is_none();
        }
        match listed {
            Some(listed) if !is_edit => *listed = work,
            _ => versions.push(work),
        }
    }
}
