//! Disables each lease and Kafka rule to show why it is needed.

use conclave_engine::protocols::kafka::{self, Switch as KafkaRule};
use conclave_engine::protocols::lease::{self, Switch as LeaseRule};
use conclave_engine::sim::ProcessId;
use conclave_engine::sim::protocol::Protocol;
use conclave_test_support::cluster::{TestCluster, ms, n};

/// Asserts that the schedule is safe with the rule, and returns the invariants violated without it.
#[track_caller]
fn violations_without<P: Protocol, R>(rule: R, schedule: impl Fn(Option<R>) -> TestCluster<P>) -> Vec<&'static str> {
    assert_eq!(schedule(None).violations(), Vec::<&str>::new(), "with the rule");
    schedule(Some(rule)).violations()
}

type Candidates = TestCluster<lease::Process>;

fn lease_without(rule: Option<LeaseRule>) -> lease::LeaseSettings {
    let rules = lease::Switches::from_slice(rule.as_slice());
    lease::LeaseSettings { switches: rules, jitter_percent: 0, ..lease::LeaseSettings::quick() }
}

#[test]
fn skipping_the_version_check_overlaps_leases() {
    // All five candidates read the lease at the same time and find it free.
    let schedule = |rule| {
        let mut candidates = Candidates::new(5, lease_without(rule));
        candidates.run_for(ms(1_000));
        candidates
    };
    assert!(violations_without(LeaseRule::SkipVersionCheck, schedule).contains(&"leases_do_not_overlap"));
}

#[test]
fn taking_a_held_lease_overlaps_leases() {
    let schedule = |rule| {
        let mut candidates = Candidates::new(3, lease_without(rule));
        candidates.run_for(ms(5_000));
        candidates
    };
    assert!(violations_without(LeaseRule::StealHeldLease, schedule).contains(&"leases_do_not_overlap"));
}

#[test]
fn counting_the_deadline_from_the_response_overlaps_leases() {
    // Responses to the holder take 1.9 s. Later, its requests stop arriving.
    let schedule = |rule, seed| {
        let lease = lease::LeaseSettings {
            lease_duration: ms(6_000),
            renew_deadline: ms(5_000),
            retry_period: ms(2_000),
            jitter_percent: 20,
            ..lease_without(rule)
        };
        let mut candidates = Candidates::with_config(4, lease, |config| config.seed = seed);
        let holder = candidates.wait_for_leader();
        candidates.set_latency(ProcessId::Server(1), holder, ms(1_900));
        candidates.run_for(ms(7_000)).cut_one_way(holder, ProcessId::Server(1)).run_for(ms(12_000));
        candidates
    };
    let rule = LeaseRule::DeadlineFromResponse;
    let violations = (1..=20).flat_map(|seed| violations_without(rule, |rule| schedule(rule, seed)));
    assert!(violations.into_iter().any(|invariant| invariant == "leases_do_not_overlap"));
}

#[test]
fn ignoring_the_renew_deadline_overlaps_leases() {
    let schedule = |rule| {
        let mut candidates = Candidates::new(3, lease_without(rule));
        let holder = candidates.wait_for_leader();
        candidates.run_for(ms(1_000)).isolate(holder).run_for(ms(8_000));
        candidates
    };
    assert_eq!(violations_without(LeaseRule::IgnoreRenewDeadline, schedule), ["leases_do_not_overlap"]);
}

type Brokers = TestCluster<kafka::Process>;

fn kafka_without(rule: Option<KafkaRule>) -> Brokers {
    let rules = kafka::Switches::from_slice(rule.as_slice());
    let mut brokers = Brokers::new(3, kafka::KafkaSettings { switches: rules, ..kafka::KafkaSettings::quick() });
    brokers.wait_for_leader();
    brokers.run_for(ms(1_000)).request(n(1), "a").run_for(ms(1_000));
    brokers
}

#[test]
fn reusing_the_leader_epoch_gives_two_leaders_in_one_epoch() {
    let schedule = |rule| {
        let mut brokers = kafka_without(rule);
        brokers.crash(n(1)).run_for(ms(5_000));
        brokers
    };
    assert!(violations_without(KafkaRule::ReuseLeaderEpoch, schedule).contains(&"one_leader_per_epoch"));
}

/// The isolated leader appends a record while the others move on without it. Then the network heals.
fn isolate_and_heal(rule: Option<KafkaRule>) -> Brokers {
    let mut brokers = kafka_without(rule);
    brokers.isolate(n(1)).request(n(1), "b").run_for(ms(5_000));
    brokers.request(n(2), "c").run_for(ms(1_000)).heal().run_for(ms(3_000));
    brokers
}

#[test]
fn committing_without_the_isr_loses_records() {
    let violations = violations_without(KafkaRule::CommitWithoutIsr, isolate_and_heal);
    assert_eq!(violations, ["nothing_committed_is_lost"]);
}

#[test]
fn skipping_follower_truncation_loses_records() {
    // The old leader rejoins the ISR with its own record in place of the committed one, and then leads again.
    let schedule = |rule| {
        let mut brokers = isolate_and_heal(rule);
        brokers.crash(n(2)).crash(n(3)).run_for(ms(6_000));
        brokers.heal().run_for(ms(1_000));
        brokers.restart(n(2)).restart(n(3)).run_for(ms(8_000));
        brokers
    };
    assert!(violations_without(KafkaRule::SkipTruncation, schedule).contains(&"nothing_committed_is_lost"));
}

#[test]
fn skipping_the_isr_check_loses_records() {
    // Broker 3 is down while the others commit. Then it is the only broker that is up.
    let schedule = |rule| {
        let mut brokers = kafka_without(rule);
        brokers.crash(n(3)).run_for(ms(4_000)).request(n(1), "b").run_for(ms(1_000));
        brokers.crash(n(1)).crash(n(2)).restart(n(3)).run_for(ms(6_000));
        brokers
    };
    assert!(violations_without(KafkaRule::SkipIsrCheck, schedule).contains(&"nothing_committed_is_lost"));
}
