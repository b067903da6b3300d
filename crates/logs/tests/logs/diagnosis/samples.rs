//! Every symptom pattern turns its sample line into a symptom, and every resulting diagnosis has a check.

use crate::recorded::parse_logs;
use conclave_logs::SystemId;
use conclave_logs::samples::{Template, symptom_tables};

/// These patterns only keep a later, shorter one from matching, depend on a neighboring line, or need JSON.
const IGNORED: [&str; 9] = [
    "EventMemberJoin: {} ",
    "Exception when following the leader",
    "Cluster is currently down: I am part of a minority partition",
    "request stats$",
    "rejected connection on client endpoint",
    "failed to contact quorum",
    "Unexpected exception causing shutdown",
    "Unexpected exception in LearnerHandler",
    "Exception while listening",
];

/// A line that identifies `system`, followed by the sample in the same layout.
fn log_with(system: SystemId, template: &Template) -> String {
    let (layout, first) = match system {
        SystemId::Etcd => ("2024-03-12 10:00:00.1 W | etcdserver: {}", "a1a1a1a1a1a1a1a1 became follower at term 7"),
        SystemId::ZooKeeper => ("2024-03-12 10:00:00,100 [myid:1] - WARN  [main:QuorumPeer@1] - {}", "LOOKING"),
        SystemId::HashicorpRaft => {
            ("2024-03-12T10:00:00.100Z [WARN]  raft: {}", "heartbeat timeout reached, starting election")
        }
        SystemId::RedisSentinel => ("1:X 12 Mar 2024 10:00:00.100 # {}", "+sdown master cache 192.0.2.11 6379"),
        SystemId::RedisCluster => ("1:S 12 Mar 2024 10:00:00.100 # {}", "Starting a failover election for epoch 7."),
        SystemId::NatsJetStream => {
            ("[1] 2024/03/12 10:00:00.100000 [WRN] {}", "Self is new JetStream cluster metadata leader")
        }
        SystemId::Patroni => ("2024-03-12 10:00:00,100 INFO: {}", "no action. I am (pg-a), the leader with the lock"),
        SystemId::KubernetesLease => (
            "E0312 10:00:00.100000 1 leaderelection.go:332] {}",
            "successfully acquired lease kube-system/kube-scheduler",
        ),
        SystemId::Kafka => {
            ("[2024-03-12 10:00:00,100] INFO [Controller id=1] {} (kafka.controller.KafkaController)", "Resigned")
        }
        SystemId::KafkaKraft => (
            "[2024-03-12 10:00:00,100] INFO [RaftManager id=1] {} (org.apache.kafka.raft.KafkaRaftClient)",
            "Beginning graceful shutdown",
        ),
        SystemId::EtcdRaftTrace | SystemId::Conclave => panic!("traces have no symptoms"),
    };
    let fields: String = template.sample_fields.iter().map(|(name, value)| format!(" {name}={value:?}")).collect();
    [first, &format!("{}{fields}", template.sample)].map(|message| layout.replace("{}", message)).join("\n")
}

#[test]
fn every_sample_yields_a_symptom() {
    let mut wrong = Vec::new();
    for (system, templates) in symptom_tables() {
        for template in templates {
            let text = log_with(system, &template);
            let log = parse_logs(&vec![("n1.log".into(), text.clone())]);
            let has_symptom = log.symptoms.iter().any(|event| event.line.line == 2);
            wrong.extend((has_symptom == IGNORED.contains(&template.text)).then_some(text));
        }
    }
    assert!(wrong.is_empty(), "{wrong:#?}");
}

#[test]
fn every_failure_that_a_sample_shows_has_a_check() {
    let mut unchecked = Vec::new();
    for (system, templates) in symptom_tables() {
        let diagnoses = templates.iter().map(|template| super::diagnose(&log_with(system, template)));
        let is_failure = |cause: &str| !super::advice::PLANNED_CAUSES.contains(&cause);
        let failures: Vec<_> = diagnoses.filter(|found| found["cause"].as_str().is_some_and(is_failure)).collect();
        assert!(!failures.is_empty(), "{system:?}");
        let without_check = failures.into_iter().filter(|failure| failure["checks"][0].is_null());
        unchecked.extend(without_check.map(|failure| format!("{system:?}: {}", failure["text"])));
    }
    assert!(unchecked.is_empty(), "{unchecked:#?}");
}

#[test]
fn a_symptom_is_read_without_its_header() {
    let text = "Mar 12 10:00:00 cp-1 etcd[900]: sync duration of 2.4s, expected less than 1s\n\
        Mar 12 10:00:01 cp-1 etcd[900]: a1a1a1a1a1a1a1a1 stepped down to follower since quorum is not active\n";
    assert_eq!(super::cause(text), "slow_disk");
}
