//! The rows give the times and reasons that the run shows.

use super::helpers::{assert_tells, play};
use conclave_engine::sim::facts::Standing;
use conclave_test_support::cluster::n;

const PATRONI: &str = "lease, nodes: 3, settings: {preset: patroni}, first_leader: 1";

#[test]
fn a_primary_notices_a_service_outage_when_it_steps_down() {
    let player = play(PATRONI, "at: 21s, crash: S1; at: 62s, restart: S1", 90);
    assert_tells(&player, &["N1 noticed after 19 s. It stepped down"]);
}

#[test]
fn the_last_renewal_is_timed_from_the_fault() {
    let player = play(PATRONI, "at: 25s, link: {from: 1, to: S1, latency: 5s}", 120);
    assert_tells(&player, &["noticed after 40 s", "10 s after the fault"]);
}

#[test]
fn a_followers_timer_is_said_to_have_started_before_the_fault() {
    assert_tells(&play("raft", "at: 2030ms, crash: leader", 3), &["noticed after", "ms before the fault"]);
}

#[test]
fn every_forced_candidate_of_a_split_vote_is_named() {
    let script = [2, 3, 4, 5].map(|node| format!("at: 2s, timeout_now: {node}")).join(";");
    let player = play("raft, first_leader: 1", &script, 4);
    assert_tells(&player, &["forced N2, N3, N4 and N5 to time out", "split the vote in term 2"]);
}

#[test]
fn an_isolated_higher_id_is_out_of_reach_but_not_replaced() {
    for cluster in ["bully", "ring"] {
        let player = play(cluster, "at: 5s, crash: 5; at: 12s, isolate: 4", 19);
        assert_tells(&player, &["N3 won", "N5 (down) and N4 (cut off)"]);
        assert_eq!(player.sim().node(n(4)).standing(), Standing::Leader, "{cluster}");
    }
}

#[test]
fn the_restart_that_brought_the_winner_back_is_named() {
    let mut player = play("ring", "at: 3s, crash: 5; at: 8s, cut: {from: 1, to: 2}; at: 8100ms, restart: 5", 8);
    player.advance_until(9_000_000, &|sim| sim.node(n(5)).is_leader());
    assert_tells(&player, &["between N1 and N2", "N5 won", "restarted N5"]);
}

#[test]
fn the_id_of_a_crashed_winner_is_said_to_circle() {
    let cluster = "ring, ids: [4, 27, 9, 71, 15], network: {latency: 10ms}, without: [no_end, no_starting_over]";
    let mut player = play(cluster, "at: 10ms, timeout_now: 1; at: 45ms, crash: 4", 1);
    for _ in 0..50 {
        player.advance(7_000);
        assert_tells(&player, &["crashed N4, so N4's ID keeps circling"]);
    }
}

#[test]
fn a_deposed_leader_that_never_hears_of_its_successor_names_the_link() {
    let mut player = play("raft, first_leader: 1", "at: 3s, crash: 5; at: 5s, link: {from: 1, to: 2, latency: 2s}", 5);
    player.advance_until(2_000_000, &|sim| sim.accounts().failovers().len() == 3);
    assert_tells(&player, &["link between N1 and N2", "N1 didn't hear from N2"]);
}

#[test]
fn a_coordinator_that_needs_a_quorum_names_the_missing_nodes() {
    let player = play("bully, nodes: 3, settings: {quorum: 2}", "at: 2s, crash: 1; at: 3s, pause: 2", 5);
    assert_tells(&player, &["crashed N1 and paused N2. N3 got no answer"]);
}

#[test]
fn a_standbys_fast_clock_is_named_even_if_the_leader_learns_of_the_takeover_first() {
    let mut player = play("lease", "at: 3s, drift: 1, rate: +900%", 3);
    player.advance_until(2_000_000, &|sim| sim.node(n(1)).is_leader());
    assert_tells(&player, &["N1's clock ran at the wrong rate", "N1 noticed", "N1 acquired"]);
}

#[test]
fn the_slow_disks_that_keep_elections_from_finishing_are_named() {
    let script = "at: 1s, slow_disk: 1, time: 700ms; at: 1s, slow_disk: 2, time: 700ms; at: 2s, crash: leader";
    assert_tells(&play("paxos", script, 6), &["attempts failed", "disk latency", "gave up waiting"]);
}

#[test]
fn only_the_messages_that_would_have_come_in_time_are_counted() {
    let mut player = play("bully", "at: 2s, link: {from: 5, to: 4, loss: 80%}", 2);
    player.advance_until(2_000_000, &|sim| sim.node(n(4)).is_leader());
    assert_tells(&player, &["because 3 messages were lost"]);
}

#[test]
fn with_several_faults_the_row_says_which_one_its_times_count_from() {
    let script = "at: 3267ms, link: {from: 3, to: 1, latency: 3s}; at: 3865ms, crash: 2";
    assert_tells(
        &play("zab, nodes: 3, seed: 37", script, 5),
        &["noticed after 445 ms", "before the last of those actions"],
    );
}
