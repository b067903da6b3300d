//! The rows give the times and reasons that the run shows.

use super::helpers::{assert_tells, full_text, latest, play, step_until, words};
use conclave_engine::sim::facts::Standing;
use conclave_test_support::cluster::n;
use conclave_text::failover::tell;

const PATRONI: &str = "lease, nodes: 3, settings: {preset: patroni}, first_leader: 1";

#[test]
fn a_primary_notices_a_service_outage_when_it_steps_down() {
    let player = play(PATRONI, "at: 21s, crash: S1; at: 62s, restart: S1", 90);
    assert_tells(&player, &["N1 stopped leading after 19 s. It stepped down"]);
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
    assert_tells(&play("paxos", script, 6), &["attempts failed", "disk latency", "gave up on"]);
}

#[test]
fn only_the_messages_that_would_have_come_in_time_are_counted() {
    let mut player = play("bully", "at: 2s, link: {from: 5, to: 4, loss: 80%}", 2);
    player.advance_until(2_000_000, &|sim| sim.node(n(4)).is_leader());
    assert_tells(&player, &["because 3 messages were lost"]);
}

#[test]
fn with_several_faults_the_times_say_which_one_they_count_from() {
    let script = "at: 3267ms, link: {from: 3, to: 1, latency: 3s}; at: 3865ms, crash: 2";
    assert_tells(&play("zab, nodes: 3, seed: 37", script, 5), &["noticed 445 ms after the crash", "before the crash"]);

    let player = play("raft, first_leader: 1", "at: 1s, isolate: 3; at: 3s, heal: true", 5);
    assert_tells(&player, &["isolated N3 and healed", "ms after the heal"]);
    assert!(latest(&player).outcome.unwrap().ends_with("ms after the heal"));
}

#[test]
fn a_stale_log_is_named_rather_than_a_request_that_would_have_been_refused_too() {
    let mut player = play("raft", "at: 2s, link: {from: 1, to: 2, loss: 70%}", 2);
    player.advance(1_200_000);
    assert_tells(&player, &["refused, because N1's log ends in an older term"]);
}

#[test]
fn a_slow_voter_is_named_rather_than_a_refusal_that_left_enough_votes() {
    let script = "at: 1s, slow_disk: 2, time: [300ms, 400ms]; at: 2s, drop: {kind: heartbeat, from: leader, every: true};\
        at: 2050ms, crash: 3; at: 4s, heal: true";
    assert_tells(&play("paxos", script, 6), &["every heartbeat from the leader", "disk latency on N2", "gave up on"]);
}

#[test]
fn a_slow_link_that_makes_the_ring_skip_a_node_is_named_rather_than_a_node_outside_the_ring() {
    let script = "at: 2s, link: {from: 1, to: 2, latency: 100ms}; at: 3s, drop: {from: 5, every: true}";
    assert_tells(
        &play("ring", script, 7),
        &["The scenario changed the link between N1 and N2", "latency). N4's election had ended without N2"],
    );
}

#[test]
fn the_old_heartbeats_of_a_crashed_leader_are_no_meeting_of_two_leaders() {
    let player = play("bully", "at: 2s, link: {from: 5, to: 4, latency: 2s}; at: 5s, crash: 5", 8);
    assert_tells(&player, &["link between N5 and N4", "N5 had stopped leading"]);
    assert!(!full_text(&latest(&player)).contains("Two nodes led"));
}

#[test]
fn two_leaders_meet_through_the_action_that_ended_the_loss_of_their_messages() {
    for cluster in ["bully", "ring"] {
        for (fault, repair, words) in [
            ("drop: {from: 5, every: true}", "heal: true", "healed the network"),
            ("tune: {network.loss: 100%}", "tune: {network.loss: 0%}", " 0%"),
        ] {
            let mut player = play(cluster, &format!("at: 3s, {fault}; at: 9s, {repair}"), 9);
            step_until(&mut player, |sim| sim.accounts().latest_failover().unwrap().is_reunion());
            assert_tells(&player, &[words, "came into contact"]);
            assert_eq!(player.sim().accounts().latest_failover().unwrap().since.at, 9_000_000, "{cluster}, {fault}");
        }
    }
}

#[test]
fn a_leader_that_gave_way_has_not_prevailed() {
    let player = play("bully", "at: 2s, link: {from: 5, to: 4, loss: 80%}; at: 2100ms, cut: {from: 5, to: 1}", 20);
    let sim = player.sim();
    let reunions = sim.accounts().failovers().iter().filter(|it| it.is_reunion() && it.winner() == Some(n(4)));
    let outcomes: Vec<String> = reunions.filter_map(|it| tell(&words(&player), sim, it).outcome).collect();
    assert!(!outcomes.is_empty() && outcomes.iter().all(|it| it.starts_with("N4 leads again")), "{outcomes:?}");
}

#[test]
fn the_node_that_missed_the_heartbeats_is_the_one_that_noticed() {
    let player = play("raft, seed: 32", "at: 1266ms, drop: {from: 2, every: true}; at: 1403ms, isolate: 1", 3);
    assert_tells(&player, &["N4 didn't hear from N2", "N4 noticed"]);
}

#[test]
fn a_fault_that_came_after_the_timeout_is_not_its_cause() {
    let script = "at: 1385ms, isolate: 5; at: 1958ms, heal: true; at: 1976ms, drop: {from: 1, every: true}";
    assert_tells(&play("raft, seed: 188", script, 3), &["isolated N5 and healed the network. N5 had timed out"]);
}

#[test]
fn a_standby_does_not_wait_for_the_node_whose_lease_it_is_taking() {
    let player = play("lease", "at: 5s, drift: 1, rate: +900%; at: 30s, link: {from: 1, to: S1, loss: 90%}", 37);
    assert_tells(&player, &["last lease update", "N1 was chosen, but lost its turn", "N4 acquired"]);
    assert!(!latest(&player).describe_phases().contains("Waiting for N1"));
}

#[test]
fn a_timeout_is_called_too_short_only_if_a_healthy_network_can_exceed_it() {
    let mut player = play("raft, settings: {election_timeout: [52ms, 60ms]}", "at: 100ms, drift: 1, rate: +1ppm", 1);
    step_until(&mut player, |sim| sim.accounts().latest_failover().unwrap().cause.problem.id() == "unheard");
    assert_tells(&player, &["The timeout was too short"]);

    let script = "at: 3s, slow_disk: S1, time: 3s; at: 3s, slow_disk: S2, time: 3s; at: 3s, slow_disk: S3, time: 3s;\
        at: 4s, isolate: leader; at: 5500ms, heal: true";
    let player = play("zookeeper", script, 20);
    for failover in player.sim().accounts().failovers() {
        assert!(!full_text(&tell(&words(&player), player.sim(), failover)).contains("too short"));
    }
}

#[test]
fn the_reason_for_a_silence_comes_from_a_named_fault() {
    let script = "at: 5s, crash: 5; at: 6s, link: {from: 1, to: 2, latency: 200ms}; at: 7s, link: {from: 1, to: 3, loss: 100%};\
        at: 10s, link: {from: 4, to: 1, loss: 100%, one_way: true}";
    let player = play("raft, settings: {preset: etcd}, network: {transport: datagram}, first_leader: 1", script, 14);
    let cause = &latest(&player).rows[0];
    assert!(!cause.title.contains("latency") && cause.text.ends_with("messages were lost."), "{cause:?}");
}

#[test]
fn a_candidate_that_a_higher_term_overtook_did_not_split_the_vote() {
    let script = "at: 1s, drift: 3, rate: +20%; at: 1500ms, slow_disk: 4, time: 40ms;\
        at: 2s, link: {from: leader, to: 1, latency: 400ms}; at: 2050ms, crash: 5";
    assert_tells(&play("raft", script, 3), &["attempts failed", "higher term overtook N3's"]);
}

#[test]
fn a_win_that_a_second_election_undid_is_a_failed_attempt() {
    let player = play("ring", "at: 2s, link: {from: 1, to: 2, latency: 100ms}; at: 3200ms, crash: leader", 8);
    assert_tells(&player, &["N4's win didn't last", "link between N1 and N2", "lost the leadership", "N4 won"]);
}

#[test]
fn a_closed_connection_is_not_called_a_timeout() {
    assert_tells(&play("zookeeper", "at: 3s, crash: S3", 5), &["N2 lost contact with ZooKeeper, because S3"]);
    let player = play("zab, nodes: 3", "at: 3s, crash: 1; at: 4s, drop: {from: 3, to: 2}", 6);
    assert_tells(&player, &["N2 lost its connection to N3", "needed no timeout"]);
}

#[test]
fn a_candidate_whose_majority_came_too_late_did_not_split_the_vote() {
    let disks = "at: 1s, slow_disk: 2, time: [400ms, 500ms]; at: 1s, slow_disk: 3, time: [400ms, 500ms]";
    let player = play("raft, seed: 2", &format!("{disks}; at: 2s, crash: 1"), 3);
    let defeats = player.sim().accounts().latest_failover().unwrap().defeats();
    let second_term = defeats.filter(|(attempt, ..)| attempt.term.unwrap().number == 2);
    let reasons: Vec<_> = second_term.map(|(attempt, _, defeat)| (attempt.node, defeat.id())).collect();
    assert_eq!(reasons, [(n(3), "unfinished"), (n(5), "outvoted")]);
}

#[test]
fn a_ring_does_not_wait_for_a_node_that_has_passed_the_election_on() {
    let player = play("ring", "at: 2s, link: {from: 1, to: 2, latency: 100ms}; at: 3s, crash: leader", 6);
    let phases = latest(&player).describe_phases();
    assert!(phases.contains("Election") && !phases.contains("Waiting for N2"), "{phases}");
}

#[test]
fn a_later_expiry_counts_from_the_start_of_its_silence() {
    let mut player = play("kafka", "at: 3s, drop: {from: leader, to: S1, every: true}", 3);
    step_until(&mut player, |sim| sim.accounts().failovers().get(2).is_some_and(|it| it.ended.is_some()));
    assert_tells(&player, &["The controller noticed 1,480 ms after N2's takeover"]);
}

#[test]
fn an_overlap_has_the_same_length_where_it_begins_and_where_it_ends() {
    let player = play("bully", "at: 1s, link: {from: 5, to: 4, loss: 70%}", 6);
    let sim = player.sim();
    let costs: Vec<_> = sim.accounts().failovers()[1..3]
        .iter()
        .map(|it| tell(&words(&player), sim, it).rows.pop().unwrap().with_details())
        .collect();
    assert!(costs.iter().all(|cost| cost.contains("Two nodes claimed the leadership for 71 ms")), "{costs:?}");
}

#[test]
fn a_slow_disk_is_named_when_it_lets_a_higher_term_overtake_a_majority() {
    let player = play("raft", "at: 1s, slow_disk: 3, time: 900ms; at: 2s, crash: leader", 4);
    assert_tells(&player, &["attempts failed", "disk latency on N3", "N3 and N5 were each overtaken"]);
    let defeats: Vec<_> = player.sim().accounts().latest_failover().unwrap().defeats().collect();
    assert!(defeats.iter().all(|(.., defeat)| defeat.id() != "split_vote"));
    assert!(defeats.iter().any(|(attempt, ..)| attempt.node == n(3) && !attempt.faults.is_empty()));
}

#[test]
fn a_services_fast_clock_shortens_the_silence() {
    let mut player =
        play("kafka", "at: 2s, drift: S1, rate: +900%; at: 2050ms, link: {from: 1, to: S1, latency: 25ms}", 2);
    step_until(&mut player, |sim| sim.accounts().failovers().get(2).is_some_and(|it| it.ended.is_some()));
    assert_tells(&player, &["The controller noticed 125 ms after the previous failover"]);
}

#[test]
fn times_that_count_from_the_first_of_two_faults_say_so() {
    let player = play("lease", "at: 5s, pause: leader; at: 6800ms, crash: leader", 10);
    assert!(latest(&player).outcome.unwrap().ends_with("ms after the pause"));
}

#[test]
fn a_lost_request_is_not_blamed_once_a_refusal_shows_that_it_would_not_have_helped() {
    let script = "at: 1s, pause: 2; at: 1500ms, cut: {from: 4, to: 5}; at: 2s, cut: {from: 3, to: 1, one_way: true};\
        at: 3s, link: {from: 1, to: 4, loss: 90%}";
    let player = play("raft, first_leader: 1, settings: {pre_vote: true, check_quorum: true}", script, 4);
    let text = full_text(&latest(&player));
    assert!(text.contains("N4 asked, but N3 refused") && !text.contains("lost election messages"), "{text}");
}
