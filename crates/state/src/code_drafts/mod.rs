//! The code editor's drafts, which every tab shares through storage. Every key starts with `draft`, except for
//! `last-draft`.

pub mod backup;
mod draft;
mod versions;

pub use draft::Draft;

use crate::work_storage::{Slot, Storage};

/// The slots of all stored drafts and of their other versions.
pub(crate) fn slots(storage: &impl Storage) -> Vec<Slot> {
    Draft::keys(storage).iter().flat_map(|key| [draft::slot(key), versions::slot(key)]).collect()
}
