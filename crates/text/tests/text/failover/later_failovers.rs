//! Failovers that follow from an earlier one, or that happen beside another leader.

use super::helpers::{assert_tells, full_text, latest, play, step_until, words};
use conclave_test_support::cluster::n;
use conclave_text::failover::tell;
use conclave_text::why::{Question, explain};

#[test]
fn a_node_that_the_ring_left_out_is_explained_in_both_failovers() {
    let script = "at: 4s, pause: leader; at: 4100ms, drop: {kind: election}";
    assert_tells(&play("ring", script, 6), &["N3 won", "dropped the next Election message", "without N4"]);
    let player = play("ring", script, 7);
    assert_tells(&player, &["dropped the next Election message", "ended without N4", "N4 noticed 645 ms after"]);

    let harmless = "at: 2s, link: {from: 2, to: 3, latency: 100ms}; at: 3s, drift: 1, rate: +20%";
    let player = play("ring", &format!("{harmless}; {script}"), 7);
    assert_tells(&player, &["dropped the next Election message", "N3's election had ended without N4"]);
    assert!(!full_text(&latest(&player)).contains("clock"));
}

#[test]
fn a_candidate_that_ignores_heartbeats_is_said_to_lack_the_result() {
    let player = play("ring", "at: 3s, link: {from: 5, to: 1, loss: 100%}", 8);
    assert_tells(&player, &["link between N5 and N1", "election had ended without N1"]);
    let player = play("ring", "at: 3s, cut: {from: 5, to: 1}", 8);
    assert_tells(&player, &["N1 didn't get the last election's result in time, because a link had been cut"]);
}

#[test]
fn campaigns_against_a_working_leader_are_failed_attempts() {
    let player = play("paxos, seed: 380", "at: 6843806us, link: {from: 4, to: 3, latency: 1500ms}", 11);
    assert_tells(&player, &["N4 noticed", "Six attempts failed", "N4 asked, but", "first in the deciding round"]);
    assert!(
        latest(&player)
            .describe_phases()
            .starts_with("Waiting for a timeout: 582 ms. Failed attempts and waits: 2,436 ms")
    );
}

#[test]
fn a_pre_vote_against_a_working_leader_is_part_of_the_election() {
    let script = "at: 3s, crash: 5; at: 7100ms, drop: {from: leader, every: true}";
    let player = play("raft, settings: {preset: etcd}, seed: 3", script, 9);
    assert_eq!(
        latest(&player).describe_phases(),
        "Waiting for a timeout: 970 ms. Election: 64 ms. First heartbeat: 17 ms."
    );
}

#[test]
fn a_node_that_already_led_does_not_take_over() {
    let player = play("bully", "at: 2s, link: {from: 5, to: 4, loss: 90%}; at: 5s, crash: 5", 6);
    assert_eq!(latest(&player).outcome.unwrap(), "N4 leads again after 394 ms");
}

#[test]
fn an_isolated_leader_takes_no_blame_for_a_failover_on_the_other_side() {
    let player = play("bully", "at: 2s, isolate: 1; at: 4s, cut: {from: 5, to: 4}", 5);
    assert_tells(&player, &["cut the link between N5 and N4", "N4 didn't hear from N5"]);
    let player = play(
        "ring, seed: 353",
        "at: 14807147us, isolate: 3; at: 15685263us, link: {from: 1, to: 5, latency: 840ms}; at: 19020970us, crash: 5",
        22,
    );
    assert_tells(&player, &["crashed leader N5"]);
}

#[test]
fn two_leaders_meet_because_of_the_fault_that_made_the_second() {
    let mut player = play("bully", "at: 2s, drift: 4, rate: +500%", 2);
    step_until(&mut player, |sim| sim.accounts().latest_failover().unwrap().is_reunion());
    assert_tells(&player, &["clock on N4", "N4 and N5 both led"]);
}

#[test]
fn a_late_challenge_is_blamed_on_the_link_that_held_it_up() {
    let player = play("bully", "at: 2s, link: {from: 1, to: 2, latency: 2s}; at: 3s, crash: 5", 6);
    assert_tells(&player, &["link between N1 and N2", "N2 acted on an old message"]);
}

#[test]
fn a_revoked_appointment_is_no_takeover() {
    let script = "at: 19029874us, link: {from: 2, to: S1, latency: 2250ms}; at: 19144350us, isolate: 1";
    let mut player = play("kafka, nodes: 3, seed: 390", script, 20);
    step_until(&mut player, |sim| sim.node(n(2)).is_leader());
    assert_tells(&player, &["isolated leader N1", "N2 was chosen, but lost its turn", "N3 was appointed"]);
}

#[test]
fn a_server_that_missed_its_removal_is_blamed_on_that_removal() {
    let player = play("raft, first_leader: 1", "at: 2s, isolate: 4; at: 2010ms, remove: 4; at: 3s, heal: true", 6);
    let sim = player.sim();
    let text = full_text(&tell(&words(&player), sim, &sim.accounts().failovers()[3]));
    assert!(text.starts_with("The scenario removed N4 from the cluster. N4 never learned"), "{text}");
}

#[test]
fn a_timer_that_a_setting_restarted_is_no_heartbeat() {
    let player = play("bully, nodes: 2", "at: 2s, crash: 2; at: 2100ms, tune: {silence: 400ms}", 3);
    assert_tells(&player, &["noticed after 500 ms. Its timer ran out"]);
}

#[test]
fn a_node_that_never_followed_the_leader_did_not_miss_its_heartbeats() {
    let player = play("bully", "at: 2s, pause: 4; at: 3s, crash: 5; at: 5s, resume: 4", 6);
    assert_tells(&player, &["resumed N4", "N3's election had ended without N4"]);
}

#[test]
fn an_old_message_begins_a_failover_only_once_it_is_handled() {
    let player = play("bully", "at: 2s, pause: 4; at: 3s, crash: 5; at: 5s, resume: 4, order: inbox first", 6);
    assert_tells(&player, &["resumed N4", "N4 acted on an old message"]);
    assert_eq!(latest(&player).outcome.unwrap(), "N4 took over after 110 ms");
}

#[test]
fn every_round_of_a_reunion_is_counted() {
    let script = "at: 2s, cut: {from: 5, to: 1}; at: 3s, link: {from: 5, to: 4, latency: 200ms}; at: 4s, heal: true";
    assert_tells(
        &play("bully", script, 12),
        &["Two attempts failed", "N4 won, but", "Two nodes claimed the leadership for 130 ms"],
    );
}

#[test]
fn a_cut_that_was_healed_just_after_it_stopped_the_announcement_is_named() {
    let player =
        play("ring, nodes: 3, seed: 1938", "at: 14718150us, cut: {from: 1, to: 2}; at: 18930915us, heal: true", 22);
    assert_tells(&player, &["cut the link between N1 and N2", "N2 didn't get the last election's result"]);
}

#[test]
fn details_show_the_lost_messages_of_the_leader_that_the_row_names() {
    let mut player =
        play("raft, seed: 1", "at: 2s, cut: {from: 3, to: 4}; at: 2s, isolate: 2; at: 2010ms, timeout_now: 3", 2);
    step_until(&mut player, |sim| sim.accounts().failovers().len() == 3);
    assert_tells(&player, &["N4 didn't hear from N3"]);
    let details = explain(&words(&player), player.sim(), Question::Failover);
    let evidence: String = details.sections[1].steps.iter().map(|step| step.text()).collect();
    assert!(evidence.contains("N3 sends") && !evidence.contains("isolated"), "{evidence}");
}

#[test]
fn a_node_left_over_from_the_last_election_begins_the_next_with_its_own_timeout() {
    let player = play("ring", "at: 1s, link: {from: 2, to: 3, latency: 200ms}; at: 2500ms, crash: 4", 5);
    assert_tells(&player, &["link between N2 and N3", "N3 timed out"]);
    assert_eq!(player.sim().accounts().failovers()[1].detection.unwrap().mark.at / 1_000, 3_701);
}

#[test]
fn only_a_node_that_is_cut_off_notices_that() {
    let player = play("bully", "at: 1500ms, cut: {from: 5, to: 2}; at: 1600ms, isolate: 1", 3);
    assert_tells(&player, &["isolated N1", "N1 noticed", "N1 won"]);
}

#[test]
fn a_forced_timeout_during_an_election_is_no_failed_attempt() {
    let player = play("zab", "at: 3s, drop: {from: 5, every: true}; at: 3400ms, timeout_now: 1", 4);
    assert_eq!(player.sim().accounts().latest_failover().unwrap().defeats().count(), 0);
}

#[test]
fn a_lease_that_was_about_to_expire_is_not_blamed_on_a_last_fault() {
    let script = "at: 3500ms, link: {from: 1, to: S1, latency: 400ms}; at: 9s, heal: true; at: 11500ms, isolate: 1";
    let text = full_text(&latest(&play("lease, first_leader: 1", script, 13)));
    assert!(text.contains("had to expire too") && !text.contains("isolated"), "{text}");
}

#[test]
fn a_crashed_rivals_old_messages_are_blamed_on_the_link_and_the_crash() {
    let player = play("bully", "at: 2s, link: {from: 5, to: 4, latency: 900ms}; at: 5s, crash: 5", 10);
    assert_tells(&player, &["link between N5 and N4", "crashed N5", "old messages", "N4 gave way"]);
}

#[test]
fn an_overlap_is_over_once_the_winner_has_given_way() {
    let player = play("bully", "at: 1s, link: {from: 5, to: 4, latency: 900ms}; at: 1020ms, cut: {from: 5, to: 1}", 6);
    let sim = player.sim();
    let text = full_text(&tell(&words(&player), sim, &sim.accounts().failovers()[1]));
    assert!(text.contains("Two nodes claimed the leadership for 563 ms") && !text.contains("still acts"), "{text}");
}
