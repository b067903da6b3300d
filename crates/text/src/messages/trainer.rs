//! Formats text for the Trainer.

use crate::t;

/// The file name for downloading the learner's progress in lessons, exercises and interview practice.
pub const FILE_NAME: &str = "conclave-trainer.json";

pub fn columns() -> [&'static str; 4] {
    [
        t!("trainer-column-category"),
        t!("trainer-column-seen"),
        t!("trainer-column-correct"),
        t!("trainer-column-missed"),
    ]
}

/// The rows of the learner's progress table, as (prefix of the saved progress keys, label) pairs.
pub fn rows() -> [(&'static str, &'static str); 4] {
    [
        ("interview/", t!("trainer-row-interview")),
        ("practice/", t!("trainer-row-practice")),
        ("exercise/", t!("trainer-row-exercises")),
        ("lesson/", t!("trainer-row-lessons")),
    ]
}

pub fn due_later(count: usize) -> String {
    if count == 0 { String::new() } else { t!("trainer-due-later", count) }
}
