//! Saves a run with its branches and undone actions, and restores it. Released versions have stored this text format.

use super::OpenRun;
use super::undo_groups::UndoGroups;
use conclave_engine::playback::{Branch, Recording};
use conclave_engine::scenarios::ScenarioError;
use conclave_engine::sim::Changes;
use conclave_formats::document::{Source, Wait};
use conclave_formats::link::{ShareLink, SharedRun};
use std::rc::Rc;

/// Prefix of the line that holds the redo stack.
const UNDONE_PREFIX: &str = "undone\t";

/// Prefix of the line that lists the actions to undo together.
const GROUPS_PREFIX: &str = "groups\t";

/// Prefix of each line of the scenario file that the run came from.
const SOURCE_PREFIX: &str = "source\t";

/// Prefix of the line for each `wait` in that file, which has its action's position and its delay.
const WAIT_PREFIX: &str = "wait\t";

/// The saved speed of a run that plays at Auto and stops at its key moments.
const AUTO_WITH_HOLDS: &str = "own";

const PLAYING_SUFFIX: &str = " playing";

struct SavedBranch {
    number: u32,
    name: String,
    link: ShareLink,
}

pub(super) struct Snapshot {
    current: SavedBranch,
    others: Vec<SavedBranch>,
    /// The redo stack, as the actions of a link.
    undone: Option<ShareLink>,
    source: Option<Rc<Source>>,
}

impl Snapshot {
    pub fn without_redo(self) -> Snapshot {
        Snapshot { undone: None, ..self }
    }
}

impl OpenRun {
    /// The state as lines: the URL `fragment`, the speed and play state, one line per branch (number, link and name),
    /// the redo stack, the undo groups, and the user's scenario file.
    pub fn serialize(&self, fragment: &str) -> String {
        let playing = if self.is_playing { PLAYING_SUFFIX } else { "" };
        let auto = if self.is_own_run { AUTO_WITH_HOLDS } else { "auto" };
        let speed = self.fixed_speed().map_or_else(|| auto.into(), |index| index.to_string());
        let mut text = format!("{fragment}\n{speed}{playing}");
        let snapshot = self.snapshot();
        for branch in std::iter::once(&snapshot.current).chain(&snapshot.others) {
            text += &format!("\n{}\t{}\t{}", branch.number, branch.link.encode(), branch.name);
        }
        if let Some(link) = snapshot.undone {
            text += &format!("\n{UNDONE_PREFIX}{}", link.encode());
        }
        if let Some(groups) = self.undo_groups.serialize() {
            text += &format!("\n{GROUPS_PREFIX}{groups}");
        }
        for line in self.source.iter().flat_map(|source| source.text().split('\n')) {
            text.extend(["\n", SOURCE_PREFIX, line]);
        }
        for Wait { action, delay } in self.source.iter().flat_map(|source| source.waits()) {
            text += &format!("\n{WAIT_PREFIX}{action}\t{delay}");
        }
        text
    }

    /// Restores the `text` from `serialize` if it was saved at `fragment`. Returns whether it did. A run that was
    /// playing continues if it `may_play`.
    pub fn restore(&mut self, text: &str, fragment: &str, may_play: bool) -> bool {
        let mut lines = text.lines();
        if lines.next() != Some(fragment) {
            return false;
        }
        let playback = lines.next().unwrap_or_default();
        let speed = playback.strip_suffix(PLAYING_SUFFIX).unwrap_or(playback);
        let undone = lines.clone().find_map(|line| ShareLink::parse(line.strip_prefix(UNDONE_PREFIX)?).ok());
        let groups = lines.clone().find_map(|line| line.strip_prefix(GROUPS_PREFIX)).unwrap_or_default();
        let mut branches = lines.filter_map(parse_branch);
        let Some(current) = branches.next() else { return false };
        // `lines` would drop the carriage returns of a file from Windows.
        let source: Vec<&str> = text.split('\n').filter_map(|line| line.strip_prefix(SOURCE_PREFIX)).collect();
        let waits = text.lines().filter_map(parse_wait).collect();
        let source = (!source.is_empty()).then(|| Source::restore(source.join("\n"), waits).into());
        if self.open_snapshot(Snapshot { current, others: branches.collect(), undone, source }).is_err() {
            return false;
        }
        if let Ok(speed) = speed.parse() {
            self.set_speed(speed);
        }
        self.undo_groups = UndoGroups::parse(groups);
        self.is_own_run = speed == AUTO_WITH_HOLDS;
        self.set_playing(may_play && playback.ends_with(PLAYING_SUFFIX));
        true
    }

    pub(super) fn snapshot(&self) -> Snapshot {
        let player = &self.player;
        let with_actions = |actions| Recording { scenario: player.recording().scenario.clone(), actions };
        let save = |branch: &Branch| {
            let mut link = ShareLink::from_recording(with_actions(branch.actions.clone()), branch.at);
            // Links encode the furthest step count relative to this one.
            link.moment.steps = 0;
            link.furthest = branch.furthest;
            SavedBranch { number: branch.number, name: branch.name.clone(), link }
        };
        // Links store actions in time order, and the action undone last is the earliest.
        let undone: Vec<_> = player.redo_stack().iter().rev().cloned().collect();
        Snapshot {
            current: SavedBranch {
                number: player.branch_number(),
                name: player.branch_name().into(),
                link: self.link(),
            },
            others: player.branches().iter().map(save).collect(),
            undone: (!undone.is_empty()).then(|| ShareLink::from_recording(with_actions(undone), 0)),
            source: self.source.clone(),
        }
    }

    /// Like `open_link`, but also restores the other branches, the redo stack and the user's file.
    pub(super) fn open_snapshot(&mut self, snapshot: Snapshot) -> Result<Vec<String>, ScenarioError> {
        let Snapshot { current, others, undone, source } = snapshot;
        let warnings = self.open_link(&current.link, 0, None)?;
        self.source = source;
        if let Some(SharedRun::Single(recording)) = undone.map(|link| link.shared) {
            self.player.restore_redo_stack(recording.actions.into_iter().rev().collect());
        }
        let to_branch = |saved: SavedBranch| match saved.link.shared {
            SharedRun::Single(recording) if recording.scenario == self.recording().scenario => Some(Branch {
                number: saved.number,
                at: saved.link.moment.at,
                actions: recording.actions,
                furthest: saved.link.furthest,
                name: saved.name,
            }),
            _ => None,
        };
        let branches = others.into_iter().filter_map(to_branch).collect();
        self.player.restore_branches(current.number, branches);
        self.player.rename_branch(current.number, &current.name);
        self.refresh(Changes::default());
        Ok(warnings)
    }
}

fn parse_branch(line: &str) -> Option<SavedBranch> {
    let mut fields = line.splitn(3, '\t');
    let number = fields.next()?.parse().ok()?;
    let link = ShareLink::parse(fields.next()?).ok()?;
    Some(SavedBranch { number, link, name: fields.next().unwrap_or("").into() })
}

fn parse_wait(line: &str) -> Option<Wait> {
    let (action, delay) = line.strip_prefix(WAIT_PREFIX)?.split_once('\t')?;
    Some(Wait { action: action.parse().ok()?, delay: delay.parse().ok()? })
}
