//! Patroni under partitions, with its default timeouts. The first tests repeat the trials in docs/measured.md.

use super::patroni_trials::*;
use conclave_engine::playback::{Scheduler, headless};
use conclave_engine::sim::SECOND;
use conclave_formats::document::parse_scenario;

#[test]
fn primary_cut_from_etcd_is_replaced_without_loss() {
    trials(ASYNCHRONOUS, &[PRIMARY_FROM_ETCD]).end_with(&[2, 3]).lose_writes(false).promote_after(20..=30);
}

#[test]
fn failsafe_primary_cut_from_etcd_stays() {
    let runs = trials(FAILSAFE, &[PRIMARY_FROM_ETCD]);
    assert!(runs.end_with(&[1]).0.iter().all(|run| run.leader_history() == [1]));
}

#[test]
fn primary_cut_from_its_replicas_loses_the_writes_until_its_crash() {
    trials(ASYNCHRONOUS, &[PRIMARY_FROM_N2, PRIMARY_FROM_N3, "45s, crash: 1"])
        .end_with(&[2, 3])
        .lose_writes_of(45..=45);
}

#[test]
fn standby_is_dropped_when_its_connection_times_out() {
    trials(SYNCHRONOUS, &[PRIMARY_FROM_N2, PRIMARY_FROM_N3, "85s, crash: 1"]).end_with(&[]).block_commits_for(60..=70);
}

#[test]
fn isolated_primary_loses_the_writes_until_its_demotion() {
    trials(ASYNCHRONOUS, &["0s, isolate: 1"]).end_with(&[2, 3]).lose_writes_of(10..=20);
}

#[test]
fn isolated_synchronous_primary_loses_nothing() {
    trials(SYNCHRONOUS, &["0s, isolate: 1"]).end_with(&[2]).lose_writes(false);
}

#[test]
fn any_node_can_win_after_everyone_lost_etcd() {
    trials(ASYNCHRONOUS, &[ALL_FROM_ETCD, "60s, heal: true"])
        .end_with(&[1, 2, 3])
        .lose_writes(false)
        .demote_after(10..=20);
}

/// The demoted primary and N2 have the same WAL.
#[test]
fn replica_that_ended_failsafe_operation_is_passed_over() {
    let runs = trials(FAILSAFE, &[ALL_FROM_ETCD, "40s, cut: { from: 1, to: 3 }", "40s, heal: true"]);
    runs.end_with(&[1, 2]).lose_writes(false).demote_after(42..=52);
}

#[test]
fn standby_is_promoted_before_its_connection_times_out() {
    let runs = trials(SYNCHRONOUS, &[PRIMARY_FROM_N2, PRIMARY_FROM_N3, "25s, crash: 1"]);
    runs.end_with(&[2]).lose_writes(false).block_commits_for(25..=25).promote_after(47..=57);
}

#[test]
fn replica_that_was_cut_off_yields() {
    trials(ASYNCHRONOUS, &[PRIMARY_FROM_N2, "25s, crash: 1"]).end_with(&[3]).lose_writes(false);
}

#[test]
fn isolated_failsafe_primary_demotes_itself() {
    trials(FAILSAFE, &["0s, isolate: 1"]).end_with(&[2, 3]).lose_writes(true).demote_after(12..=22);
}

#[test]
fn standby_without_a_member_key_is_replaced() {
    trials(SYNCHRONOUS, &[N2_FROM_ETCD, "60s, crash: 1"]).end_with(&[3]).lose_writes(false).block_commits_for(0..=0);
}

#[test]
fn rival_without_a_member_key_is_not_asked() {
    let faults = ["0s, tune: { failover_priority: 2 }, of: 2", N2_FROM_ETCD, "60s, crash: 1"];
    trials(ASYNCHRONOUS, &faults).end_with(&[3]).promote_after(80..=90);
}

#[test]
fn clean_demotion_sends_the_remaining_wal() {
    trials("lag: 20480", &[PRIMARY_FROM_ETCD]).end_with(&[2, 3]).lose_writes(false);
    trials("lag: 20480", &["0s, crash: 1"]).lose_writes(true);
}

#[test]
fn silent_standby_blocks_commits_until_its_member_key_expires() {
    trials(SYNCHRONOUS, &["0s, pause: 2"]).block_commits_for(25..=37);
    trials(SYNCHRONOUS, &["0s, crash: b"]).block_commits_for(25..=37);
}

#[test]
fn failsafe_check_repeats_every_cycle() {
    trials(FAILSAFE, &["0s, crash: S1", "40s, crash: 3"]).demote_after(42..=52);
}

// The remaining tests follow Patroni's source.

#[test]
fn standby_that_closes_its_connection_is_replaced_in_the_next_cycle() {
    trials(SYNCHRONOUS, &["0s, crash: 2"]).block_commits_for(0..=10);
}

#[test]
fn standby_with_a_frozen_agent_keeps_streaming() {
    trials(SYNCHRONOUS, &["0s, freeze_agent: 2", "60s, crash: 1"]).end_with(&[3]).block_commits_for(0..=0);
}

#[test]
fn wal_sender_timeout_limits_the_wait() {
    trials("synchronous_mode: true, wal_sender_timeout: 20s", &[PRIMARY_FROM_N2]).block_commits_for(20..=30);
    trials("synchronous_mode: true, wal_sender_timeout: 0s", &[PRIMARY_FROM_N2]).block_commits_for(200..=210);
}

#[test]
fn new_standby_is_not_recorded_until_it_has_caught_up() {
    trials(SYNCHRONOUS, &[PRIMARY_FROM_N3, "5s, crash: 2", "20s, crash: 1"]).end_with(&[]).block_commits_for(20..=20);
    let faults = [PRIMARY_FROM_N3, "5s, crash: 2", "20s, heal: true", "15s, crash: 1"];
    trials(SYNCHRONOUS, &faults).end_with(&[3]).lose_writes(false);
}

/// The wiped node releases the key, and is cloned in time to become that standby.
#[test]
fn new_primary_chooses_a_standby_before_its_next_regular_cycle() {
    trials(SYNCHRONOUS, &["0s, wipe: 1", "1s, restart: 1", "4s, crash: 2"]).end_with(&[1]).lose_writes(false);
}

#[test]
fn wiped_primary_releases_the_key() {
    trials(ASYNCHRONOUS, &["0s, wipe: 1", "2s, restart: 1"]).end_with(&[2, 3]).lose_writes(false).promote_after(2..=2);
}

#[test]
fn wiped_replica_is_promoted_only_after_it_was_cloned() {
    trials(SYNCHRONOUS, &["0s, crash: 1", "1s, wipe: 2", "1s, restart: 2"]).end_with(&[]);
    trials(ASYNCHRONOUS, &["0s, crash: 3", "0s, wipe: 2", "1s, restart: 2", "15s, crash: 1"])
        .end_with(&[2])
        .lose_writes(false);
}

#[test]
fn replica_that_was_down_yields_unless_it_has_caught_up() {
    trials(ASYNCHRONOUS, &["0s, crash: 2", "20s, crash: 1", "1s, restart: 2"]).end_with(&[3]).lose_writes(false);
    trials(ASYNCHRONOUS, &["0s, crash: 2", "20s, restart: 2", "1s, crash: 1"]).end_with(&[2, 3]).lose_writes(false);
}

#[test]
fn replica_without_etcd_does_not_follow_a_new_primary() {
    let faults = [N2_FROM_ETCD, "0s, crash: 1", "60s, crash: 3", "0s, heal: true"];
    trials(ASYNCHRONOUS, &faults).end_with(&[2]).lose_writes(true);
}

#[test]
fn lag_limit_counts_only_the_wal_that_the_primary_published() {
    trials("wal_rate: 1000000", &[PRIMARY_FROM_N2, PRIMARY_FROM_N3, "15s, crash: 1"]).end_with(&[]);
    trials("wal_rate: 1000000", &["0s, isolate: 1"]).end_with(&[2, 3]).lose_writes(true);
}

#[test]
fn failsafe_list_omits_a_node_whose_member_key_has_expired() {
    trials(FAILSAFE, &["0s, crash: 3", "45s, crash: S1"]).end_with(&[1]);
    trials(FAILSAFE, &["0s, crash: 3", PRIMARY_FROM_N3, "45s, cut: { from: 1, to: S1 }", "1s, restart: 3"])
        .end_with(&[1]);
    trials(FAILSAFE, &["0s, crash: 3", "45s, crash: 1", "0s, crash: 2", "1s, restart: 3"]).end_with(&[]);
}

/// The Lab runs without checks.
#[test]
fn databases_are_simulated_without_invariant_checks() {
    let recording = parse_scenario(&scenario(SYNCHRONOUS, &["0s, crash: 1"], 1)).expect("a scenario");
    let mut world = recording.scenario.open_with_history(1).expect("a valid scenario");
    world.set_invariant_checks(false);
    headless::run(world.as_mut(), &mut Scheduler::new(&recording), &[], 100 * SECOND, |_| true);
    assert_eq!(world.facts().acting_leaders().nodes().map(|node| node.number()).collect::<Vec<_>>(), [2]);
}
