//! Disables each Paxos rule in docs/protocols/paxos.md to show why it is needed.

use conclave_engine::protocols::paxos::{Mode, Paxos, PaxosSettings, Switch};
use conclave_engine::sim::cluster::term_and_role::Role;
use conclave_engine::sim::{Fault, Flight, MembershipChange, SECOND, Target};
use conclave_test_support::cluster::{TestCluster, ms, n};
use conclave_test_support::paxos_fixtures::{ballot, disk};

type PaxosCluster = TestCluster<Paxos>;

/// Asserts that `run` is safe with the rule and unsafe without it, and returns the violated invariants.
fn violations_without(
    rule: Switch,
    settings: PaxosSettings,
    run: impl Fn(PaxosSettings) -> PaxosCluster,
) -> Vec<&'static str> {
    run(settings.clone()).assert_no_violations();
    let violations = run(settings.without(rule)).violations();
    assert!(!violations.is_empty(), "expected a violation with {rule:?}");
    violations
}

/// Single-decree Paxos with timeouts so long that no proposer retries during a test.
fn single_decree() -> PaxosSettings {
    PaxosSettings {
        mode: Mode::SingleDecree,
        round_timeout: 100 * SECOND,
        backoff: (100 * SECOND, 100 * SECOND),
        ..PaxosSettings::default()
    }
}

fn multi_paxos() -> PaxosSettings {
    PaxosSettings::default()
}

/// N1 and N2 promise N1's ballot 1, but its Accept to N2 is delayed. N2 and N3 then promise N3's ballot, whose Accept
/// to N2 is delayed even longer.
fn delayed_accepts(settings: PaxosSettings) -> PaxosCluster {
    let mut cluster = PaxosCluster::new(3, settings);
    cluster.cut_link(n(1), n(3)).request(n(1), "v").run_for(ms(20));
    cluster.delay("accept", 1, 2, ms(200));
    cluster.run_for(ms(10)).request(n(3), "w").run_for(ms(20));
    cluster.delay("accept", 3, 2, ms(400));
    cluster
}

#[test]
fn promises_must_be_durable() {
    let violations = violations_without(Switch::ForgetPromises, single_decree(), |settings| {
        let mut cluster = delayed_accepts(settings);
        cluster.crash(n(2)).restart(n(2)).run_for(ms(1_000));
        cluster
    });
    assert!(violations.contains(&"one_value_chosen"), "{violations:?}");
}

#[test]
fn accepted_values_must_be_durable() {
    let violations = violations_without(Switch::ForgetAccepted, single_decree(), |settings| {
        let mut cluster = PaxosCluster::new(3, settings);
        cluster.isolate(n(3)).request(n(1), "v").run_for(ms(100)).crash(n(2)).restart(n(2));
        cluster.heal().crash(n(1)).request(n(3), "w").run_for(ms(200));
        if cluster.process(n(3)).chosen().is_empty() {
            // N3's first ballot was too low. It has seen a higher one by now, so retry.
            cluster.time_out(n(3)).run_for(ms(200));
        }
        cluster
    });
    assert!(violations.contains(&"one_value_chosen"), "{violations:?}");
}

#[test]
fn proposer_must_adopt_a_reported_value() {
    let violations = violations_without(Switch::IgnoreReportedValues, single_decree(), |settings| {
        let mut cluster = PaxosCluster::new(3, settings);
        cluster.isolate(n(3)).request(n(1), "v").run_for(ms(100));
        cluster.heal().crash(n(1)).request(n(3), "w").run_for(ms(200));
        cluster
    });
    assert!(violations.contains(&"accepted_is_safe"), "{violations:?}");
    assert!(violations.contains(&"one_value_chosen"), "{violations:?}");
}

#[test]
fn proposer_must_adopt_the_value_with_the_highest_ballot() {
    let violations = violations_without(Switch::AdoptLowestBallot, single_decree(), |settings| {
        let mut cluster = PaxosCluster::with_config(3, settings, |config| {
            // Only N1 accepted v in ballot 1. N2 and N3 chose w in ballot 2.
            config.disks = vec![
                (n(1), disk(ballot(1, 1), &[(1, "v")])),
                (n(2), disk(ballot(2, 2), &[(1, "w")])),
                (n(3), disk(ballot(2, 2), &[(1, "w")])),
            ];
            config.down = vec![n(3)];
        });
        cluster.time_out(n(2)).run_for(ms(200));
        cluster
    });
    assert!(violations.contains(&"one_value_chosen"), "{violations:?}");
}

#[test]
fn acceptor_must_honor_its_promise() {
    let violations = violations_without(Switch::AcceptAnyBallot, single_decree(), |settings| {
        let mut cluster = delayed_accepts(settings);
        cluster.run_for(ms(1_000));
        cluster
    });
    assert!(violations.contains(&"one_value_chosen"), "{violations:?}");
}

#[test]
fn ballots_must_be_unique() {
    let violations = violations_without(Switch::ShareBallots, single_decree(), |settings| {
        let mut cluster = PaxosCluster::new(3, settings);
        // N1 and N3 can't reach each other and pick the same first ballot. N2 promises both.
        cluster.cut_link(n(1), n(3)).request(n(1), "v").request(n(3), "w").run_for(ms(1_000));
        cluster
    });
    assert!(violations.contains(&"one_value_per_ballot"), "{violations:?}");
}

#[test]
fn learner_must_count_acceptances_per_ballot() {
    let violations = violations_without(Switch::CountByValue, single_decree(), |settings| {
        let mut cluster = PaxosCluster::new(5, settings);
        // Only N1 and N2 accept v in ballot 1.
        cluster.request(n(1), "v").run_for(ms(20));
        for to in 3..=5 {
            cluster.inject(Fault::Drop(cluster.messages("accept", 1, to)));
        }
        cluster.run_for(ms(15));
        // N5 prepares with N3 and N4, which report no value. Only N5 accepts w.
        cluster.partition(&[&[1, 2], &[3, 4, 5]]).request(n(5), "w").run_for(ms(20));
        for to in 1..=4 {
            cluster.inject(Fault::Drop(cluster.messages("accept", 5, to)));
        }
        cluster.run_for(ms(50)).heal();
        // N3 prepares with N1 and N2, adopts v, and accepts it alone. Three nodes have accepted v, in two ballots.
        cluster.cut_link(n(3), n(5)).cut_link(n(3), n(4)).time_out(n(3)).run_for(ms(20));
        for to in [1, 2] {
            cluster.inject(Fault::Drop(cluster.messages("accept", 3, to)));
        }
        cluster.run_for(ms(50));
        cluster
    });
    assert_eq!(violations, ["learned_is_chosen"]);
}

#[test]
fn proposer_must_persist_its_ballots() {
    let violations = violations_without(Switch::ForgetBallots, single_decree(), |settings| {
        // N1 crashes before its own acceptance is durable, and its Accept to N2 is delayed.
        let mut cluster =
            PaxosCluster::with_config(3, settings, |config| config.network.disk_latency = (ms(30), ms(30)));
        cluster.cut_link(n(1), n(3)).request(n(1), "v").run_for(ms(85));
        cluster.delay("accept", 1, 2, ms(500));
        cluster.crash(n(1)).restart(n(1)).request(n(1), "w").run_for(ms(1_000));
        cluster
    });
    assert!(violations.contains(&"one_value_per_ballot"), "{violations:?}");
}

#[test]
fn promise_must_report_from_the_requested_slot() {
    let violations = violations_without(Switch::OmitChosenFromPromise, multi_paxos(), |settings| {
        let mut cluster = PaxosCluster::with_config(3, settings, |config| config.down = vec![n(3)]);
        let old = cluster.wait_for_leader();
        cluster.request(old, "a").run_for(ms(500)).restart(n(3)).crash(old);
        // N3 has an empty log. It starts an election before the other survivor times out, and wins.
        cluster.run_for(ms(450)).time_out(n(3));
        cluster.step_until("N3 leads", |cluster| cluster.leaders() == [n(3)]);
        cluster.request(n(3), "b").run_for(ms(500));
        cluster
    });
    assert!(violations.contains(&"one_value_chosen"), "{violations:?}");
}

#[test]
fn new_leader_must_fill_log_gaps() {
    let run = |settings: PaxosSettings| {
        let with_gap = disk(ballot(3, 1), &[(1, "x"), (3, "z")]);
        let mut cluster = PaxosCluster::with_config(3, settings, |config| {
            config.disks = vec![(n(1), with_gap.clone()), (n(2), with_gap)];
            config.down = vec![n(1)];
        });
        let leader = cluster.wait_for_leader();
        cluster.request(leader, "w").run_for(10 * SECOND);
        cluster.process(leader).chosen().len()
    };
    assert_eq!(run(multi_paxos()), 4);
    assert_eq!(run(multi_paxos().without(Switch::LeaveGaps)), 1, "the log is stuck at the gap");
}

/// Three nodes, of which N1 times out first and becomes the leader.
fn led_by_n1(settings: PaxosSettings) -> PaxosCluster {
    let short_timeout = PaxosSettings { leader_timeout: ms(300), jitter: 0, ..settings.clone() };
    let mut cluster =
        PaxosCluster::with_config(3, settings, |config| config.setting_overrides = vec![(n(1), short_timeout)]);
    assert_eq!(cluster.wait_for_leader(), n(1));
    cluster
}

#[test]
fn lease_must_start_when_the_heartbeat_is_sent() {
    let settings = PaxosSettings { jitter: 0, ..multi_paxos() };
    let violations = violations_without(Switch::StartLeaseOnReply, settings, |settings| {
        let mut cluster = led_by_n1(settings);
        cluster.request(n(1), "v").run_for(ms(500));
        // Delay the last heartbeat replies by 700 ms, and block all later messages.
        cluster.step_until("both replies are in flight", |cluster| {
            let is_reply = |flight: &&Flight| flight.message.kind == 6;
            cluster.world.sim().messages_in_flight().filter(is_reply).count() == 2
        });
        cluster.delay("heartbeat_reply", 2, 1, ms(700));
        cluster.delay("heartbeat_reply", 3, 1, ms(700));
        cluster.isolate(n(1));
        cluster.step_until("a new leader", |cluster| cluster.leaders().len() == 2);
        let new = cluster.leaders().into_iter().find(|&leader| leader != n(1)).expect("a second leader");
        cluster.request(new, "w").run_for(ms(50));
        for _ in 0..20 {
            cluster.read(n(1)).run_for(ms(20));
        }
        cluster
    });
    assert_eq!(violations, ["reads_are_fresh"]);
}

#[test]
fn restarted_acceptor_must_wait_out_the_lease() {
    let long = PaxosSettings {
        lease_duration: ms(3_000),
        leader_timeout: ms(3_500),
        jitter: 0,
        deferral_timeout: ms(4_000),
        ..multi_paxos()
    };
    let violations = violations_without(Switch::ForgetLease, long, |settings| {
        let mut cluster = led_by_n1(settings);
        cluster.request(n(1), "v").run_for(ms(500));
        cluster.isolate(n(1)).crash(n(2)).restart(n(2)).crash(n(3)).restart(n(3));
        cluster.time_out(n(2)).run_for(ms(100));
        if cluster.role(n(2)) == Role::Leader {
            cluster.request(n(2), "w").run_for(ms(100));
        }
        cluster.read(n(1)).run_for(ms(100));
        cluster
    });
    assert_eq!(violations, ["reads_are_fresh"]);
}

#[test]
fn without_backoff_dueling_proposers_livelock() {
    let duel = |settings: PaxosSettings| {
        let mut cluster = PaxosCluster::new(3, settings);
        cluster.request(n(1), "v").run_for(ms(15)).request(n(3), "w");
        cluster.holds_within(20 * SECOND, |cluster| cluster.note_count("chosen") > 0)
    };
    let settings = PaxosSettings { mode: Mode::SingleDecree, ..PaxosSettings::default() };
    assert!(duel(settings.clone()));
    assert!(!duel(settings.without(Switch::SkipBackoff)));
}

#[test]
fn membership_change_needs_a_quorum_of_the_old_voters() {
    let violations = violations_without(Switch::SkipJointQuorum, multi_paxos(), |settings| {
        let mut cluster = PaxosCluster::new(5, PaxosSettings { members: 3, ..settings });
        let leader = cluster.wait_for_leader();
        let others: Vec<u8> = (1..=3).filter(|&node| n(node) != leader).collect();
        cluster.partition(&[&[leader.number(), 4, 5], &others]);
        let voters = [leader, n(4), n(5)].into_iter().collect();
        cluster.inject(Fault::SetVoters(MembershipChange::Replace, voters, Target::Process(leader)));
        cluster.request(leader, "x").run_for(ms(5_000));
        cluster
    });
    assert!(violations.contains(&"learned_is_chosen"), "{violations:?}");
}
