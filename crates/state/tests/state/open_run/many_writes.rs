//! What the web app copies after a step or a frame doesn't grow with the number of writes.

use conclave_engine::playback::player::Player;
use conclave_engine::sim::{LogEntry, SECOND};
use conclave_formats::document::parse_scenario;
use conclave_render::picture::StageState;

const ALGORITHMS: [&str; 4] = ["raft", "paxos", "zab", "kafka"];

/// A run after this many bursts of 500 writes. One follower has missed them all.
fn after_bursts(algorithm: &str, count: u64) -> Player {
    let bursts: String = (3..3 + count).map(|second| format!(", {{at: {second}s, requests: 500}}")).collect();
    let text = format!("{{algorithm: {algorithm}, nodes: 3, script: [{{at: 2s, crash: follower}}{bursts}]}}");
    let mut player = Player::without_timeline(parse_scenario(&text).expect("a valid file")).expect("a valid run");
    player.advance((5 + count) * SECOND);
    assert_eq!(player.sim().clients().write_counts().written, 500 * count, "{algorithm}");
    player
}

#[test]
fn inspections_and_the_stage_stay_the_same_size() {
    for algorithm in ALGORITHMS {
        let [few, many] = [1, 10].map(|count| {
            let player = after_bursts(algorithm, count);
            let sim = player.sim();
            let inspections: Vec<_> = sim.topology().processes().map(|process| sim.inspect(process)).collect();
            format!("{inspections:?} {:?}", StageState::from_sim(sim)).len()
        });
        assert!(many < few + few / 5, "{algorithm}: {few} grew to {many}");
    }
}

#[test]
fn the_whole_log_is_there_on_request() {
    for algorithm in ALGORITHMS {
        let player = after_bursts(algorithm, 2);
        let leader = player.sim().leader().expect("a leader");
        let log = player.sim().node(leader).log().expect("a log");
        let is_committed_write = |entry: &LogEntry| entry.is_committed && entry.value.is_some();
        assert_eq!(log.entries().filter(is_committed_write).count(), 1_000, "{algorithm}");
    }
}

#[test]
fn checkpoints_get_rarer_as_they_get_larger() {
    let player = after_bursts("raft", 40);
    let steps_per_checkpoint = player.moment().steps / player.checkpoint_count() as u64;
    assert!(steps_per_checkpoint > 8_000, "{steps_per_checkpoint}");
}
