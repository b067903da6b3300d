//! The Lease listing has a line for each step that keeps a handover short or a cluster alive.

use crate::pseudocode_runs::{open, run_to};
use conclave_engine::sim::MILLISECOND;
use conclave_formats::document::parse_scenario;

/// Asserts that the line with `text` runs after `from_ms`, and that a node then starts leading within half a second of it.
fn assert_leads_after(fields: &str, from_ms: u64, text: &str) {
    let recording = parse_scenario(&format!("{{ algorithm: lease, nodes: 3, {fields} }}")).expect("a valid scenario");
    let (mut player, mut tracer) = open(recording.scenario);
    player.advance(from_ms * MILLISECOND);
    run_to(&mut player, &mut tracer, text, None);
    let ran_at = player.now();
    run_to(&mut player, &mut tracer, "start leading", None);
    assert!(player.now() < ran_at + 500 * MILLISECOND, "{ran_at} to {}", player.now());
}

#[test]
fn a_release_that_conflicts_with_a_renewal_is_repeated() {
    assert_leads_after("script: [{ at: 2051ms, step_down: leader }]", 2_000, "release again");
}

#[test]
fn a_node_replaces_its_copy_after_the_service_is_wiped() {
    assert_leads_after("script: [{ at: 5s, wipe: S1 }, { after: 100ms, restart: S1 }]", 5_000, "replace my copy");
}

#[test]
fn the_service_announces_a_release() {
    let fields = "settings: { preset: patroni }, script: [{ at: 11s, step_down: leader }]";
    assert_leads_after(fields, 10_000, "if the holder has changed");
}
