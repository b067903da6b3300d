//! The drafts and solved tasks in an exported progress file. Learn calls this without loading the editor.

use super::draft_storage::{self, DRAFTS_PREFIX, DraftStorage};
use super::tasks::progress;
use crate::ui::browser::storage::saved_work;
use crate::ui::features::work_storage::WorkStorage;
use conclave_learn::CodeProgress;
use conclave_state::code_drafts::backup;
use conclave_state::solved_tasks;

/// The solved tasks, and all code that the user has changed.
pub fn export() -> CodeProgress {
    CodeProgress { solved: solved_tasks::ids(&WorkStorage), drafts: backup::export(&DraftStorage) }
}

/// Records that the user has the result of `export` in a file, so that closing the tab can't lose it.
pub fn mark_exported(code: &CodeProgress) {
    mark_drafts_exported(code);
    progress::mark_exported();
}

fn mark_drafts_exported(code: &CodeProgress) {
    code.drafts.values().flatten().for_each(|text| draft_storage::mark_exported(text));
}

/// Adds the file's solved tasks and drafts. Returns whether it had any new code.
pub fn import(code: CodeProgress) -> bool {
    mark_drafts_exported(&code);
    solved_tasks::add(&WorkStorage, &code.solved);
    backup::import(&DraftStorage, &code.drafts)
}

/// Whether closing the tab would lose code or a solved task. Tracks the answer.
pub fn has_unsaved() -> bool {
    saved_work::has_unsaved(DRAFTS_PREFIX) || progress::has_unsaved()
}
