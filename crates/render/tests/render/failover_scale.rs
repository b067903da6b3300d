//! The timeline widens the phases of a failover, but keeps them in order of length.

use super::timeline::{new_layout, new_player, new_scene};
use conclave_engine::sim::SECOND;
use conclave_render::timeline::layout::TimelineLayout;
use conclave_render::timeline::{Color, DisplayList, Shape, draw_numbered_overview, widen_latest};
use conclave_test_support::scenario_run::open_document;
use conclave_text::Words;

#[test]
fn a_longer_phase_is_never_narrower() {
    for algorithm in ["raft", "paxos", "zab", "zookeeper"] {
        let opened = open_document(&format!("algorithm: {algorithm}\nscript: [{{at: 3s, crash: leader}}]"));
        let mut player = new_player(opened.recording().scenario.clone());
        player.advance(6 * SECOND);
        let knots = widen_latest(player.timeline(), player.sim(), player.now(), 56.0);
        let mut sizes: Vec<_> =
            knots[1..knots.len() - 1].windows(2).map(|pair| (pair[1].0 - pair[0].0, pair[1].1 - pair[0].1)).collect();
        sizes.sort_by(|a, b| a.0.total_cmp(&b.0));
        assert!(sizes.len() >= 3 && sizes.is_sorted_by_key(|&(_, width)| width), "{algorithm}: {sizes:?}");
    }
}

/// The slim timeline of a Raft cluster whose first leader is N1, four seconds into this script.
fn draw_after(script: &str) -> DisplayList {
    draw(&format!("algorithm: raft\nfirst_leader: 1\nscript: [{script}]"), 4)
}

fn draw(document: &str, seconds: u64) -> DisplayList {
    let opened = open_document(document);
    let mut player = new_player(opened.recording().scenario.clone());
    player.advance(seconds * SECOND);
    let knots = widen_latest(player.timeline(), player.sim(), player.now(), 56.0);
    let layout =
        TimelineLayout { width: 896.0, height: 40.0, slim: true, knots, ..new_layout(&player, 0, player.now()) };
    draw_numbered_overview(&new_scene(&player, &Words::for_algorithm("raft"), &layout))
}

#[test]
fn the_warning_about_the_scale_moves_aside_for_an_early_fault() {
    let list = draw_after("{at: 600ms, isolate: 3}, {at: 3s, heal: true}");
    let label = list.shapes.iter().find_map(|shape| match shape {
        Shape::Text(label) if label.text == "not to scale" => Some(label),
        _ => None,
    });
    assert!(label.unwrap().at.0 > 0.0);
}

#[test]
fn the_top_edge_has_the_color_of_the_leader_that_kept_working() {
    let list = draw_after("{at: 1s, isolate: 1}, {at: 3500ms, timeout_now: follower}");
    let colors =
        list.shapes.iter().filter_map(|shape| if let Shape::Path(path) = shape { Some(path.color) } else { None });
    let over_the_lanes = colors.rev().take_while(|&color| color != Color::Sheet).last();
    assert_eq!(over_the_lanes, Some(Color::for_term(Some(2))));
}

#[test]
fn a_stall_is_widened_labeled_and_numbered() {
    let list = draw("algorithm: kafka\nsettings: {preset: kraft}\nscript: [{at: 10s, crash: 3}]", 600);
    let labels: Vec<&str> = list
        .shapes
        .iter()
        .filter_map(|it| if let Shape::Text(label) = it { Some(&*label.text) } else { None })
        .collect();
    assert!(labels.iter().any(|label| label.starts_with("Writes blocked: 9,0")), "{labels:?}");
    assert!(["1", "2", "3", "not to scale"].iter().all(|label| labels.contains(label)), "{labels:?}");
}
