//! A second fault or repair, and the nodes and phases that the story credits with its outcome.

use super::helpers::{assert_story, earlier, story};
use crate::failover::helpers::{assert_in_order, assert_tells, full_text, latest, play, words};
use conclave_engine::playback::player::Player;
use conclave_engine::sim::MILLISECOND;
use conclave_text::answers::earlier_accounts;

fn play_until(cluster: &str, script: &str, milliseconds: u64) -> Player {
    let mut player = play(cluster, script, 0);
    player.advance(milliseconds * MILLISECOND);
    player
}

#[test]
fn stopping_a_leader_that_no_node_follows_begins_no_failover() {
    for cluster in ["bully", "ring"] {
        for (first, second) in [("pause", "crash"), ("isolate", "crash"), ("isolate", "pause")] {
            let player = play(cluster, &format!("at: 3s, {first}: 5; at: 8s, {second}: 5"), 12);
            assert_story(&player, &["N4 carries on", "N4 stayed the leader"]);
            assert_eq!(player.sim().accounts().failovers().len(), 2);
        }
    }
}

#[test]
fn a_fault_is_not_survived_while_the_previous_one_can_still_depose_the_leader() {
    let player = play_until("raft", "at: 2s, timeout_now: 5; at: 2005ms, crash: 5", 2_013);
    assert_story(&player, &["N2 still leads", "Too early to tell"]);
    let player = play_until("zookeeper, first_leader: N1", "at: 3s, timeout_now: 1; at: 3010ms, crash: 2", 3_030);
    assert_story(&player, &["N1 still leads", "Too early to tell"]);
}

#[test]
fn a_leader_that_gave_up_and_won_again_is_the_one_that_noticed() {
    let player = play("zookeeper, seed: 7", "at: 3s, isolate: 3; at: 3750ms, heal: true", 5);
    assert_tells(&player, &["N3 stopped leading after 613 ms", "N3 resumed leading"]);
    assert_eq!(latest(&player).describe_phases(), "Old leader still active: 613 ms. Waiting for the service: 235 ms.");
}

#[test]
fn zookeeper_notices_a_closed_session_before_it_notifies_the_successor() {
    let player = play("zookeeper, seed: 2", "at: 3s, timeout_now: leader", 4);
    assert_tells(&player, &["N2 close its session", "ZooKeeper noticed after 73 ms", "A watch told it"]);
}

#[test]
fn the_phases_omit_the_waits_on_the_other_side_of_a_partition() {
    let player = play("ring, seed: 29", "at: 3153ms, timeout_now: 2; at: 3201ms, isolate: 5", 5);
    let phases = latest(&player).describe_phases();
    assert!(phases.contains("Waiting for N5") && !phases.contains("Waiting for N1"), "{phases}");
}

#[test]
fn an_election_that_ended_before_the_detection_adds_no_messages() {
    let player = play("bully, seed: 71", "at: 3001ms, timeout_now: 2; at: 3033ms, isolate: 5", 5);
    assert_tells(&player, &["N4 won", "The election took 19 messages"]);
}

#[test]
fn an_obstacle_that_outlasts_the_win_did_not_block_it() {
    let player = play("paxos, nodes: 3, seed: 312", "at: 554ms, isolate: 2; at: 1317ms, pause: 1", 2);
    let failover = &player.sim().accounts().failovers()[1];
    assert!(failover.stalls.is_empty() && failover.win.as_ref().is_some_and(|win| win.faults.is_empty()));
}

#[test]
fn a_winner_did_not_ask_first_if_a_rival_had_campaigned_in_its_term() {
    let player = play("raft, seed: 389", "at: 2005ms, isolate: 1; at: 2274ms, heal: true", 3);
    assert_tells(&player, &["N4 won term 2. It reached the voters first"]);
}

#[test]
fn the_election_phase_begins_with_the_winning_campaign() {
    let player = play("raft", "at: 2s, isolate: 3; at: 3200ms, heal: true", 4);
    assert_eq!(latest(&player).describe_phases(), "Unnoticed: 71 ms. Election: 24 ms. First heartbeat: 11 ms.");
}

#[test]
fn a_server_that_gives_up_on_the_old_leader_does_not_restart_a_decided_vote() {
    let player = play("zab, seed: 7", "at: 3s, timeout_now: 1; at: 3020ms, crash: 5", 5);
    assert!(!full_text(&latest(&player)).contains("start again"), "{}", story(&player));
}

#[test]
fn a_zab_follower_has_rejoined_only_once_the_leader_counts_it() {
    let rejoin = |milliseconds| play_until("zab, seed: 7", "at: 3s, pause: 1; at: 5s, resume: 1", milliseconds);
    assert_story(&rejoin(5_030), &["N1 hasn't rejoined yet", "Waiting for N1 to rejoin"]);
    assert_story(&rejoin(5_500), &["N1 rejoined", "N1 is up to date"]);
}

#[test]
fn a_ring_node_that_skips_its_neighbor_has_not_timed_out() {
    let player = play("ring", "at: 500ms, crash: 5", 2);
    assert!(!full_text(&latest(&player)).contains("timed out too"));
}

#[test]
fn a_forced_timeout_is_blamed_for_the_campaign_that_it_ends() {
    let player =
        play("raft, first_leader: N1", "at: 2s, crash: 1; at: 2010ms, timeout_now: 2; at: 2015ms, timeout_now: 2", 3);
    assert_tells(&player, &["forced N2 to time out, so N2 gave up on"]);
}

#[test]
fn a_reply_on_a_closed_connection_is_no_reconnection() {
    let player = play("zookeeper, seed: 6", "at: 4500ms, isolate: 3; at: 5200ms, heal: true", 8);
    assert_story(&player, &["N3 connected to ZooKeeper after 241 ms"]);
}

#[test]
fn a_returning_standby_that_goes_on_to_win_is_told_as_the_winner() {
    let player = play("lease, seed: 69", "at: 4832ms, partition: [[1,3,5],[2,4]]; at: 7832ms, heal: true", 14);
    assert_story(
        &player,
        &["N4 came back and took over", "N2 found the lease taken after 549 ms", "N4 won after 109 ms"],
    );
}

#[test]
fn healing_a_link_that_the_ring_does_not_use_brings_no_node_back() {
    let player = play("ring", "at: 5s, cut: {from: 2, to: 5}; at: 6s, heal: true", 12);
    assert_story(&player, &["N5 carries on"]);
}

#[test]
fn only_the_latest_failover_tells_of_the_current_split_brain() {
    let player = play("bully", "at: 3s, pause: 5; at: 5s, isolate: 4", 8);
    let told = earlier_accounts(&words(&player), player.sim(), 1).accounts;
    assert!(told[0].rows.iter().all(|row| !row.is_alarming), "{told:?}");
    assert_story(&player, &["More than one leader can write"]);
}

#[test]
fn a_winner_that_is_told_to_step_down_has_no_rival() {
    let player = play("raft, seed: 16", "at: 3000ms, crash: 2; at: 3197ms, step_down: 4", 4);
    assert_tells(&player, &["N4 won, but lost the leadership"]);
}

#[test]
fn a_handover_just_after_a_win_causes_the_next_failover() {
    let player = play("raft, seed: 952", "at: 3000ms, crash: 3; at: 3172ms, transfer: 2", 5);
    assert_tells(&player, &["transfer leadership to N2", "This was a planned handover", "N2 won"]);
}

#[test]
fn a_command_for_the_leader_says_that_there_is_none() {
    let player = play_until("raft", "at: 2s, crash: leader; at: 2020ms, transfer: 1", 2_025);
    assert_story(&player, &["Nothing changed", "There was no leader."]);
}

#[test]
fn a_vote_whose_winner_then_stops_keeps_its_wait_for_late_votes() {
    let phases = latest(&play("zab", "at: 3s, crash: 5; at: 3280ms, pause: 4", 9)).describe_phases();
    assert_in_order(&phases, &["Wait for late votes: 200 ms", "Waiting for N4", "Wait for late votes: 200 ms"]);
}

#[test]
fn a_vote_request_from_before_the_crash_does_not_notice_it() {
    let player = play("raft", "at: 2s, timeout_now: 5; at: 2005ms, crash: 2", 3);
    assert_tells(
        &player,
        &["crashed leader N2", "An election was already under way", "forced N5 to time out", "N5 won"],
    );
    assert_eq!(earlier(&player), ["The scenario forced N5 to time out. N5 began to look for a new leader."]);
}

#[test]
fn a_folded_write_says_that_its_client_never_heard_of_the_commit() {
    let player = play("raft, first_leader: N1", "at: 2s, request: x=1, to: 1; at: 2001ms, crash: 1", 4);
    assert!(
        earlier(&player)[0].ends_with("It committed, but the client got no confirmation."),
        "{:?}",
        earlier(&player)
    );
}
