//! The account of a failover names TCP's backoff where it costs time.

use super::helpers::{CLUSTERS, assert_tells, assert_well_formed, play};
use conclave_engine::accounts::failover::PhaseKind;
use conclave_engine::sim::SECOND;
use conclave_test_support::sweep;
use conclave_text::headline::describe_cuts;

const CLUSTER: &str = "nodes: 3, network: { transport: tcp, latency: [1ms, 5ms] }";

#[test]
fn a_slow_recovery_is_put_down_to_the_backoff() {
    let script = "at: 6s, isolate: 1; at: 6s, isolate: 2; at: 6s, isolate: 3; at: 16s, heal: true";
    for (algorithm, win) in
        [("raft", "votes"), ("paxos", "promises"), ("zab", "won"), ("lease", "acquired"), ("zookeeper", "queue")]
    {
        let mut player = play(&format!("{algorithm}, {CLUSTER}"), script, 17);
        assert_tells(&player, &["The links have healed, but TCP's backoff delays"]);
        assert!(describe_cuts(player.sim()).unwrap().ends_with("healed, but TCP has yet to retransmit."));
        player.advance(15 * SECOND);
        assert_tells(&player, &[win]);
        let backoff = player
            .sim()
            .accounts()
            .phases(&player.sim().accounts().failovers()[1])
            .into_iter()
            .find(|phase| phase.kind == PhaseKind::Backoff);
        assert!(backoff.is_some_and(|phase| phase.from == 16 * SECOND && phase.until > 19 * SECOND), "{algorithm}");
        assert_eq!(describe_cuts(player.sim()), None);
    }
}

#[test]
fn a_late_claim_to_the_lease_is_not_a_failed_attempt() {
    let fields = "lease, nodes: 3, settings: { preset: patroni }, network: { transport: tcp, latency: [1ms, 3ms] }";
    let player = play(fields, "at: 25s, isolate: S1; at: 85s, heal: true", 180);
    let failover = player.sim().accounts().latest_failover().unwrap();
    assert!(failover.win.is_some() && failover.defeats().count() == 0, "{:?}", failover.attempts);
}

#[test]
fn the_backoff_explains_an_old_leader_after_healing() {
    let player = play(&format!("raft, {CLUSTER}"), "at: 2s, isolate: leader; at: 10s, heal: true", 11);
    assert_tells(&player, &["still thinks it leads: its links have healed"]);
}

#[test]
fn an_appointment_that_follows_an_outdated_one_keeps_its_reason() {
    let script = "at: 2s, partition: [[S1], [1], [2], [3]]; at: 12s, heal: true";
    assert_tells(&play("kafka, nodes: 3, network: { transport: tcp }", script, 25), &["epoch 4", "in-sync replicas"]);
}

#[test]
fn the_backoff_explains_a_timeout_after_healing() {
    let fields = format!("zab, settings: {{ preset: zookeeper }}, {CLUSTER}");
    let player = play(&fields, "at: 6s, isolate: leader; at: 14s, heal: true", 20);
    let phase = player.sim().accounts().phases(player.sim().accounts().latest_failover().unwrap())[1];
    assert_eq!((phase.kind, phase.from), (PhaseKind::Backoff, 14 * SECOND));
}

#[test]
fn a_cut_toward_the_leader_silences_it() {
    let player =
        play(&format!("raft, first_leader: 1, {CLUSTER}"), "at: 1500ms, cut: { from: 2, to: 1, one_way: true }", 2);
    assert_tells(&player, &["cut the link from N2 to N1", "because a link had been cut"]);
    assert!(describe_cuts(player.sim()).unwrap().contains("stalls TCP in both directions"));
}

#[test]
fn accounts_stay_short_and_add_up_through_a_backoff() {
    let faults = ["isolate: leader", "partition: [[1], [2], [3]]", "cut: { from: 2, to: 1, one_way: true }"];
    for cluster in CLUSTERS {
        for (seed, fault) in (1..=sweep::size(2, 24)).zip(faults.iter().cycle()) {
            let script = format!("at: 4s, {fault}; after: [200ms, 6s], heal: true");
            let mut player = play(&format!("{cluster}, seed: {seed}, {CLUSTER}"), &script, 4);
            for _ in 0..30 {
                player.advance(SECOND / 2);
                assert_well_formed(&player);
            }
        }
    }
}
