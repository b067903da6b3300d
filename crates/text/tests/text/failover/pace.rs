//! Faults that change when a failover happens, or how long two leaders overlap.

use super::helpers::{assert_tells, full_text, latest, play, words};
use conclave_text::failover::{RowKind, tell};

#[test]
fn a_forced_timeout_that_ends_a_wait_is_named() {
    let script =
        "at: 1s, crash: 4; at: 1s, crash: 5; at: 1500ms, cut: {from: 2, to: 1, one_way: true}; at: 4s, timeout_now: 3";
    assert_tells(
        &play("raft, first_leader: 1", script, 5),
        &["too few to commit new writes", "forced N3 to time out.", "N3 won"],
    );
}

#[test]
fn a_forced_timeout_of_the_leader_is_no_planned_handover() {
    assert_tells(&play("zab", "at: 3s, timeout_now: 5", 6), &["forced leader N5 to time out", "started an election"]);
}

#[test]
fn the_fault_behind_an_earlier_election_is_named_where_that_node_notices() {
    let player = play("ring", "at: 2500ms, drop: {from: 5, every: true}; at: 4s, isolate: 5", 5);
    assert_tells(
        &player,
        &["isolated leader N5", "An election was already under way", "dropped every message", "N2 was already looking"],
    );
    for fault in ["link: {from: 5, to: 1, loss: 100%}", "cut: {from: 5, to: 1}", "link: {from: 5, to: 1, latency: 3s}"]
    {
        let player = play("bully", &format!("at: 1s, {fault}; at: 3s, crash: 5"), 4);
        let parts = ["crashed leader N5. ", "N1 timed out", "link between N5 and N1", "N1 was already looking"];
        assert_tells(&player, &parts);
    }
}

#[test]
fn heartbeats_that_a_node_had_missed_are_named_only_on_a_link_that_carries_them() {
    let player = play("ring", "at: 5500ms, drop: {from: 2, to: 3, every: true}; at: 6500ms, isolate: 5", 8);
    assert_tells(&player, &["N3 noticed", "dropped every message from N2 to N3", "N3 had already missed"]);
    for node in 2..=3 {
        for cluster in ["ring", "lease, first_leader: 5"] {
            let unused_link =
                play(cluster, &format!("at: 2500ms, cut: {{from: 5, to: {node}}}; at: 2800ms, isolate: 5"), 8);
            assert!(!full_text(&latest(&unused_link)).contains("link"), "{cluster}");
        }
    }
}

#[test]
fn a_slow_clock_that_lets_the_old_leader_outlast_its_lease_is_named() {
    let player = play("lease, first_leader: 3", "at: 2s, drift: 3, rate: -60%; at: 6s, isolate: 3", 20);
    assert_tells(&player, &["isolated leader N3", "Two nodes claimed the leadership", "clock on N3", "ended late"]);
    let player = play("lease, first_leader: 3", "at: 2s, drift: 3, rate: -10%; at: 6s, isolate: 3", 20);
    assert!(!full_text(&latest(&player)).contains("clock on N3"), "it still stepped down in time");
}

#[test]
fn times_count_from_the_fault_that_lets_a_repeated_election_succeed() {
    let player = play("bully", "at: 2s, cut: {from: 5, to: 1}; at: 4s, drop: {from: 5, to: 4, every: true}", 5);
    let failover = player.sim().accounts().latest_failover().unwrap();
    let won_at = player.sim().facts().tenures().last().unwrap().from;
    assert_eq!(failover.since.at, 4_000_000);
    assert_eq!(latest(&player).outcome.unwrap(), format!("N4 took over {} ms after the drop", won_at / 1_000 - 4_000));
}

#[test]
fn a_winners_brief_tenures_are_not_the_old_leaders() {
    let player = play("bully", "at: 2s, link: {from: 5, to: 4, latency: 2s}; at: 6s, crash: 5", 10);
    let phases = latest(&player).describe_phases();
    assert!(phases.contains("A leader was active") && !phases.contains("Old leader"), "{phases}");
}

#[test]
fn renewals_that_were_lost_before_the_leader_was_isolated_are_named() {
    let player = play("lease, first_leader: 1", "at: 3500ms, drop: {from: 1, every: true}; at: 4500ms, isolate: 1", 8);
    assert_tells(&player, &["isolated leader N1", "dropped every message", "service had already missed messages"]);
}

#[test]
fn a_voters_slow_disk_is_named_only_if_its_vote_was_needed() {
    let cluster = "raft, first_leader: 1, settings: {preset: etcd}";
    let needed = play(cluster, "at: 3s, slow_disk: 3, time: 800ms; at: 5s, isolate: 2; at: 7s, pause: 1", 10);
    assert_tells(&needed, &["N4 won", "disk latency on N3", "the takeover took longer"]);
    let spare = play(cluster, "at: 3s, slow_disk: 3, time: 800ms; at: 7s, pause: 1", 10);
    assert!(!full_text(&latest(&spare)).contains("disk"));
}

#[test]
fn a_slow_link_is_named_only_if_the_winner_had_to_wait_for_it() {
    let link = "at: 3s, link: {from: 1, to: 4, latency: 400ms}";
    let needed = play("zab", &format!("{link}; at: 7s, isolate: 3; at: 11s, crash: 5"), 15);
    assert_tells(&needed, &["N4 won", "link between N1 and N4", "the takeover took longer"]);
    let spare = play("zab", &format!("{link}; at: 11s, crash: 5"), 15);
    assert!(!full_text(&latest(&spare)).contains("link"));
    let appointed = play("kafka", "at: 3s, link: {from: 2, to: S1, latency: 400ms}; at: 6s, crash: 1", 10);
    assert_tells(&appointed, &["N2 was appointed", "link between N2 and S1", "the takeover took longer"]);
}

#[test]
fn a_standbys_fast_clock_is_named_when_it_takes_a_running_leaders_lease() {
    let player =
        play("lease, first_leader: 1", "at: 3500ms, drift: 3, rate: +100%; at: 6s, drop: {from: 1, every: true}", 8);
    assert_tells(&player, &["dropped every message", "N3 noticed", "clock on N3", "ended early"]);
}

#[test]
fn a_ring_node_that_followed_the_leader_was_not_left_out_of_its_election() {
    let player = play("ring", "at: 2500ms, drop: {from: 5, every: true}; at: 4s, drift: 4, rate: +20%", 5);
    assert_tells(&player, &["dropped every message from N5. N4 didn't hear from N5"]);
}

#[test]
fn the_fast_clock_of_the_node_that_times_out_is_named() {
    let account = latest(&play("raft, first_leader: 1", "at: 1500ms, drift: 3, rate: +20%; at: 1600ms, pause: 1", 3));
    let row = account.row(RowKind::Detection).unwrap().with_details();
    assert!(row.starts_with("N3 noticed") && row.contains("run 20% fast, so the countdown ended early"), "{row}");
}

#[test]
fn a_lossy_link_that_the_next_client_had_to_resend_over_is_named() {
    let player = play("zookeeper", "at: 2s, link: {from: 2, to: S1, loss: 100%}; at: 2500ms, crash: S3", 10);
    let account = tell(&words(&player), player.sim(), &player.sim().accounts().failovers()[1]);
    assert!(full_text(&account).contains("(100% packet loss), so the takeover took longer"), "{account:?}");
}

#[test]
fn a_candidate_with_enough_votes_is_said_to_wait_for_its_disk() {
    let script =
        "at: 1s, slow_disk: 2, time: [400ms, 500ms]; at: 1s, slow_disk: 3, time: [400ms, 500ms]; at: 2s, crash: 1";
    assert_tells(&play("raft, first_leader: 1", script, 10), &["N2 has enough votes, but its own counts only"]);
}

#[test]
fn the_slow_disk_of_the_server_that_ends_the_session_is_named() {
    let player = play("zookeeper, seed: 3", "at: 3s, slow_disk: S2, time: 3s; at: 5s, crash: 1", 20);
    assert_tells(&player, &["disk latency on S2", "the takeover took longer"]);
}

#[test]
fn a_slow_disk_is_not_blamed_for_a_defeat_that_came_before_any_vote_was_due() {
    let script =
        "at: 2s, link: {from: 1, to: 2, latency: 50ms}; at: 2200ms, crash: 1; at: 2400ms, slow_disk: 2, time: 400ms";
    let player = play("paxos, first_leader: 1", script, 3);
    assert_tells(&player, &["N2 failed to win ballot 2·N2. A higher ballot overtook N2's."]);
}
