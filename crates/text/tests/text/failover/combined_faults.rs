//! Outcomes that take several faults to explain.

use super::helpers::{assert_tells, play};
use conclave_engine::accounts::failover::{Problem, Silence};
use conclave_engine::sim::SECOND;
use conclave_test_support::cluster::n;

#[test]
fn a_split_bully_election_blames_neither_winner() {
    for seed in 1..=6 {
        let script = "at: 3s, crash: 4; at: 3s, cut: {from: 2, to: 3}; at: 3s, crash: 5";
        let mut player = play(&format!("bully, seed: {seed}"), script, 3);
        player.advance_until(2_000_000, &|sim| sim.facts().has_split_brain());
        assert_tells(&player, &["won first", "couldn't reach N4 and N5 (down)", "so N2 and N3 each claimed the win."]);
    }
}

#[test]
fn the_only_possible_winner_has_all_the_faults_that_made_it_so() {
    let player = play("raft, seed: 35", "at: 2s, cut: {from: 2, to: 3}; at: 2s, crash: 4; at: 2s, crash: 1", 9);
    assert_tells(&player, &["N5 won", "between N2 and N3 and crashed N4, so no other node could"]);
}

#[test]
fn a_missing_quorum_names_every_missing_voter() {
    let player = play("raft, first_leader: 1", "at: 2s, crash: 2; at: 2s, crash: 5; at: 2s, crash: 1", 3);
    assert_tells(&player, &["crashed N2, N5 and leader N1, so the largest connected group has 2 of 5"]);
}

#[test]
fn a_forced_timeout_is_told_even_if_no_other_node_could_win() {
    let script = "at: 2s, cut: {from: 2, to: 3}; at: 2s, crash: 4; at: 2s, crash: 1; at: 2050ms, timeout_now: 5";
    assert_tells(&play("raft, first_leader: 1", script, 9), &["N5 won", "It was told to ask"]);
}

#[test]
fn an_election_that_loses_its_winner_does_not_blame_the_crash_of_a_low_id() {
    let bully = play("bully, seed: 3", "at: 150ms, pause: 5; at: 443ms, crash: 1; at: 483ms, pause: 4", 2);
    assert_tells(&bully, &["The scenario paused N4, so", "left waiting.\nN3 won"]);
    let ring = play("ring, seed: 3", "at: 1814ms, pause: 5; at: 3124ms, pause: 4; at: 4s, crash: 1", 7);
    assert_tells(&ring, &["start again. The scenario paused N4, so"]);
}

#[test]
fn zab_names_the_server_that_the_votes_converge_on() {
    for seed in 1..=12 {
        let script = "at: 1s, cut: {from: 2, to: 3}; at: 1s, crash: 4; at: 1s, crash: 5";
        let mut player = play(&format!("zab, seed: {seed}"), script, 2);
        for _ in 0..40 {
            assert_tells(&player, &["keep choosing N3"]);
            player.advance(SECOND / 4);
        }
    }
}

#[test]
fn a_campaign_that_a_restart_gives_a_chance_counts_as_an_attempt() {
    let script = "at: 5s, crash: 1; at: 5s, crash: 2; at: 5s, crash: 3; at: 7s, timeout_now: 4; at: 7001ms, restart: 3";
    let player = play("paxos, first_leader: 1", script, 10);
    assert_eq!(player.sim().accounts().failovers()[1].attempts[0].began.at, 7 * SECOND);
    assert_tells(&player, &["until the scenario restarted N3, and", "failed."]);
}

#[test]
fn zab_gives_the_reason_for_a_win_whose_voters_were_cut_off_after_voting() {
    let script = "at: 459ms, crash: 5; at: 533ms, isolate: 4; at: 900ms, heal: true";
    assert_tells(&play("zab, seed: 14", script, 3), &["N4 won", "had the highest ID"]);
}

#[test]
fn a_cut_that_lasts_explains_a_timeout_better_than_a_pause_that_has_ended() {
    let script = "at: 5s, pause: 2; at: 5s, cut: {from: 1, to: 2}; at: 7s, resume: 2";
    let player = play("raft, first_leader: 1", script, 8);
    assert_eq!(player.sim().accounts().failovers()[1].cause.problem, Problem::Unheard(n(2), Silence::Cut));
}

#[test]
fn a_fault_on_a_node_that_is_already_out_of_reach_is_not_named() {
    let script = "at: 2s, partition: [[1, 2, 3], [4, 5]]; at: 2s, crash: 2; at: 2s, cut: {from: 1, to: 2}";
    assert_tells(&play("zab", script, 6), &["cut off N4 and N5 and crashed N2, so the largest"]);
    let script = "at: 2s, partition: [[1, 2, 3], [4, 5]]; at: 2s, crash: 4; at: 2s, cut: {from: 1, to: 3}";
    assert_tells(
        &play("paxos, first_leader: 1", script, 3),
        &["cut off N4 and N5 and cut the link between N1 and N3. N1 was left"],
    );
}

#[test]
fn a_node_that_the_ring_skips_begins_new_failovers_that_name_the_cut() {
    for seed in 1..=6 {
        for fault in ["crash", "pause", "isolate"] {
            for (from, to) in [(1, 2), (2, 3), (4, 1)] {
                let script = format!("at: 3s, {fault}: 5; at: 3s, cut: {{from: {from}, to: {to}}}");
                let player = play(&format!("ring, seed: {seed}"), &script, 15);
                let failovers = player.sim().accounts().failovers();
                let context = format!("seed {seed}, {script}");
                assert!(failovers[1].ended.unwrap().at < 7 * SECOND && failovers.len() > 4, "{context}");
                for failover in &failovers[2..] {
                    assert!(
                        [Problem::Unheard, Problem::Unannounced, Problem::Skipped]
                            .map(|it| it(n(to), Silence::Cut))
                            .contains(&failover.cause.problem),
                        "{context}"
                    );
                    assert_eq!(failover.cause.faults.all().len(), 1, "{context}");
                }
            }
        }
    }
}

#[test]
fn a_repair_just_before_a_win_is_why_the_winner_yields() {
    let script =
        "at: 1484ms, partition: [[5, 3], [4, 2, 1]]; at: 2584ms, cut: {from: 2, to: 4}; at: 3562ms, heal: true";
    assert_tells(
        &play("ring, seed: 8", script, 9),
        &["healed the network. N4 and N5 both led", "N5 kept the leadership"],
    );
    let bully = play("bully, seed: 3", "at: 150ms, pause: 5; at: 526ms, resume: 5", 2);
    assert_tells(&bully, &["resumed N5. N4 and N5 both led", "N5 kept the leadership"]);
}

#[test]
fn a_timeout_just_after_a_recovery_counts_as_the_detection() {
    let script = "at: 1474ms, pause: 5; at: 1474ms, cut: {from: 3, to: 4}; at: 2224ms, resume: 5";
    assert_tells(
        &play("ring, seed: 1", script, 4),
        &["N4 noticed", "Its timer ran out, and only that starts an election", "N5 won"],
    );
}

#[test]
fn an_obstacle_that_outlasts_the_detection_is_told_after_it() {
    let script = "at: 1s, crash: 4; at: 1s, crash: 1; at: 1s, crash: 5; at: 1300ms, restart: 1";
    assert_tells(&play("zab", script, 4), &["noticed after", "No takeover was possible for 300 ms, until", "N3 won"]);
}

#[test]
fn a_leader_that_tolerates_nacks_is_said_to_be_rejected() {
    let fields = "paxos, nodes: 3, first_leader: 1, settings: { preset: cocagne }";
    assert_tells(&play(fields, "at: 16s, cut: { from: 1, to: 3 }", 40), &["N1 is rejected by N2"]);
}
