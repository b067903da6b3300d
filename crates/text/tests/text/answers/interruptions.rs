//! Repairs in the middle of a failover, and reasons that have to be the deciding ones.

use super::helpers::{CLUSTERS, advance_timeouts, assert_story, earlier, story};
use crate::failover::helpers::{assert_tells, full_text, latest, play, words};
use conclave_engine::sim::{Fault, MILLISECOND, ResumeOrder, SECOND, Simulation, Target};
use conclave_text::answers::earlier_accounts;
use conclave_text::{Topic, describe_event};

#[test]
fn a_restarted_leader_that_wins_again_did_not_stay_the_leader() {
    let player = play("bully", "at: 2s, crash: N5; at: 2380ms, restart: N5", 5);
    assert_story(&player, &["N5 came back and won again", "N5 won at once. It has the highest ID."]);
    assert_eq!(earlier(&player), ["The scenario crashed leader N5. N5 won again."]);
    assert_tells(&player, &["N5 won", "The scenario restarted N5, so N5 could take part again"]);
}

#[test]
fn a_client_reaches_zookeeper_before_there_is_a_leader() {
    let player = play("zookeeper, first_leader: N1", "at: 4s, crash: N1; at: 4400ms, restart: N1", 8);
    assert_story(&player, &["N1 rejoined", "N1 connected to ZooKeeper after 87 ms"]);
    assert_eq!(earlier(&player), ["The scenario crashed leader N1. N3 took over."]);
}

#[test]
fn a_heal_during_a_failover_says_what_became_of_the_old_leader() {
    let raft = play("raft, seed: 505", "at: 5s, isolate: 3; at: 5087952us, heal: true", 16);
    assert_story(&raft, &["N3 rejoined", "N3 stepped down after", "term 2"]);
    let zab = play("zab, seed: 503", "at: 5s, isolate: 5; at: 6222045us, heal: true", 16);
    assert_story(&zab, &["N5 came back and won again", "N5 won after 394 ms"]);
}

#[test]
fn a_ring_says_why_the_highest_id_follows() {
    let player = play("ring", "at: 3s, crash: N5; at: 9s, restart: N5", 12);
    assert_story(&player, &["N5 rejoined", "N5 was skipped when N4 was elected"]);
}

#[test]
fn a_fault_is_not_called_survived_if_the_next_action_came_first() {
    let player = play("raft, first_leader: N1", "at: 2s, cut: {from: 1, to: 2}; at: 2010ms, heal: true", 3);
    assert!(earlier(&player)[0].ends_with("N1 still led."), "{:?}", earlier(&player));
    let player = play("raft, first_leader: N1", "at: 2s, cut: {from: 1, to: 2}; at: 2010ms, pause: 3", 3);
    assert!(earlier(&player)[0].ends_with("N1 and N2. N2 took over."), "{:?}", earlier(&player));
}

#[test]
fn candidates_with_stale_logs_do_not_split_a_vote() {
    let cluster = "raft, settings: {election_timeout: [400ms, 500ms]}, network: {latency: 10ms}, \
        links: [{from: 4, to: 5, latency: 5ms}], initial: {1: {term: 2, log: [1, 2], down: true}, \
        2: {term: 2, log: [1, 2], down: true}, 3: {term: 2, log: [1, 2]}, 4: {term: 2, log: [1]}, 5: {term: 2, log: [1]}}";
    let player = play(cluster, "at: 100ms, timeout_now: 4; at: 100ms, timeout_now: 5; at: 300ms, timeout_now: 3", 1);
    assert_tells(&player, &["N3 refused, because N4's log ends in an older term", "N3 won term 4"]);
    assert!(!full_text(&latest(&player)).contains("split"));
}

#[test]
fn the_wait_after_a_failsafe_check_has_its_own_name() {
    let cluster = "lease, nodes: 3, regions: {west: [N1], mid: [N2], east: [N3, S1]}, first_leader: N1, \
        settings: {preset: patroni, failsafe_mode: true}";
    let player = play(cluster, "at: 35s, cut: {from: west, to: east}", 120);
    assert_tells(&player, &["No takeover was possible for 20 s", "N2 answered N1's failsafe check", "N2 was promoted"]);
    assert!(latest(&player).describe_phases().contains("Waiting out the failsafe check: 20 s. Until its next check: "));
}

#[test]
fn the_last_replica_has_nobody_to_hand_over_to() {
    let script = "at: 10s, crash: 2; at: 10s, crash: 3; at: 45s, step_down: 1; at: 50s, crash: 1; at: 100s, restart: 1";
    let player = play("kafka, nodes: 3, settings: {preset: kafka_zookeeper}", script, 130);
    assert_tells(&player, &["No successor was in place", "No takeover was possible for 55 s"]);
}

#[test]
fn a_hidden_record_is_traced_to_the_minimum_isr() {
    let script = "at: 10s, crash: 2; at: 10s, crash: 3; at: 30s, request: x=1; at: 32s, read: x";
    let player = play("kafka, nodes: 3, settings: {preset: kafka_4, min_insync: 2, acks_all: false}", script, 35);
    assert_story(&player, &["With an ISR of 1 and min.insync.replicas at 2", "N1 returned no value"]);
}

#[test]
fn a_proposer_says_why_it_proposed_another_value() {
    let cluster = "paxos, settings: {preset: single_decree}, initial: {1: {used: 7}, \
        3: {promised: [6, 5], accepted: {'1': [[6, 5], milk]}}, 4: {down: true}, 5: {down: true}}";
    let player = play(cluster, "at: 10ms, request: juice, to: 1", 1);
    assert_story(&player, &["N1 proposed “milk” instead. A promise reported", "A different value was chosen"]);
}

#[test]
fn an_outage_that_includes_the_startup_says_so() {
    let first_win = play("raft", "", 2).sim().facts().tenures()[0].from;
    let player = play("raft", &format!("at: {}us, crash: leader", first_win + 1), 3);
    assert!(story(&player).contains("counting the outage just before"), "{}", story(&player));
}

#[test]
fn the_event_list_shows_when_the_controller_noticed() {
    let player = play("kafka", "at: 3s, crash: leader", 9);
    let noticed = player.sim().accounts().latest_failover().unwrap().detection.unwrap().mark;
    let line = describe_event(&words(&player), player.sim(), player.sim().history().event(noticed.event).unwrap());
    assert_eq!((line.topic, line.routine, line.text.as_str()), (Topic::Leadership, false, "N1's session expired."));
}

#[test]
fn a_stopped_candidate_did_not_give_up_and_its_leader_did_not_carry_on() {
    for fault in ["crash", "pause"] {
        let player = play("raft, first_leader: N1", &format!("at: 2s, timeout_now: 2; at: 2004ms, {fault}: 2"), 4);
        assert_story(&player, &["forced N2 to time out", "so N2 couldn't finish its election"]);
        assert_eq!(earlier(&player), Vec::<String>::new());
    }
}

#[test]
fn a_second_crash_says_what_the_failover_waits_for_and_who_was_missing() {
    let mut player = play("bully", "at: 2s, crash: N5; at: 2050ms, crash: N4", 2);
    player.advance(100 * MILLISECOND);
    assert_story(&player, &["crashed leader N5", "The scenario crashed N4", "Waiting for a timeout"]);
    player.advance(2 * SECOND);
    assert_tells(&player, &["N3 won", "It couldn't reach N4 and N5 (down)"]);
}

#[test]
fn a_restarted_holder_takes_its_own_lease_without_a_race() {
    let player = play("lease, first_leader: N1", "at: 2s, crash: N1; at: 2030ms, restart: N1", 4);
    assert_story(&player, &["N1 came back and won again", "The lease still named it"]);
}

#[test]
fn a_resumed_follower_reads_its_whole_inbox_before_it_counts_as_rejoined() {
    let player = play("zab", "at: 3s, pause: N1; at: 9s, resume: N1, order: inbox_first", 10);
    assert_story(&player, &["N1 rejoined", "N1 was back with the leader after"]);
}

#[test]
fn the_crash_of_a_follower_is_not_the_reason_for_a_vote() {
    let player = play("raft, first_leader: N1", "at: 2s, crash: N1; at: 2010ms, crash: N2", 4);
    assert_story(&player, &["The scenario crashed N2", "won once it had a majority"]);
}

#[test]
fn a_write_whose_copies_are_on_their_way_may_still_commit() {
    let mut player = play("paxos, first_leader: N1", "at: 2s, request: x=1; at: 2002ms, isolate: N1", 2);
    player.advance(4 * MILLISECOND);
    assert_eq!(earlier(&player), ["The scenario sent x=1 to N1. It isn't confirmed yet."]);
}

#[test]
fn an_interrupted_election_does_not_get_two_message_counts() {
    let player = play("bully", "at: 2s, timeout_now: N3; at: 2005ms, crash: N3", 4);
    let folded = earlier_accounts(&words(&player), player.sim(), 50).accounts;
    assert!(folded[0].rows.iter().all(|row| !row.title.contains("messages")), "{folded:?}");
    assert!(story(&player).contains("crashed N3") && !story(&player).contains("messages"), "{}", story(&player));
}

#[test]
fn a_restart_is_not_charged_for_later_false_alarms() {
    let script = "at: 1s, crash: N3; at: 2s, link: {from: 5, to: 1, loss: 60%}; at: 2010ms, restart: N3";
    let mut player = play("bully", script, 3);
    let told = story(&player);
    player.advance(20 * SECOND);
    assert!(told.contains("N3 rejoined") && told.contains("messages"), "{told}");
    assert_eq!(story(&player), told);
}

#[test]
fn a_split_brain_is_told_beside_a_fault_during_its_failover() {
    let player = play("bully", "at: 2s, isolate: N5; at: 2050ms, crash: N1", 5);
    assert_story(&player, &["The scenario crashed N1", "N4 won", "More than one leader can write"]);
}

#[test]
fn a_winner_did_not_ask_first_if_an_isolated_candidate_asked_earlier() {
    let script = "at: 1s, isolate: N3; at: 2s, crash: N1; at: 2010ms, timeout_now: N3";
    assert_tells(&play("raft, first_leader: N1", script, 4), &["It reached the voters first"]);
}

#[test]
fn a_zookeeper_client_that_never_learned_of_its_turn_was_only_next_in_line() {
    let player = play("zookeeper, first_leader: N1", "at: 4s, crash: N1; at: 4010ms, crash: N3", 12);
    assert_tells(&player, &["N3 was next in line, but lost its turn"]);
}

#[test]
fn a_holder_that_stepped_down_takes_its_own_lease_without_a_race() {
    let player = play("lease, seed: 8", "at: 5009ms, isolate: N4; at: 7232ms, heal: true", 9);
    assert_story(&player, &["N4 came back and won again", "The lease still named it"]);
}

#[test]
fn the_faults_during_a_failover_share_a_row_of_it_and_hide_nothing() {
    let player = play("lease, first_leader: N1", "at: 2s, pause: N1; at: 2010ms, crash: N2; at: 2050ms, pause: N3", 9);
    let row = "crashed N2 and paused N3.\n";
    assert_story(&player, &["took over after", "paused leader N1", row, "noticed", "leaderless for", "N1 is paused"]);
    assert_eq!(earlier(&player), Vec::<String>::new());
}

#[test]
fn timeouts_just_after_a_heal_belong_to_its_failover() {
    let player = play("bully, seed: 7", "at: 5010ms, isolate: N5; at: 5308ms, heal: true", 9);
    assert_story(&player, &["noticed after 315 ms", "N5 kept the leadership", "The election took 27 messages"]);
}

#[test]
fn a_ring_names_the_nodes_that_timed_out_before_the_deciding_one() {
    let player = play("ring, seed: 23", "at: 5274ms, isolate: N5; at: 6613ms, heal: true", 14);
    assert_story(&player, &["N3 timed out", "N1 and N2 timed out too"]);
}

#[test]
fn the_crash_of_a_successor_is_why_its_handover_failed() {
    let cluster = "raft, first_leader: N1, settings: {preset: etcd}";
    let player = play(cluster, "at: 4s, transfer: N2; at: 4005ms, crash: N2", 6);
    assert_story(&player, &["transfer leadership to N2 and crashed N2", "N1 gave up the handover"]);
}

#[test]
fn a_crash_that_closes_connections_is_not_said_to_await_a_timeout() {
    let mut player = play("zab", "at: 3s, crash: leader", 3);
    player.advance(2 * MILLISECOND);
    assert_story(&player, &["crashed leader N5", "No takeover yet"]);
}

#[test]
fn a_stale_write_does_not_hide_the_split_vote_that_decided() {
    let timeouts = [2, 3, 4, 5].map(|node| format!("at: 2s, timeout_now: {node}")).join("; ");
    let player = play("raft, first_leader: N1", &format!("{timeouts}; at: 2001ms, request: x=1, to: 1"), 4);
    let rows = latest(&player).rows;
    assert_eq!(rows[1].title, "4 nodes started together");
    assert!(rows[2].text.starts_with("N2, N3, N4 and N5 split the vote"), "{rows:?}");
}

#[test]
fn a_successor_that_crashed_had_been_told_to_campaign() {
    let cluster = "raft, first_leader: N1, settings: {preset: etcd}";
    let player = play(cluster, "at: 4s, transfer: N2; at: 4020ms, crash: N2", 6);
    assert_story(&player, &["N2 went first", "crashed N2, so N2 couldn't finish"]);
}

#[test]
fn a_fault_during_the_first_election_is_told_as_part_of_it() {
    let player = play("raft, first_leader: N1", "at: 10ms, crash: N3", 2);
    assert_story(&player, &["The cluster started", "crashed N3. That was 10 ms into the run", "N1 won"]);
}

#[test]
fn a_reunion_long_after_the_heal_is_not_said_to_be_immediate() {
    let player = play("bully, seed: 7", "at: 5s, isolate: N5; at: 5383ms, heal: true", 7);
    assert_story(&player, &["N5 prevailed right after the leaders met"]);
}

#[test]
fn a_resumed_leader_has_kept_the_leadership_only_once_nothing_on_its_way_can_depose_it() {
    let mut kept = 0;
    for cluster in CLUSTERS {
        let mut player = play(cluster, "", 0);
        advance_timeouts(&mut player, 8);
        let Some(leader) = player.sim().leader().filter(|_| player.sim().elects_leader()) else { continue };
        player.apply_action(Fault::Pause(Target::Process(leader)));
        let stride = player.sim().failover_rules().longest_timeout() / 30;
        for _ in 0..36 {
            player.advance(stride);
            let resumed_at = player.now();
            player.apply_action(Fault::Resume(Target::Process(leader), ResumeOrder::Random));
            let has_kept = |sim: &dyn Simulation| sim.accounts().latest_failover().unwrap().is_recovery();
            let was_told_early = has_kept(player.sim());
            player.advance(0);
            if was_told_early || has_kept(player.sim()) {
                kept += 1;
                let is_safe = player.sim().node(leader).is_leader() && player.sim().accounts().challenger().is_none();
                assert!(is_safe, "{cluster}, resumed at {resumed_at}: {}", story(&player));
            }
            advance_timeouts(&mut player, 8);
            let has_ended = player.sim().accounts().latest_failover().unwrap().ended.is_some();
            assert!(has_ended, "{cluster}, resumed at {resumed_at}: {}", story(&player));
            player.undo_after(1);
            player.seek(resumed_at);
        }
    }
    assert!(kept > 50, "{kept}");
}

#[test]
fn a_crash_is_blamed_for_a_defeat_only_if_the_voters_would_have_agreed() {
    let cluster = "raft, first_leader: N1, settings: {election_timeout: [400ms, 500ms]}, network: {latency: 10ms}";
    let script = |rival| {
        format!("at: 2s, crash: 1; at: {rival}, timeout_now: 3; at: 2101ms, timeout_now: 4; at: 2105ms, crash: 4")
    };
    assert_tells(&play(cluster, &script("2100ms"), 3), &["N4 fell short in term 2", "N3 won term 2"]);
    assert_tells(&play(cluster, &script("2200ms"), 3), &["crashed N4, so N4 couldn't finish", "N3 won term 3"]);
}

#[test]
fn a_write_says_that_it_waited_for_the_isr_to_shrink() {
    let player = play("kafka", "at: 5s, crash: N2; at: 5200ms, request: x=1", 9);
    assert_story(&player, &["x=1 committed", "N1 had to wait for the removal of N2 from the ISR."]);
}
