//! Disables each ring election rule in docs/protocols/ring.md to show why it is needed.

use conclave_engine::protocols::ring::{Ring, RingSettings, Switch};
use conclave_engine::sim::{HOUR, SECOND};
use conclave_test_support::cluster::{TestCluster, ms, n};

fn no_timeouts() -> RingSettings {
    RingSettings { leader_timeout: (HOUR, HOUR), ..RingSettings::default() }
}

/// Asserts that `run` succeeds with the rule and fails without it.
fn assert_rule_needed(rule: Switch, settings: RingSettings, run: impl Fn(RingSettings) -> bool) {
    assert!(run(settings.clone()), "must succeed with the rule");
    assert!(!run(settings.without(rule)), "must fail with {rule:?}");
}

#[test]
fn without_id_replacement_the_initiator_wins() {
    assert_rule_needed(Switch::SkipIdReplacement, no_timeouts(), |settings| {
        let mut cluster = TestCluster::<Ring>::new(5, settings);
        cluster.time_out(n(1)).run_for(SECOND);
        cluster.leaders() == [n(5)]
    });
}

#[test]
fn forwarding_lower_ids_sends_every_id_around_the_ring() {
    assert_rule_needed(Switch::ForwardLowerIds, no_timeouts(), |settings| {
        let mut cluster = TestCluster::<Ring>::new(5, settings);
        for node in 1..=5 {
            cluster.time_out(n(node));
        }
        cluster.run_for(ms(300));
        cluster.sent_count("election") == 9
    });
}

#[test]
fn dead_successor_that_is_not_skipped_blocks_every_election() {
    assert_rule_needed(Switch::KeepDeadSuccessor, RingSettings::default(), |settings| {
        let mut cluster = TestCluster::<Ring>::new(5, settings);
        cluster.wait_for_leader();
        cluster.crash(n(5)).run_for(10 * SECOND);
        cluster.leaders() == [n(4)]
    });
}

#[test]
fn skipped_node_that_is_never_retried_stays_out_of_the_ring() {
    assert_rule_needed(Switch::NeverRetrySkipped, RingSettings::default(), |settings| {
        let mut cluster = TestCluster::<Ring>::new(5, settings);
        cluster.wait_for_leader();
        cluster.crash(n(2)).run_for(2 * SECOND).restart(n(2)).run_for(ms(500));
        cluster.process(n(1)).successor() == Some(n(2))
    });
}

#[test]
fn without_a_hop_limit_a_crashed_nodes_id_circulates_forever() {
    assert_rule_needed(Switch::SkipHopLimit, no_timeouts(), |settings| {
        let mut cluster = TestCluster::<Ring>::new(5, settings);
        cluster.time_out(n(5)).run_for(ms(15)).crash(n(5)).run_for(ms(1_000));
        cluster.sent_count("election") < 10
    });
}

#[test]
fn without_election_restart_no_leader_is_elected() {
    assert_rule_needed(Switch::SkipElectionRestart, no_timeouts(), |settings| {
        let mut cluster = TestCluster::<Ring>::new(5, settings);
        cluster.time_out(n(5)).run_for(ms(15)).crash(n(5)).run_for(5 * SECOND);
        cluster.leaders() == [n(4)]
    });
}
