//! Remembers the solved tasks in local storage.

use crate::ui::browser::storage::{leave_guard, saved_work, storage_key};
use crate::ui::features::work_storage::WorkStorage;
use conclave_custom::course::Task;
use conclave_state::solved_tasks;

const STORAGE_KEY: &str = storage_key!("code-course");

pub fn is_solved(task: Task) -> bool {
    solved_tasks::ids(&WorkStorage).contains(&task.id())
}

pub fn mark_solved(task: Task) {
    solved_tasks::add(&WorkStorage, &[task.id()]);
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
