//! Reads the story of a run as Play shows it.

use crate::failover::helpers::{full_text, words};
use conclave_engine::playback::player::Player;
use conclave_text::answers::{answer, earlier_accounts};

pub const CLUSTERS: [&str; 13] = [
    "raft",
    "raft, settings: {preset: etcd}",
    "paxos",
    "paxos, settings: {preset: single_decree}",
    "zab",
    "bully",
    "ring",
    "zookeeper",
    "lease",
    "kafka",
    "kafka, settings: {acks_all: false}",
    "lease, settings: {preset: patroni}",
    "lease, settings: {preset: patroni, synchronous_mode: true}",
];

/// The title and the rows.
pub fn story(player: &Player) -> String {
    let headline = answer(&words(player), player.sim());
    format!("{}\n{}", headline.story_title(), headline.account.as_ref().map(full_text).unwrap_or_default())
}

/// The folded lines. One that tells of damage begins with "!".
pub fn earlier(player: &Player) -> Vec<String> {
    let accounts = earlier_accounts(&words(player), player.sim(), 50).accounts;
    accounts.iter().map(|it| format!("{}{} {}", if it.has_damage { "!" } else { "" }, it.action, it.result)).collect()
}

/// Checks that the story has these parts, in order.
#[track_caller]
pub fn assert_story(player: &Player, parts: &[&str]) {
    assert_short(player);
    let text = story(player);
    let mut rest = text.as_str();
    for part in parts {
        let Some((_, after)) = rest.split_once(part) else { panic!("no \"{part}\" in its place in:\n{text}") };
        rest = after;
    }
}

/// A row is a title and one sentence, with at most one time.
#[track_caller]
pub fn assert_short(player: &Player) {
    let Some(account) = answer(&words(player), player.sim()).account else { return };
    let context = || format!("{}\n{:?}", story(player), player.recording().actions);
    assert!(account.rows.len() <= 6, "{}", context());
    for row in account.rows.iter().filter(|_| player.sim().elects_leader()) {
        let text = row.in_full();
        assert!(!row.title.is_empty() && !row.text.contains(". "), "{}", context());
        assert!(!text.contains("answer-") && !text.contains("  ") && !text.contains('{'), "{}", context());
    }
    // The first row quotes the action's own durations.
    for row in account.rows.iter().skip(1).filter(|row| !row.is_alarming && !row.in_full().contains("You ")) {
        let text = row.in_full();
        let times = text.split([' ', '.', ',', ':']).filter(|word| ["ms", "s", "min"].contains(word)).count();
        assert!(times <= 1, "{}", context());
    }
}
