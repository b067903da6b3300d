//! The drafts and solved tasks in an exported progress file. Learn calls this without loading the editor.

use super::course::progress;
use super::draft::{self, Draft};
use super::draft_versions;
use crate::ui::browser::storage::saved_work;
use conclave_custom::course::Task;
use conclave_learn::CodeProgress;

/// The file's name for every draft that doesn't belong to a task.
const FREE_DRAFT_NAME: &str = "free";

fn is_task_draft(key: &str) -> bool {
    Task::ALL.into_iter().any(|task| task.draft_key() == key)
}

/// The solved tasks, and all code that the user has changed.
pub fn export() -> CodeProgress {
    let mut code = CodeProgress { solved: progress::solved_ids(), ..CodeProgress::default() };
    for key in Draft::keys() {
        let edited = Draft::saved(&key).filter(|draft| draft.text != draft.starter).map(|draft| draft.text);
        // The copy of a script from a link or file can't be opened without its source, so it joins the free draft.
        let name = if is_task_draft(&key) { &key } else { FREE_DRAFT_NAME };
        for text in edited.into_iter().chain(draft_versions::list(&key)) {
            let versions = code.drafts.entry(name.into()).or_default();
            if !versions.contains(&text) {
                versions.push(text);
            }
        }
    }
    code
}

/// Adds the file's solved tasks and drafts. Returns whether it had any new code.
///
/// The code becomes other versions of the drafts. It replaces nothing, and doesn't run before the user has seen it.
pub fn import(code: CodeProgress) -> bool {
    code.solved.iter().filter_map(|id| Task::by_id(id)).for_each(progress::mark_solved);
    let (known, mut has_new_code) = (export().drafts, false);
    for (name, versions) in &code.drafts {
        let key = if is_task_draft(name) { name } else { "" };
        for text in versions.iter().filter(|text| known.get(name).is_none_or(|known| !known.contains(text))) {
            draft_versions::add(key, text);
            has_new_code = true;
        }
    }
    has_new_code
}

/// Whether closing the tab would lose code or a solved task. Tracks the answer.
pub fn has_unsaved() -> bool {
    saved_work::has_unsaved(draft::COMMON_PREFIX) || progress::has_unsaved()
}
