//! Remembers the solved tasks in local storage.

use crate::ui::browser::storage::{leave_guard, saved_work, storage_key};
use conclave_custom::course::Task;

/// Holds the IDs of the solved tasks, separated by spaces.
const STORAGE_KEY: &str = storage_key!("code-course");

/// The IDs of the solved tasks, in the order in which they were solved.
pub fn solved_ids() -> Vec<String> {
    let mut ids = Vec::new();
    for id in saved_work::copies(STORAGE_KEY).collect::<Vec<_>>().join(" ").split_whitespace().map(String::from) {
        if !ids.contains(&id) {
            ids.push(id);
        }
    }
    ids
}

pub fn is_solved(task: Task) -> bool {
    solved_ids().contains(&task.id())
}

pub fn mark_solved(task: Task) {
    let mut ids = solved_ids();
    if !ids.contains(&task.id()) {
        ids.push(task.id());
    }
    saved_work::write(STORAGE_KEY, &ids.join(" "));
}

/// Whether closing the tab would lose a solved task. Tracks the answer.
pub fn has_unsaved() -> bool {
    saved_work::has_unsaved(STORAGE_KEY)
}

/// Records that the user has the solved tasks in a file.
pub fn mark_exported() {
    leave_guard::release(STORAGE_KEY);
}

pub fn task_url(task: Task) -> String {
    format!("#/play/custom?task={}", task.id())
}

/// Opens Learn, scrolled to the list of tasks.
pub const ALL_TASKS_URL: &str = "#/learn?section=code";
