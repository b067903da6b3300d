//! Measures how fast the player seeks backward: `cargo bench --no-default-features --bench player`.
#![allow(clippy::disallowed_methods, clippy::print_stdout, reason = "a bench reads the clock and prints")]

use conclave_engine::playback::Recording;
use conclave_engine::playback::player::Player;
use conclave_engine::scenarios::Scenario;
use conclave_engine::scenarios::algorithm_registry::Algorithm;
use conclave_engine::sim::{MINUTE, SECOND};
use std::time::Instant;

fn main() {
    let Some(raft) = Algorithm::by_id("raft") else { return };
    for minutes in [10, 60, 600] {
        let start = Instant::now();
        let Ok(mut player) = Player::new(Recording::new(Scenario::new(raft))) else { return };
        player.advance(minutes * MINUTE);
        let played = start.elapsed();
        let checkpoints = player.checkpoint_count();
        println!("{minutes} minutes of five Raft nodes: played in {played:.1?}, {checkpoints} checkpoints");
        let mut worst = std::time::Duration::ZERO;
        // Seek to 50 points in the last ten minutes, returning to the end each time.
        for second in 0..50 {
            let to = (minutes - 10) * MINUTE + second * SECOND * 12;
            let start = Instant::now();
            player.seek(to);
            worst = worst.max(start.elapsed());
            player.seek(minutes * MINUTE);
        }
        let start = Instant::now();
        player.step_back();
        println!("  back up to ten minutes: worst of 50 {worst:.1?}; one step back {:.1?}", start.elapsed());
    }
}
