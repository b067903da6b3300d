//! The drafts and solved tasks in an exported progress file. Learn calls this without loading the editor.

use super::draft_storage::{DRAFTS_PREFIX, DraftStorage};
use super::tasks::progress;
use crate::ui::browser::storage::saved_work;
use conclave_custom::course::Task;
use conclave_learn::CodeProgress;
use conclave_state::code_drafts::backup;

/// The solved tasks, and all code that the user has changed.
pub fn export() -> CodeProgress {
    CodeProgress { solved: progress::solved_ids(), drafts: backup::export(&DraftStorage) }
}

/// Adds the file's solved tasks and drafts. Returns whether it had any new code.
pub fn import(code: CodeProgress) -> bool {
    code.solved.iter().filter_map(|id| Task::by_id(id)).for_each(progress::mark_solved);
    backup::import(&DraftStorage, &code.drafts)
}

/// Whether closing the tab would lose code or a solved task. Tracks the answer.
pub fn has_unsaved() -> bool {
    saved_work::has_unsaved(DRAFTS_PREFIX) || progress::has_unsaved()
}
