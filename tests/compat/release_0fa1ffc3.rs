//! Apps, invoices, payments, TCP, `wait` and event triggers in the links and files recorded with release 0fa1ffc3.

use crate::cli::{replay, replay_all};
use crate::recorded::cases;

#[test]
fn files_keep_their_contents_and_history() {
    replay_all("0fa1ffc3/scenarios");
}

#[test]
fn links_keep_their_contents_and_history() {
    replay_all("0fa1ffc3/links");
}

#[test]
fn links_from_the_web_app_replay_without_a_warning() {
    for case in cases("0fa1ffc3/shared-links") {
        assert_eq!(replay(&case), "", "{}", case.name);
    }
}

#[test]
fn actions_that_wait_for_events_keep_their_timing_in_links() {
    replay_all("0fa1ffc3/trigger-links");
}

mod long {
    use super::*;

    #[test]
    fn actions_that_wait_for_events_keep_their_timing_in_files() {
        replay_all("0fa1ffc3/trigger-files");
    }
}
