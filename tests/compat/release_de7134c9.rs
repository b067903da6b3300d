//! IDs, initial logs, steps, placeholders and Patroni's replicas in the links and files recorded with release de7134c9.

use crate::cli::{replay, replay_all};
use crate::recorded::cases;

#[test]
fn links_keep_their_contents_and_events() {
    replay_all("de7134c9/links");
}

/// These carry checkpoints, and the CLI warns if any event of the replay differs.
#[test]
fn links_from_the_web_app_replay_the_same_history() {
    for case in cases("de7134c9/shared-links") {
        assert_eq!(replay(&case), "", "{}", case.name);
    }
}

#[test]
fn files_keep_their_contents_and_events() {
    replay_all("de7134c9/scenarios");
}

#[test]
fn placeholders_steps_experiments_and_questions_work_with_the_same_commands() {
    replay_all("de7134c9/commands");
}
