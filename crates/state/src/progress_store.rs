//! Keeps the learner's progress in storage, together with what they have deleted, so that they can restore it.
//!
//! Every change starts from the stored progress, so tabs don't overwrite each other. `now_s` is the wall-clock time.

use crate::unfinished::backup as exercises;
use crate::work_storage::{Slot, Storage};
use conclave_learn::TrainerProgress;
use conclave_learn::course::GUIDE_KEY;

const PROGRESS_KEY: &str = "trainer";
const DELETED_PREFIX: &str = "trainer.deleted.";
/// The guide is a static page, which only sets this flag. It moves into the progress on the next save.
const GUIDE_FLAG_KEY: &str = "guide-read";

/// A way to delete progress. Each has its own undo.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Deletion {
    /// All progress, and the answers to exercises.
    All,
    PracticeScore,
    /// Starting the study plan with this ID over.
    Plan(String),
    /// Starting the design with this ID over.
    Design(String),
}

impl Deletion {
    fn slot(&self) -> Slot {
        progress_slot(match self {
            Deletion::All => format!("{DELETED_PREFIX}all"),
            Deletion::PracticeScore => format!("{DELETED_PREFIX}score"),
            Deletion::Plan(id) => format!("{DELETED_PREFIX}plan.{id}"),
            Deletion::Design(id) => format!("{DELETED_PREFIX}design.{id}"),
        })
    }
}

fn progress_slot(key: String) -> Slot {
    Slot { key, is_readable: |text| TrainerProgress::read(text).is_ok_and(|read| read.is_complete) }
}

/// Earlier releases kept the practice score here. It too moves into the progress on the next save.
fn legacy_score_slot() -> Slot {
    Slot { key: "practice".into(), is_readable: |score| TrainerProgress::parse_legacy_score(score).is_some() }
}

fn deleted_slots(storage: &impl Storage) -> Vec<Slot> {
    storage.keys_after(DELETED_PREFIX).iter().map(|name| progress_slot(format!("{DELETED_PREFIX}{name}"))).collect()
}

pub(crate) fn slots(storage: &impl Storage) -> Vec<Slot> {
    [progress_slot(PROGRESS_KEY.into()), legacy_score_slot()].into_iter().chain(deleted_slots(storage)).collect()
}

fn read(storage: &impl Storage, slot: &Slot) -> TrainerProgress {
    let mut progress = TrainerProgress::default();
    for copy in slot.copies(storage).iter().filter_map(|text| TrainerProgress::read(text).ok()) {
        progress.merge(copy.progress);
    }
    progress
}

/// The stored progress, as far as it can be read.
pub fn load(storage: &impl Storage, now_s: u64) -> TrainerProgress {
    let mut progress = read(storage, &progress_slot(PROGRESS_KEY.into()));
    for score in legacy_score_slot().copies(storage) {
        progress.absorb_legacy_score(&score);
    }
    if storage.saved(GUIDE_FLAG_KEY).is_some() {
        progress.record_finished(GUIDE_KEY, now_s);
    }
    progress
}

/// Returns whether the progress will outlast the tab.
fn save(storage: &impl Storage, progress: &TrainerProgress) -> bool {
    let slot = progress_slot(PROGRESS_KEY.into());
    if *progress == TrainerProgress::default() {
        slot.remove(storage);
    } else if !slot.write(storage, &progress.to_json()) {
        return false;
    }
    legacy_score_slot().remove(storage);
    storage.remove(GUIDE_FLAG_KEY);
    true
}

/// Changes the stored progress. Returns whether the change will outlast the tab.
pub fn update(storage: &impl Storage, now_s: u64, change: impl FnOnce(&mut TrainerProgress)) -> bool {
    let mut progress = load(storage, now_s);
    change(&mut progress);
    save(storage, &progress)
}

/// Deletes the progress that `remove` takes out and returns. It is kept with that of earlier deletions of this kind.
pub fn delete(
    storage: &impl Storage,
    now_s: u64,
    deletion: &Deletion,
    remove: impl FnOnce(&mut TrainerProgress) -> TrainerProgress,
) {
    let mut deleted = read(storage, &deletion.slot());
    update(storage, now_s, |progress| deleted.merge(remove(progress)));
    if deleted != TrainerProgress::default() {
        deletion.slot().write(storage, &deleted.to_json());
    }
    if *deletion == Deletion::All {
        exercises::delete_answers(storage);
    }
}

pub fn can_undo(storage: &impl Storage, deletion: &Deletion) -> bool {
    !deletion.slot().copies(storage).is_empty() || *deletion == Deletion::All && exercises::has_deleted_answers(storage)
}

/// Merges the deleted progress with what the learner has earned since.
pub fn undo(storage: &impl Storage, now_s: u64, deletion: &Deletion) {
    if *deletion == Deletion::All {
        exercises::restore_answers(storage);
    }
    let deleted = read(storage, &deletion.slot());
    // Storage may have room for only one copy.
    deletion.slot().remove(storage);
    if !update(storage, now_s, |progress| progress.merge(deleted.clone())) {
        deletion.slot().write(storage, &deleted.to_json());
    }
}

/// Makes every deletion permanent.
pub fn forget_deleted(storage: &impl Storage) {
    deleted_slots(storage).iter().for_each(|slot| slot.remove(storage));
    exercises::forget_deleted_answers(storage);
}
