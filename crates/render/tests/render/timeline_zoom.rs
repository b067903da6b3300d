//! The timeline zooms automatically to show recent elections, and stays steady between them.

use crate::timeline::{new_layout, new_player, new_scenario, new_scene};
use conclave_engine::playback::player::Player;
use conclave_engine::playback::{MilestoneFilter, MilestoneKind};
use conclave_engine::sim::{Fault, MILLISECOND, MINUTE, Micros, ProcessId, SECOND, Target};
use conclave_render::timeline::AutoZoom;
use conclave_test_support::playback::seek_next;
use conclave_text::Words;

const MIN_WINDOW: Micros = 600 * MILLISECOND;

fn auto_zoom(player: &Player) -> AutoZoom {
    AutoZoom::new(player.now(), player.milestones(), player.timeline(), MIN_WINDOW)
}

#[test]
fn auto_zoom_shows_the_last_two_elections_or_600_ms() {
    let mut player = new_player(new_scenario("raft", 5));
    assert_eq!(auto_zoom(&player).window_length(0.0, 0.8), MIN_WINDOW as f64);
    for _ in 0..3 {
        seek_next(&mut player, MilestoneFilter::LeaderChange);
        player.advance(100 * MILLISECOND);
        player.apply_action(Fault::Crash(Target::Leader));
        player.advance(50 * MILLISECOND);
        player.apply_action(Fault::Restart(Target::Process(crashed_node(&player))));
        seek_next(&mut player, MilestoneFilter::Election);
    }
    let elections: Vec<Micros> = player
        .milestones()
        .iter()
        .filter(|milestone| milestone.kind == MilestoneKind::Election)
        .map(|milestone| milestone.at)
        .collect();
    let [.., older, _] = elections[..] else { panic!("expected at least two elections") };
    let length = auto_zoom(&player).window_length(0.0, 0.8);
    let from = player.now() as f64 - 0.8 * length;
    assert!(from < older as f64, "the older of the last two is in the window");
    assert!(
        from > older as f64 - 0.1 * length || length == MIN_WINDOW as f64,
        "the window starts shortly before that election"
    );
    // After a rewind, later events do not affect the zoom.
    let then = player.now();
    player.advance(20 * SECOND);
    player.seek(then);
    assert_eq!(auto_zoom(&player).window_length(0.0, 0.8), length);
}

fn crashed_node(player: &Player) -> ProcessId {
    let sim = player.sim();
    let is_down = |process: &ProcessId| sim.node(*process).is_down();
    sim.topology().nodes().find(is_down).expect("a node is down")
}

#[test]
fn auto_zoom_keeps_messages_legible_without_elections() {
    let words = Words::for_algorithm("raft");
    for nodes in [3, 5, 9] {
        let mut player = new_player(new_scenario("raft", nodes));
        player.advance(MINUTE);
        let length = auto_zoom(&player).window_length(0.0, 0.8);
        assert!(length > MIN_WINDOW as f64 && length < 20.0 * SECOND as f64, "{nodes} nodes: {length}");
        let layout = new_layout(&player, player.now() - (0.8 * length) as Micros, length as Micros);
        assert!(conclave_render::timeline::shows_arrows(&new_scene(&player, &words, &layout)), "{nodes} nodes");
    }
}

#[test]
fn auto_zoom_rarely_changes_between_elections() {
    let mut player = new_player(new_scenario("raft", 5));
    let (mut length, mut changes) = (auto_zoom(&player).window_length(0.0, 0.8), 0);
    // Repaint every 10 ms of simulated time for 20 s.
    for _ in 0..2_000 {
        player.advance(10 * MILLISECOND);
        let next = auto_zoom(&player).window_length(length, 0.8);
        changes += usize::from(next != length);
        length = next;
    }
    assert!((1..=12).contains(&changes), "the scale changed {changes} times");
    assert_eq!(
        AutoZoom { election_span: 0, min_length: MIN_WINDOW, max_legible: Micros::MAX }.window_length(length, 0.8),
        1.25 * MIN_WINDOW as f64
    );
}
