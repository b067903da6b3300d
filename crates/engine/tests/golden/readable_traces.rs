//! Golden traces of short Bully, Paxos, lease and Kafka runs, with one sentence per event.

use conclave_engine::protocols::bully::{Bully, BullySettings};
use conclave_engine::protocols::kafka::{self, KafkaSettings};
use conclave_engine::protocols::lease::{self, LeaseSettings};
use conclave_engine::protocols::paxos::{Mode, Paxos, PaxosSettings};
use conclave_engine::sim::protocol::Protocol;
use conclave_engine::sim::{EventKind, HOUR, ProcessId, Simulation};
use conclave_test_support::cluster::{TestCluster, ms, n};
use conclave_test_support::golden::assert_golden;
use conclave_text::{Words, describe_event};

/// Describes every event except heartbeats, followed by its reason or rule.
fn format_trace<P: Protocol>(protocol: &str, cluster: &TestCluster<P>) -> String {
    let words = Words::for_algorithm(protocol);
    let mut lines = String::new();
    for event in cluster.world.history().events() {
        let kinds = cluster.world.message_kinds();
        let kind = match event.kind {
            EventKind::Sent { message, .. } | EventKind::Delivered { message } | EventKind::Lost { message, .. } => {
                kinds[usize::from(message.kind)].id
            }
            EventKind::TimerFired { timer } => cluster.world.timer_names()[usize::from(timer)],
            _ => "",
        };
        if kind.starts_with("heartbeat") {
            continue;
        }
        let text = describe_event(&words, &cluster.world, event).text;
        let annotation = match (event.rule, event.reason) {
            (_, Some(reason)) => format!("  [{}]", words.name("reason", reason.0)),
            (Some(rule), None) => format!("  [{rule}]"),
            (None, None) => String::new(),
        };
        let (millis, micros) = (event.at / 1_000, event.at % 1_000);
        lines += &format!("{millis:>6}.{micros:03} ms  {text}{annotation}\n");
    }
    lines
}

#[track_caller]
fn assert_trace<P: Protocol>(name: &str, protocol: &str, cluster: &TestCluster<P>) {
    assert_golden(&format!("tests/golden/{name}.txt"), &format_trace(protocol, cluster));
}

fn no_failure_detection() -> BullySettings {
    BullySettings { silence_timeout: HOUR, ..BullySettings::default() }
}

#[test]
fn bully_election_cascade_and_restart() {
    let mut cluster: TestCluster<Bully> = TestCluster::new(4, no_failure_detection());
    cluster
        .run_for(ms(500))
        .crash(n(4))
        .run_for(ms(100))
        .time_out(n(1))
        .run_for(ms(400))
        .restart(n(4))
        .run_for(ms(300));
    assert_trace("bully_cascade_and_comeback", "bully", &cluster);
}

#[test]
fn bully_split_brain() {
    let mut cluster: TestCluster<Bully> = TestCluster::new(3, BullySettings::default());
    cluster.run_for(ms(500)).partition(&[&[1, 2], &[3]]).run_for(ms(700)).heal().run_for(ms(200));
    assert_trace("bully_split_brain", "bully", &cluster);
}

#[test]
fn paxos_clean_round() {
    let mut cluster: TestCluster<Paxos> =
        TestCluster::new(3, PaxosSettings { mode: Mode::SingleDecree, ..PaxosSettings::default() });
    cluster.request(n(1), "v").run_for(ms(200));
    assert_trace("paxos_clean_round", "paxos", &cluster);
}

#[test]
fn paxos_dueling_proposers_back_off() {
    let mut cluster: TestCluster<Paxos> =
        TestCluster::new(3, PaxosSettings { mode: Mode::SingleDecree, ..PaxosSettings::default() });
    cluster.request(n(1), "v").run_for(ms(15)).request(n(3), "w").run_for(ms(400));
    assert_trace("paxos_duel_and_back_off", "paxos", &cluster);
}

#[test]
fn paxos_new_leader_adopts_the_accepted_value() {
    let short_timeout = PaxosSettings { leader_timeout: ms(300), jitter: 0, ..PaxosSettings::default() };
    let mut cluster: TestCluster<Paxos> = TestCluster::with_config(3, PaxosSettings::default(), |config| {
        config.setting_overrides = vec![(n(1), short_timeout)]
    });
    cluster.run_for(ms(500)).request(n(1), "v").run_for(ms(15)).crash(n(1));
    cluster.wait_for_leader();
    cluster.run_for(ms(200));
    assert_trace("paxos_new_leader_adopts", "paxos", &cluster);
}

#[test]
fn lease_expires_and_is_acquired() {
    let settings = LeaseSettings { jitter_percent: 30, ..LeaseSettings::quick() };
    let mut cluster: TestCluster<lease::Process> = TestCluster::new(3, settings);
    let holder = cluster.wait_for_leader();
    cluster.run_for(ms(500)).crash(holder);
    cluster.wait_for_leader();
    cluster.run_for(ms(200));
    assert_trace("lease_runs_out_and_is_taken", "lease", &cluster);
}

#[test]
fn kafka_leader_is_replaced_and_truncates_its_log() {
    let mut cluster: TestCluster<kafka::Process> = TestCluster::new(3, KafkaSettings::quick());
    cluster.wait_for_leader();
    cluster.request(n(1), "a").run_for(ms(500)).isolate(n(1)).request(n(1), "alone");
    cluster.step_until("N2 becomes leader", |cluster| cluster.leaders().contains(&n(2)));
    cluster.request(n(2), "b").run_for(ms(500)).heal().run_for(ms(700)).crash(ProcessId::Server(1)).run_for(ms(100));
    assert_trace("appointed_leader_is_replaced_and_truncates", "appointed", &cluster);
}
