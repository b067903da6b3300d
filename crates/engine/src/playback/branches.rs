//! Branching: acting in the past saves the old future as a branch that the user can name and switch back to.

use super::bounded_seek::{Seek, SeekTarget};
use super::player::{Moment, Player};
use super::recording::UserAction;
use crate::sim::Micros;

/// Maximum number of saved branches (alternative versions of a run). Beyond it, the oldest is evicted.
const MAX_BRANCHES: usize = 26;

/// Maximum length of a branch name. Longer names are truncated.
const MAX_NAME_CHARS: usize = 40;

/// An alternative version of the run, saved when the user rewound and then took a different action.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Branch {
    /// Identifies this branch (an alternative version of the run) within a session, starting at 0.
    pub number: u32,
    /// Simulated time at which this version of the run diverges from the one that replaced it.
    pub at: Micros,
    pub actions: Vec<UserAction>,
    /// The furthest position that playback has reached on this branch.
    pub furthest: Moment,
    /// The user's name for this branch (an alternative version of the run), or empty if it has none.
    pub name: String,
}

#[derive(Default)]
pub(super) struct Branches {
    list: Vec<Branch>,
    /// ID of the branch (version of the run) that is being played.
    current: u32,
    name: String,
    /// The highest branch number assigned so far.
    last_number: u32,
}

impl Branches {
    /// Archives the version of the run being played as a branch that diverges at time `at`.
    fn save(&mut self, at: Micros, actions: Vec<UserAction>, furthest: Moment) {
        if self.list.len() == MAX_BRANCHES {
            self.list.remove(0);
        }
        let name = std::mem::take(&mut self.name);
        self.list.push(Branch { number: self.current, at, actions, furthest, name });
    }
}

impl Player {
    /// The saved alternative versions of the run, in the order in which the user left them.
    pub fn branches(&self) -> &[Branch] {
        &self.branches.list
    }

    /// The user's name for the branch (version of the run) being played, or empty if it has none.
    pub fn branch_name(&self) -> &str {
        &self.branches.name
    }

    /// ID of the branch (version of the run) that is being played.
    pub fn branch_number(&self) -> u32 {
        self.branches.current
    }

    /// Renames the branch (version of the run) with ID `number`. An empty name restores its default, a letter.
    pub fn rename_branch(&mut self, number: u32, name: &str) {
        let name: String = name.trim().chars().filter(|ch| !ch.is_control()).take(MAX_NAME_CHARS).collect();
        if number == self.branches.current {
            self.branches.name = name;
        } else if let Some(branch) = self.branches.list.iter_mut().find(|branch| branch.number == number) {
            branch.name = name;
        }
    }

    /// Restores the inactive branches and the active branch number from an earlier player of the same scenario.
    pub fn restore_branches(&mut self, current: u32, branches: Vec<Branch>) {
        self.branches.current = current;
        self.branches.last_number = branches.iter().map(|branch| branch.number).fold(current, u32::max);
        self.branches.list = branches;
        self.branches.list.truncate(MAX_BRANCHES);
    }

    /// Saves the active branch, starts a new one at the current moment, and returns the saved branch's number.
    pub(super) fn branch_here(&mut self) -> u32 {
        let previous = self.branches.current;
        let actions = self.recording.actions.clone();
        self.branches.save(self.now(), actions, self.furthest);
        self.branches.last_number += 1;
        self.branches.current = self.branches.last_number;
        previous
    }

    /// Saves the active branch and switches to branch `number`. Returns the seek back to the current time, or as far
    /// as that branch got, or `None` if there is no such branch.
    pub fn switch_branch(&mut self, number: u32) -> Option<Seek> {
        let index = self.branches.list.iter().position(|branch| branch.number == number)?;
        let branch = self.branches.list.remove(index);
        let to = self.now().min(branch.furthest.at);
        let current_actions = std::mem::take(&mut self.recording.actions);
        self.branches.save(branch.at, current_actions.clone(), self.furthest);
        self.branches.current = branch.number;
        self.branches.name = branch.name;
        self.redo_stack.clear();
        self.replace_actions(&current_actions, branch.actions);
        self.furthest = branch.furthest;
        Some(self.begin_seek(SeekTarget::At(to)))
    }
}
