//! Formats text for the Trainer.

use crate::t;

/// The file name for downloading the learner's progress in lessons, exercises and interview practice.
pub const FILE_NAME: &str = "conclave-trainer.json";
/// The name of the export of saved work that can't be read.
pub const RAW_FILE_NAME: &str = "conclave-unreadable.json";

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

/// Announces a review of `count` cards that is due in `wait_s` seconds.
pub fn next_review(count: usize, wait_s: u64) -> String {
    let minutes = wait_s.div_ceil(60);
    let hours = (minutes + 30) / 60;
    let wait = match (minutes, hours) {
        (0, _) => return t!("review-due", count),
        (..60, _) => t!("review-in-minutes", minutes),
        (_, ..24) => t!("review-in-hours", hours),
        _ => t!("review-in-days", days = (hours + 12) / 24),
    };
    t!("review-later", count, wait)
}
