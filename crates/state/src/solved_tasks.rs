//! The coding tasks that the learner has solved, which are stored as IDs with spaces between them.

use crate::work_storage::{Slot, Storage};
use conclave_custom::course::Task;

pub(crate) fn slot() -> Slot {
    Slot { key: "code-course".into(), is_readable: |ids| ids.split_whitespace().all(|id| Task::by_id(id).is_some()) }
}

/// The IDs of the solved tasks, in the order in which they were solved.
pub fn ids(storage: &impl Storage) -> Vec<String> {
    with_added(storage, &[])
}

/// Marks the tasks with these IDs as solved.
pub fn add(storage: &impl Storage, ids: &[String]) {
    let all = with_added(storage, ids);
    if !all.is_empty() {
        slot().write(storage, &all.join(" "));
    }
}

fn with_added(storage: &impl Storage, added: &[String]) -> Vec<String> {
    let lists = slot().copies(storage);
    let mut ids = Vec::new();
    for task in lists.iter().chain(added).flat_map(|list| list.split_whitespace()).filter_map(Task::by_id) {
        if !ids.contains(&task.id()) {
            ids.push(task.id());
        }
    }
    ids
}
