//! Disables each Bully rule in docs/protocols/bully.md to show why it is needed.

use conclave_engine::protocols::bully::{Bully, BullySettings, State, Switch};
use conclave_engine::sim::{HOUR, Verdict};
use conclave_test_support::cluster::{TestCluster, ms, n};

/// Asserts that `run` succeeds with the rule and fails without it.
fn assert_rule_needed(rule: Switch, settings: BullySettings, run: impl Fn(BullySettings) -> bool) {
    assert!(run(settings.clone()), "must succeed with the rule");
    assert!(!run(settings.without(rule)), "must fail with {rule:?}");
}

fn no_failure_detection() -> BullySettings {
    BullySettings { silence_timeout: HOUR, ..BullySettings::default() }
}

/// A cluster whose initial election is over.
fn converged(nodes: u8, settings: BullySettings) -> TestCluster<Bully> {
    let mut cluster = TestCluster::new(nodes, settings);
    cluster.run_for(ms(1_000));
    cluster
}

fn invariant_holds(cluster: &TestCluster<Bully>) -> bool {
    cluster.verdict(0) == Verdict::Holds
}

#[test]
fn without_ok_replies_every_initiator_becomes_coordinator() {
    assert_rule_needed(Switch::SkipOkReply, no_failure_detection(), |settings| {
        let mut cluster = converged(5, settings);
        cluster.crash(n(5)).time_out(n(1)).time_out(n(2)).run_for(ms(300));
        invariant_holds(&cluster)
    });
}

#[test]
fn without_election_restart_no_coordinator_is_elected() {
    assert_rule_needed(Switch::SkipElectionRestart, no_failure_detection(), |settings| {
        let mut cluster = converged(3, settings);
        cluster.crash(n(3)).time_out(n(1)).run_for(ms(20)).crash(n(2)).run_for(ms(5_000));
        cluster.leaders() == [n(1)]
    });
}

#[test]
fn without_election_restart_the_invariant_is_violated_at_its_deadline() {
    assert_rule_needed(Switch::SkipElectionRestart, BullySettings::default(), |settings| {
        let mut cluster = converged(3, settings);
        cluster.crash(n(3)).time_out(n(1)).run_for(ms(20)).crash(n(2)).run_for(ms(5_000));
        cluster.heal();
        invariant_holds(&cluster)
    });
}

#[test]
fn without_the_id_check_a_restarted_node_follows_a_lower_node() {
    assert_rule_needed(Switch::AcceptAnyClaim, BullySettings::default(), |settings| {
        let mut cluster = converged(5, settings);
        cluster.crash(n(5)).run_for(ms(1_000));
        // A heartbeat from N4 is in flight when N5 restarts.
        cluster.step_until("a heartbeat from N4", |cluster| {
            cluster.sent_count("heartbeat") % 4 == 0 && cluster.role(n(4)) as u8 == 2
        });
        let before = cluster.sent_count("heartbeat");
        cluster.step_until("a heartbeat", |cluster| cluster.sent_count("heartbeat") > before);
        cluster.restart(n(5)).run_for(ms(100));
        invariant_holds(&cluster)
    });
}

#[test]
fn short_answer_timeout_elects_several_coordinators_without_a_failure() {
    assert_rule_needed(Switch::HalveAnswerTimeout, BullySettings::default(), |settings| {
        let mut cluster =
            TestCluster::<Bully>::with_config(5, settings, |config| config.network.latency = (ms(40), ms(40)));
        cluster.run_for(ms(1_000));
        assert!(cluster.leaders() == [n(5)] && invariant_holds(&cluster));
        cluster.time_out(n(1)).run_for(ms(79));
        invariant_holds(&cluster)
    });
}

#[test]
fn without_attempt_numbers_a_stale_ok_blocks_the_election() {
    assert_rule_needed(Switch::SkipAttemptCheck, no_failure_detection(), |settings| {
        let mut cluster = converged(3, settings);
        // N3's OK is so slow that it reaches N1 during its second attempt. Both higher nodes have crashed by then.
        cluster.set_latency(n(3), n(1), ms(260));
        cluster.time_out(n(1)).run_for(ms(15)).crash(n(3)).run_for(ms(10)).crash(n(2));
        // The first attempt's timeout T' expires 240 ms after the start, and the second attempt's T 110 ms later.
        cluster.run_for(ms(240 + 110 - 25 + 5));
        cluster.process(n(1)).state == State::Coordinator
    });
}

#[test]
fn without_incarnations_an_ok_from_before_a_restart_counts() {
    assert_rule_needed(Switch::ReuseIncarnation, no_failure_detection(), |settings| {
        let mut cluster = converged(3, settings);
        cluster.crash(n(3)).crash(n(1)).run_for(ms(100)).restart(n(1));
        // N2 replies. Both nodes then crash, and only N1 restarts before the reply arrives.
        cluster.run_for(ms(15)).crash(n(2)).crash(n(1)).restart(n(1));
        cluster.run_for(ms(120));
        cluster.process(n(1)).state == State::Coordinator
    });
}
