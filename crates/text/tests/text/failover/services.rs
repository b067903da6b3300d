//! Failovers that a coordination service decides.

use super::helpers::{assert_tells, play, step_until, words};
use conclave_engine::sim::SECOND;
use conclave_engine::sim::facts::Standing;
use conclave_test_support::cluster::n;
use conclave_text::headline::{Severity, headline};

#[test]
fn a_replaced_broker_is_not_called_the_leader() {
    let mut player = play("kafka", "at: 5s, isolate: 1; at: 9s, heal: true", 5);
    step_until(&mut player, |sim| sim.node(n(1)).standing() == Standing::ReplacedLeader);
    assert_eq!(headline(&words(&player), player.sim()).title, "N1 has lost the leadership");
    player.advance(SECOND);
    assert_tells(&player, &["N1 still thinks it leads, but can't commit."]);
    assert_eq!(headline(&words(&player), player.sim()).severity, Severity::Normal);
    player.advance(5 * SECOND);
    assert_tells(
        &player,
        &[
            "isolated leader N1",
            "N1's session expired. The session lasts 1,500 ms",
            "N2 was appointed",
            "N1 stepped down",
        ],
    );
}

#[test]
fn a_successor_that_is_down_too_misses_its_turn() {
    let player = play("kafka", "at: 5s, crash: 1; at: 6s, crash: 2", 12);
    assert_tells(
        &player,
        &["crashed leader N1.", "N2 was chosen, but lost its turn. The scenario crashed N2", "N3 was appointed"],
    );
}

#[test]
fn an_offline_partition_names_the_broker_that_it_needs() {
    let script = "at: 2s, crash: 2; at: 6s, crash: 1; at: 10s, restart: 2";
    assert_tells(&play("kafka, nodes: 2", script, 15), &["No node can take over for now.", "wait for N1"]);
    assert_tells(
        &play("kafka, nodes: 2, settings: {unclean: true}", script, 15),
        &["N2 was appointed", "unclean election"],
    );
}

#[test]
fn no_successor_is_promised_while_the_service_is_down() {
    for cluster in ["lease", "kafka"] {
        assert_tells(
            &play(cluster, "at: 5s, crash: S1; at: 6s, crash: leader", 15),
            &["No node can take over for now.", "very takeover has to wait for the"],
        );
    }
}

#[test]
fn a_restarted_holder_waits_for_its_own_lease() {
    let player = play("lease, nodes: 1, settings: {preset: kubernetes}", "at: 20s, crash: 1; at: 21s, restart: 1", 60);
    assert_tells(&player, &["The lease lasts 15 s", "new identity", "its own old lease to expire"]);
}

#[test]
fn the_sessions_from_before_a_restart_hold_up_the_queue() {
    let script = "at: 5s, crash: 1; at: 5s, crash: 2; at: 8s, restart: 1; at: 8s, restart: 2";
    let player = play("zookeeper, nodes: 2, settings: {preset: curator}", script, 60);
    assert_tells(
        &player,
        &["old znode stayed first", "The session lasts 40 s", "session from before its restart", "for 37.1 s"],
    );
}

#[test]
fn lost_writes_lead_the_cost_and_raise_a_warning() {
    let player = play("lease, settings: {preset: patroni}", "at: 15s, crash: leader; at: 72s, isolate: leader", 120);
    assert_tells(
        &player,
        &["isolated primary N2", "leader key expired", "\nAcknowledged writes were lost.", "never reached N1"],
    );
    assert_eq!(headline(&words(&player), player.sim()).severity, Severity::DataLoss);
}

#[test]
fn strict_fencing_gives_its_real_reason() {
    let player = play("raft, work: {job: database}, store: {fencing: strict}", "", 1);
    let details = headline(&words(&player), player.sim()).details;
    assert!(details.contains("token 1 is not higher than 1"), "{details}");
}

#[test]
fn the_cuts_to_all_servers_are_told_as_one() {
    let cuts = [1, 2, 3].map(|server| format!("at: 5s, cut: {{from: 2, to: S{server}}}"));
    assert_tells(&play("zookeeper", &cuts.join(";"), 9), &["cut N2 off from ZooKeeper"]);
}

#[test]
fn a_rival_that_lost_only_the_service_is_said_to_be_cut_off_from_it() {
    let player = play("kafka", "at: 3s, cut: {from: 2, to: S1}; at: 5s, crash: leader", 12);
    assert_tells(&player, &["N2 (cut off from the controller)"]);
}

#[test]
fn a_kafka_leader_without_its_controller_cannot_commit_once_a_replica_is_gone() {
    for fault in ["crash: 2", "pause: 4", "cut: {from: 1, to: 5}"] {
        let player = play("kafka", &format!("at: 5s, cut: {{from: 1, to: S1}}; at: 5300ms, {fault}"), 12);
        let failover = player.sim().accounts().latest_failover().unwrap();
        let outages = player.sim().accounts().cost(failover).writes.unwrap().outages;
        assert_eq!(outages.iter().map(|it| it.from).collect::<Vec<_>>(), [5_300_000], "{fault}");
        assert_tells(&player, &["No new write could commit for"]);
    }
}

#[test]
fn a_tie_names_the_replicas_in_it_and_those_that_lagged() {
    let script = "at: 2s, pause: 2; at: 5s, isolate: 1; at: 5s, resume: 2";
    let player = play("lease, settings: {preset: patroni}, first_leader: 1", script, 40);
    assert_tells(&player, &["It had as much data as N", "N2 (lagging behind) couldn't win"]);
}
