//! Causes with a known answer.

use conclave_engine::playback::player::Player;
use conclave_engine::sim::{MILLISECOND, SECOND};
use conclave_test_support::scenario_run::open_document;

fn play(cluster: &str, script: &str, seconds: u64) -> Player {
    let mut player = open_document(&format!("---\n{{nodes: 3, algorithm: {cluster}, script: [{script}]}}"));
    player.advance(seconds * SECOND);
    player
}

fn named(player: &Player, failover: usize) -> Vec<&'static str> {
    player.sim().accounts().failovers()[failover].cause.faults.all().iter().map(|it| it.action.fault.id()).collect()
}

#[test]
fn a_slow_link_is_blamed_instead_of_a_harmless_fault() {
    for (cluster, script) in [
        ("raft, first_leader: 1", "{at: 1s, link: {from: 1, to: 2, latency: 2s}}, {at: 1010ms, drift: 2, rate: +1ppm}"),
        ("lease, first_leader: 1", "{at: 4s, pause: 3}, {at: 5s, link: {from: 1, to: S1, latency: 240ms}}"),
        ("lease, seed: 44", "{at: 3050ms, link: {from: 1, to: S1, latency: 9s}}, {at: 4773ms, slow_disk: 1, time: 9s}"),
        (
            "ring, seed: 18",
            "{at: 3203ms, drop: {from: 1, to: 3}}, {at: 3716ms, link: {from: 1, to: 2, latency: 2400ms}}",
        ),
    ] {
        assert_eq!(named(&play(cluster, script, 10), 1), ["link"], "{cluster}");
    }
}

#[test]
fn faults_that_cost_a_quorum_together_are_named_together() {
    let player = play("zab, seed: 37", "{at: 3267ms, link: {from: 3, to: 1, latency: 3s}}, {at: 3865ms, crash: 2}", 10);
    assert_eq!(named(&player, 1), ["link", "crash"]);
}

#[test]
fn the_phases_of_a_healthy_leaders_failover_begin_at_the_fault() {
    let player = play("raft, first_leader: 1", "{at: 1s, cut: {from: 1, to: 2}}", 2);
    let accounts = player.sim().accounts();
    let failover = &accounts.failovers()[1];
    assert!(failover.began.at > SECOND + 100 * MILLISECOND);
    let first = accounts.phases(failover)[0];
    assert_eq!((first.kind.id(), first.from, first.until), ("detection", SECOND, failover.detection.unwrap().mark.at));
}

#[test]
fn accounts_and_active_faults_outlast_the_journals_limit() {
    let script = "{at: 1s, crash: 1}, {at: 2s, isolate: 1}, {at: 3s, restart: 1}, {at: 200s, heal: true}";
    let player = play("raft, first_leader: 1", script, 201);
    assert!(player.sim().journal().reactions().all(|it| it.mark.at > 100 * SECOND));
    assert_eq!(named(&player, 1), ["crash"]);
    assert_eq!(named(&player, 2), ["isolate", "heal"]);
}
