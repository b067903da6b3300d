//! Choices, service regions, Patroni settings and Paxos values in the links and files recorded with release bab8b34.

use crate::cli::{replay, replay_all};
use crate::recorded::cases;

#[test]
fn links_keep_their_contents_and_events() {
    replay_all("bab8b34/links");
}

/// These carry checkpoints, and the CLI warns if any event of the replay differs.
#[test]
fn links_from_the_web_app_replay_the_same_history() {
    for case in cases("bab8b34/shared-links") {
        assert_eq!(replay(&case), "", "{}", case.name);
    }
}

#[test]
fn files_keep_their_contents_and_events() {
    replay_all("bab8b34/scenarios");
}

#[test]
fn choices_export_with_the_same_flags_and_exit_codes() {
    replay_all("bab8b34/commands");
}
