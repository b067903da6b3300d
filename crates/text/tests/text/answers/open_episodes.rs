//! What the story says while a failover, a recovery or a write is still open, and which action it credits afterward.

use super::helpers::{assert_story, earlier, story};
use crate::failover::helpers::{assert_tells, latest, play, words};
use conclave_engine::sim::{Event, EventKind, Fault, MILLISECOND, ProcessId, SECOND, Target};
use conclave_text::answers::earlier_accounts;
use conclave_text::why::{Question, explain};

#[test]
fn a_split_brain_that_outlasts_a_short_heal_is_not_told_as_over() {
    let player = play("bully", "at: 2s, isolate: N1; at: 4s, heal: true; at: 4001ms, isolate: N1", 6);
    assert_story(&player, &["isolated leader N1", "More than one leader can write"]);
}

#[test]
fn a_write_is_blocked_only_if_no_possible_leader_can_get_it() {
    let cut = |others: &[u8]| {
        let cuts: String = others.iter().map(|node| format!("at: 2s, cut: {{from: 1, to: {node}}}; ")).collect();
        let mut player = play("raft, first_leader: N1", &format!("{cuts}at: 2s, request: x=1, to: 1"), 2);
        player.advance(50 * MILLISECOND);
        player
    };
    assert_story(&cut(&[3, 4, 5]), &["x=1 isn't confirmed yet", "N1 and N2 got a copy"]);
    assert_story(&cut(&[2, 3, 4, 5]), &["x=1 can't commit", "Only N1 got a copy"]);
    assert_story(&play("kafka", "at: 2s, isolate: 1; at: 2100ms, request: x=1, to: 1", 3), &["x=1 can't commit"]);
}

#[test]
fn a_leader_that_was_cut_off_has_kept_its_place_only_once_it_has_been_heard_again() {
    for cluster in ["lease", "zookeeper", "bully", "ring"] {
        let mut player = play(cluster, "", 5);
        let (start, stride) = (player.now(), player.sim().failover_rules().longest_timeout() / 24);
        let leader = player.sim().leader().unwrap();
        let mut outcomes = [0, 0];
        for strides in 1..=24 {
            player.apply_action(Fault::Isolate(Target::Process(leader)));
            player.advance(strides * stride);
            player.apply_action(Fault::Heal);
            let mut was_told = false;
            for _ in 0..30 {
                was_told |= story(&player).contains("There was no outage");
                player.advance(stride);
            }
            let is_change = |it: &Event| it.at > start && matches!(it.kind, EventKind::RoleChanged(_));
            let is_affected = |node| node == leader || !player.sim().has_service();
            let was_noticed = player.sim().history().events().any(|it| is_affected(it.process) && is_change(it));
            assert_eq!(was_told, !was_noticed, "{cluster}, healed after {strides} strides: {}", story(&player));
            outcomes[usize::from(was_noticed)] += 1;
            player.undo_after(0);
            player.seek(start);
        }
        assert!(outcomes[0] > 0 && outcomes[1] > 0, "{cluster}: {outcomes:?}");
    }
}

#[test]
fn a_replica_is_not_up_to_date_while_the_leader_still_waits_for_it() {
    let mut player = play("kafka, seed: 2013", "at: 5475610us, cut: {from: 1, to: 2}; at: 6560835us, heal: true", 6);
    player.advance(700 * MILLISECOND);
    assert_story(&player, &["N2 hasn't rejoined yet", "Waiting for N2 to catch up"]);
}

#[test]
fn a_heal_brings_back_no_node_that_had_kept_its_service() {
    for (cluster, fault) in
        [("zookeeper", "isolate: S2"), ("zookeeper", "cut: {from: 1, to: 2}"), ("lease", "cut: {from: 1, to: 2}")]
    {
        let player =
            play(&format!("{cluster}, first_leader: N1"), &format!("at: 5s, {fault}; at: 5100ms, heal: true"), 15);
        assert_story(&player, &["N1 carries on", "healed the network"]);
    }
    let script = "at: 5s, partition: [[2, S2], [1, 3, 4, 5, S1, S3]]; at: 9s, heal: true";
    assert_story(&play("zookeeper, first_leader: N1", script, 15), &["N2 rejoined"]);
}

#[test]
fn a_revoked_appointment_is_no_win_whether_it_arrives_before_or_after_the_next() {
    let script = |cut, heal| format!("at: {cut}, partition: [[3, 4, 5, S1], [1, 2]]; at: {heal}, heal: true");
    for (seed, script, order) in
        [(58, script("5s", "6300ms"), ["N1", "N2", "N3"]), (1299, script("5168925us", "6411697us"), ["N1", "N3", "N2"])]
    {
        let player = play(&format!("kafka, seed: {seed}"), &script, 9);
        let leaders: Vec<String> = player.sim().facts().tenures().iter().map(|it| it.process.to_string()).collect();
        assert_eq!(leaders, order);
        assert_eq!(earlier(&player), ["The scenario cut off N1 and N2. N3 took over."]);
        assert_story(&player, &["N1 and N2 rejoined"]);
    }
}

#[test]
fn a_leader_that_gives_up_its_place_does_not_await_its_expiry() {
    for cluster in ["zookeeper", "lease"] {
        let mut player = play(&format!("{cluster}, first_leader: N1"), "at: 5s, resign: 1; at: 5001ms, pause: 1", 5);
        player.advance(2 * MILLISECOND);
        assert!(story(&player).ends_with("No takeover yet."), "{}", story(&player));
    }
}

#[test]
fn the_last_heartbeats_of_one_of_two_leaders_can_still_cause_an_election() {
    let script = "at: 5181ms, cut: {from: 5, to: 4}; at: 5602ms, pause: 5";
    let mut player = play("bully, seed: 201", script, 5);
    player.advance(660 * MILLISECOND);
    assert_story(&player, &["paused leader N5", "Waiting for a timeout"]);
}

#[test]
fn a_failover_counts_the_messages_of_an_election_that_it_interrupted() {
    let player = play("bully", "at: 2004ms, timeout_now: 2; at: 2014ms, crash: 5", 4);
    assert_story(
        &player,
        &["An election was already under way", "took 12 messages. 6 Election, 3 OK and 3 Coordinator"],
    );
}

#[test]
fn a_pause_after_a_release_is_not_why_the_lease_moved() {
    let player = play("lease, first_leader: N1", "at: 2003ms, resign: 1; at: 2014ms, pause: 1", 4);
    assert_tells(&player, &["told N1 to step down. This was a planned handover", "It found the lease free"]);
}

#[test]
fn a_late_renewal_won_no_race() {
    let player = play("lease, first_leader: N1", "at: 6066ms, pause: 1; at: 8700ms, resume: 1", 10);
    assert_story(&player, &["N1 came back and won again", "The lease still named it"]);
}

#[test]
fn the_restart_of_a_service_is_told_before_the_leader_has_renewed() {
    let mut player = play("lease, first_leader: N1", "at: 5s, crash: S1; at: 5278ms, restart: S1", 5);
    player.advance(279 * MILLISECOND);
    assert_story(&player, &["crashed the lease service", "restarted the lease service", "No takeover yet"]);
}

#[test]
fn a_leader_that_nobody_has_given_up_on_awaits_no_winner() {
    let player = play("kafka", "at: 5s, crash: S1; at: 5020ms, request: x=1", 9);
    assert_eq!(earlier(&player), ["The scenario crashed the controller. No other node has taken over."]);
}

#[test]
fn a_value_that_a_later_ballot_chose_is_committed_for_the_old_leader_too() {
    let player = play("paxos, first_leader: N1", "at: 5s, request: x=1; at: 5004ms, isolate: N1", 8);
    let explanation = explain(&words(&player), player.sim(), Question::NotCommitted(ProcessId::Node(1), 1));
    assert_eq!(explanation.question, "Why doesn't N1 know that entry 1 is committed?");
    assert!(explanation.steps[0].text().contains("(5 of 5)"), "{explanation:?}");
}

#[test]
fn two_faults_of_the_leader_give_it_its_title_once() {
    assert_story(&play("ring", "at: 5s, pause: 5; at: 5100ms, crash: 5", 9), &["paused leader N5 and crashed N5"]);
}

#[test]
fn a_fault_between_a_forced_timeout_and_the_loss_of_the_leader_is_told_in_order() {
    for cluster in ["ring", "raft, first_leader: N1"] {
        let player = play(cluster, "at: 5s, timeout_now: 2; at: 5008ms, crash: 3", 7);
        assert_story(&player, &["forced N2 to time out", "crashed N3. That was 8 ms into the failover"]);
        assert_eq!(earlier(&player), Vec::<String>::new());
    }
}

#[test]
fn the_wait_for_a_crashed_neighbor_begins_when_it_is_asked() {
    let player = play("ring", "at: 5s, timeout_now: 2; at: 5008ms, crash: 5", 7);
    assert!(latest(&player).describe_phases().contains("Waiting for N5: 110 ms"), "{:?}", latest(&player).phases);
}

#[test]
fn a_pause_that_keeps_a_leader_from_reconnecting_is_part_of_the_cause() {
    let mut player = play("zookeeper, first_leader: N1", "at: 5s, crash: S2", 5);
    let leader = player.sim().facts().last_elected().unwrap();
    player.advance(716 * MILLISECOND);
    assert!(!player.sim().node(leader).is_leader());
    player.apply_action(Fault::Pause(Target::Process(leader)));
    player.advance(5 * SECOND);
    assert_eq!(latest(&player).rows[0].title, format!("The scenario crashed S2, and you paused {leader}"));
}

#[test]
fn a_write_that_the_next_leader_committed_says_so_while_its_client_waits() {
    let player = play("raft, first_leader: N1", "at: 5s, request: x=1; at: 5001ms, isolate: N1", 7);
    let write = earlier_accounts(&words(&player), player.sim(), 1).accounts.remove(0);
    assert_eq!(write.rows.last().unwrap().title, "It committed all the same");
}
