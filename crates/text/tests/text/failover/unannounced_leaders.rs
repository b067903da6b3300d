//! Faults that strike before every node has heard of the new leader.

use super::helpers::{CLUSTERS, assert_tells, assert_well_formed, play, step_until};
use conclave_engine::sim::{Fault, MILLISECOND, Role, Target};
use conclave_test_support::sweep;

#[test]
fn a_leader_that_is_lost_before_the_others_know_of_it_gets_a_failover_from_that_fault() {
    let failures: [fn(Target) -> Fault; 3] = [Fault::Crash, Fault::Pause, Fault::Isolate];
    for cluster in CLUSTERS {
        for seed in 0..sweep::size(6, 60) {
            let mut player = play(&format!("{cluster}, seed: {seed}"), "", 0);
            step_until(&mut player, |sim| sim.facts().has_had_leader());
            if seed % 2 == 1 {
                player.advance(4 * player.sim().failover_rules().timeout);
                player.apply_action(Fault::Crash(Target::Leader));
                let tenures = player.sim().facts().tenures().len();
                step_until(&mut player, |sim| sim.facts().tenures().len() > tenures);
            }
            player.advance((seed + 1) * MILLISECOND);
            step_until(&mut player, |sim| !sim.facts().running_leaders().is_empty());
            let leader = player.sim().facts().last_elected().unwrap();
            let (at, index) = (player.now(), player.sim().accounts().failovers().len());
            let fault = failures[seed as usize % 3](Target::Process(leader));
            player.apply_action(fault.clone());
            player.advance(5 * player.sim().failover_rules().timeout);
            assert_well_formed(&player);
            let failover = &player.sim().accounts().failovers()[index];
            let context = format!("{cluster}, seed {seed}: {failover:?}");
            assert_eq!((failover.previous, failover.began.at), (Some(leader), at), "{context}");
            assert_eq!(failover.cause.faults.all().last().unwrap().action.fault, fault, "{context}");
            assert!(failover.detection.is_some_and(|it| it.mark.at >= at), "{context}");
        }
    }
}

#[test]
fn a_node_that_replaces_the_old_leader_without_hearing_of_the_new_one_is_a_second_winner() {
    let player = play("bully, seed: 19", "at: 19ms, pause: 5; at: 39ms, isolate: 4", 2);
    assert_tells(&player, &["paused leader N5", "isolated N4, so N3 and N4 each claimed the win"]);
    let player = play("bully, seed: 5", "at: 19ms, crash: 5; at: 39ms, isolate: 3", 2);
    assert_tells(&player, &["crashed leader N5", "isolated N3, so N3 and N4 each claimed the win"]);
}

#[test]
fn a_node_that_never_hears_of_the_new_leader_names_the_link_to_that_leader() {
    let player = play("ring, seed: 1", "at: 1343ms, isolate: 5; at: 1343ms, cut: {from: 1, to: 4}", 4);
    assert_tells(&player, &["cut the link between N1 and N4. N1 didn't get the last election's result"]);
}

#[test]
fn a_timer_from_the_previous_election_is_no_failed_attempt() {
    let player = play("bully, seed: 11", "at: 30ms, isolate: 5", 1);
    assert_tells(&player, &["N3 timed out", "its own election.\nN4 won"]);
}

#[test]
fn one_crash_is_one_failover_even_if_a_late_timeout_repeats_the_election() {
    let player = play("ring, seed: 25", "at: 6401485us, crash: leader", 10);
    assert_eq!(player.sim().facts().tenures().len(), 3);
    assert_tells(&player, &["crashed leader N5", "N4 won"]);
}

#[test]
fn an_election_that_outlasts_its_winner_waits_for_that_node_and_needs_no_detection() {
    for seed in [5, 10] {
        let player = play(&format!("bully, seed: {seed}"), "at: 19ms, isolate: 5", 1);
        assert_tells(&player, &["An election was already under way"]);
        let ids: Vec<_> = player
            .sim()
            .accounts()
            .phases(&player.sim().accounts().failovers()[1])
            .iter()
            .map(|phase| phase.kind.id())
            .collect();
        assert!(matches!(ids[..], ["unanswered"] | ["election", "unanswered"]), "seed {seed}: {ids:?}");
    }
}

#[test]
fn the_node_that_continues_an_election_is_running_and_takes_part_in_it() {
    for seed in 1..=20 {
        for at in [5, 12, 19] {
            let script = format!("at: {at}ms, crash: 1; at: {at}ms, crash: 5");
            let mut player = play(&format!("bully, seed: {seed}"), &script, 0);
            step_until(&mut player, |sim| sim.accounts().failovers().get(1).is_some_and(|it| it.detection.is_some()));
            let node = player.sim().node(player.sim().accounts().failovers()[1].detection.unwrap().process);
            assert!(node.is_up() && node.role() != Role::Follower, "seed {seed}, at {at} ms: {}", node.id());
        }
    }
}
