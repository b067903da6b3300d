//! How a Patroni node starts, is demoted and rejoins. The first tests repeat the trials in docs/measured.md.

use super::patroni_trials::*;

const REWIND: &str = "use_pg_rewind: true";
const PREFER_N2: &str = "0s, tune: { failover_priority: 2 }, of: 2";
const SECOND_LOSES_WRITES: &str = "promotions.1.loses_writes";

const OLD_PRIMARY_SURVIVES: &[&str] = &["0s, isolate: 1", "38s, rejoin: 1", "24s, crash: 2", "0s, crash: 3"];
const LONG_PAUSE: &[&str] = &["0s, pause: 1", "40s, resume: 1"];
const SWITCHOVER_WITHOUT_N2: &[&str] = &[PRIMARY_FROM_N2, "10s, resign: 1"];
const RESTART_WITHOUT_ETCD: &[&str] = &["0s, crash: S1", "27s, crash: 3", "1ms, restart: 3"];

#[test]
fn promoting_a_diverged_primary_loses_its_successors_writes() {
    let runs = trials(ASYNCHRONOUS, OLD_PRIMARY_SURVIVES);
    runs.end_with(&[1]).have("promotions.1.diverged", "true");
    runs.span(30..=40, |run| run.number("promotions.1.unreplicated_us"));
}

#[test]
fn rewound_primary_keeps_its_successors_writes() {
    trials(REWIND, OLD_PRIMARY_SURVIVES).end_with(&[1]).have(SECOND_LOSES_WRITES, "false");
}

#[test]
fn resumed_primary_acknowledges_writes_until_it_has_stopped() {
    let runs = overlapping_trials(ASYNCHRONOUS, LONG_PAUSE);
    runs.end_with(&[2, 3]).promote_after(22..=32).have("promotions.0.unreplicated_us", "200000");
}

#[test]
fn unreachable_replica_delays_a_switchover() {
    trials(ASYNCHRONOUS, SWITCHOVER_WITHOUT_N2).end_with(&[3]).lose_writes(false).promote_after(13..=13);
}

#[test]
fn replicas_that_were_paused_past_the_lag_limit_are_not_promoted() {
    let faults = ["0s, pause: 2", "0s, pause: 3", "25s, crash: 1", "1s, resume: 2", "0s, resume: 3"];
    trials("wal_rate: 1000000", &faults).end_with(&[]);
}

#[test]
fn replicas_that_crashed_before_a_synchronous_primary_are_not_promoted() {
    let faults = ["0s, crash: 2", "0s, crash: 3", "25s, crash: 1", "1s, restart: 2", "0s, restart: 3"];
    trials(SYNCHRONOUS, &faults).end_with(&[]);
}

#[test]
fn frozen_agent_overlaps_with_its_successor_and_diverges() {
    let faults = ["0s, freeze_agent: 1", "45s, resume: 1", "15s, crash: 2", "0s, crash: 3"];
    overlapping_trials(ASYNCHRONOUS, &faults).lose_writes_of(13..=23).have(SECOND_LOSES_WRITES, "true");
}

#[test]
fn primary_that_restarts_in_time_keeps_its_replicas() {
    let runs = trials(ASYNCHRONOUS, &["0s, crash: 1", "8s, restart: 1", "60s, crash: 1"]);
    runs.have("leaders.1.node", "1").end_with(&[2, 3]).lose_writes(false);
}

// The remaining tests follow Patroni's source.

#[test]
fn agent_that_restarts_without_etcd_ends_failsafe_operation() {
    trials(FAILSAFE, RESTART_WITHOUT_ETCD).end_with(&[]).demote_after(29..=39);
}

#[test]
fn race_does_not_wait_for_an_agent_that_has_not_reached_etcd() {
    let faults = [N2_FROM_ETCD, "0s, crash: 1", "0s, crash: 2", "1s, restart: 2"];
    trials(ASYNCHRONOUS, &faults).end_with(&[3]).promote_after(20..=30);
}

#[test]
fn crashed_primary_diverges_only_with_unreplicated_wal() {
    let faults = ["0s, crash: 1", "40s, restart: 1", "20s, crash: 2", "0s, crash: 3"];
    trials("lag: 100", &faults).have("promotions.1.diverged", "true");
    trials(ASYNCHRONOUS, &faults).end_with(&[1]).lose_writes(false);
}

#[test]
fn replica_that_was_ahead_of_the_winner_diverges() {
    let faults = [PRIMARY_FROM_N2, "5s, crash: 1", "0s, crash: 3", "40s, restart: 3", "20s, crash: 2"];
    trials(ASYNCHRONOUS, &faults).end_with(&[3]).have(SECOND_LOSES_WRITES, "true");
    trials(REWIND, &faults).end_with(&[3]).have(SECOND_LOSES_WRITES, "false");
}

#[test]
fn diverged_node_with_more_wal_beats_a_current_replica() {
    let faults = [PREFER_N2, PRIMARY_FROM_N2, PRIMARY_FROM_N3, "60s, isolate: 1", "40s, heal: true", "15s, crash: 2"];
    trials(ASYNCHRONOUS, &faults).end_with(&[1]).have(SECOND_LOSES_WRITES, "true");
}

#[test]
fn clean_shutdown_does_not_diverge() {
    for fault in ["0s, resign: 1", PRIMARY_FROM_ETCD] {
        let faults = [fault, "40s, heal: true", "20s, crash: 2", "0s, crash: 3"];
        trials(ASYNCHRONOUS, &faults).end_with(&[1]).lose_writes(false);
    }
}

#[test]
fn switchover_needs_a_candidate_but_accepts_a_diverged_one() {
    trials(ASYNCHRONOUS, &[PRIMARY_FROM_N2, PRIMARY_FROM_N3, "5s, resign: 1"]).have("leaders.0.until_us", "null");
    let faults = ["0s, crash: 3", "0s, isolate: 1", "40s, rejoin: 1", "40s, resign: 2"];
    trials(ASYNCHRONOUS, &faults).end_with(&[1]).have(SECOND_LOSES_WRITES, "true");
}

#[test]
fn resumed_synchronous_primary_still_waits_for_its_standby() {
    overlapping_trials(SYNCHRONOUS, LONG_PAUSE).end_with(&[2]).lose_writes(false);
}

#[test]
fn diverged_node_does_not_become_the_synchronous_standby() {
    let faults = ["0s, isolate: 1", "40s, rejoin: 1", "0s, crash: 3", "40s, crash: 2"];
    trials(SYNCHRONOUS, &faults).end_with(&[]).lose_writes(false);
    trials(&format!("{SYNCHRONOUS}, {REWIND}"), &faults).end_with(&[1]).lose_writes(false);
}

#[test]
fn wipe_repairs_a_diverged_node() {
    let faults = ["0s, isolate: 1", "40s, rejoin: 1", "5s, wipe: 1", "1s, restart: 1", "15s, crash: 2", "0s, crash: 3"];
    trials(ASYNCHRONOUS, &faults).end_with(&[1]).have(SECOND_LOSES_WRITES, "false");
}

#[test]
fn diverged_node_loses_the_writes_of_every_primary_since_the_fork() {
    let faults = [PREFER_N2, "0s, isolate: 1", "40s, rejoin: 1", "20s, resign: 2", "20s, crash: 2", "0s, crash: 3"];
    trials(ASYNCHRONOUS, &faults).end_with(&[1]).span(47..=57, |run| run.number("promotions.2.unreplicated_us"));
}
