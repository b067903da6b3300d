//! A restart or a membership change just before a leader change is a candidate cause in every system.

use super::{assert_says, cause, diagnose, excerpt, summarize, summarize_logs};
use conclave_logs::SystemId;
use conclave_logs::samples::symptom_tables;

/// What a system logs. In `layout`, TIME and TEXT stand for the time of day and the message.
struct Wording {
    layout: &'static str,
    leads: &'static str,
    steps_down: &'static str,
    starts: &'static str,
    /// `None` if the system has no membership.
    reconfigures: Option<&'static str>,
}

fn wording(system: SystemId) -> Wording {
    match system {
        SystemId::Etcd => Wording {
            layout: "2024-03-12 TIME.100000 I | etcdserver: TEXT",
            leads: "a1a1a1a1a1a1a1a1 became leader at term 7",
            steps_down: "a1a1a1a1a1a1a1a1 became follower at term 8",
            starts: "etcd Version: 3.4.9",
            reconfigures: Some("removed member c3c3c3c3c3c3c3c3 from cluster 7b20c9d4e6a1f835"),
        },
        SystemId::ZooKeeper => Wording {
            layout: "2024-03-12 TIME,100 [myid:] - INFO  [main:Leader@1] - TEXT",
            leads: "Have quorum of supporters, sids: [ 1,2 ]; starting up and setting last processed zxid: 0x700000000",
            steps_down: "Shutdown called",
            starts: "Reading configuration from: /conf/zoo.cfg",
            reconfigures: Some("Incremental reconfig"),
        },
        SystemId::HashicorpRaft => Wording {
            layout: "2024-03-12TTIME.100Z [INFO]  raft: TEXT",
            leads: "entering leader state",
            steps_down: "entering follower state",
            starts: "initial configuration: index=1",
            reconfigures: Some("updating configuration: command=AddVoter server-id=n4"),
        },
        SystemId::RedisSentinel => Wording {
            layout: "1:X 12 Mar 2024 TIME.100 # TEXT",
            leads: "+monitor master cache 192.0.2.11 6379 quorum 2",
            steps_down: "+switch-master cache 192.0.2.11 6379 192.0.2.12 6379",
            starts: "+reboot master cache 192.0.2.11 6379",
            reconfigures: Some("+sentinel sentinel b2b2b2b2 192.0.2.22 26379 @ cache 192.0.2.11 6379"),
        },
        SystemId::RedisCluster => Wording {
            layout: "1:M 12 Mar 2024 TIME.100 # TEXT",
            leads: "Failover election won: I'm the new master.",
            steps_down: "Configuration change detected. Reconfiguring myself as a replica of d4d4d4d4",
            starts: "Server initialized",
            reconfigures: Some("Cluster forget c3c3c3c3 (user request from 'id=7')."),
        },
        SystemId::NatsJetStream => Wording {
            layout: "[1] 2024/03/12 TIME.100000 [INF] TEXT",
            leads: "Self is new JetStream cluster metadata leader",
            steps_down: "JetStream cluster no metadata leader",
            starts: "Starting nats-server",
            reconfigures: Some("JetStream being DISABLED, our server was removed from the cluster"),
        },
        SystemId::Patroni => Wording {
            layout: "2024-03-12 TIME,100 INFO: TEXT",
            leads: "no action. I am (pg-a), the leader with the lock",
            steps_down: "Demoting self (immediate)",
            starts: "Using default value thread_stack_size = 524288",
            reconfigures: None,
        },
        SystemId::KubernetesLease => Wording {
            layout: "I0312 TIME.100000 1 leaderelection.go:332] TEXT",
            leads: "successfully acquired lease ops/widgets",
            steps_down: "leaderelection lost",
            starts: "attempting to acquire leader lease ops/widgets...",
            reconfigures: None,
        },
        SystemId::Kafka => Wording {
            layout: "[2024-03-12 TIME,100] INFO TEXT (kafka.controller.KafkaController)",
            leads: "[Controller id=1] 1 successfully elected as the controller",
            steps_down: "[Controller id=1] Resigned",
            starts: "Registered kafka:type=kafka.Log4jController MBean",
            reconfigures: Some("[Controller id=1] New broker startup callback for 4"),
        },
        SystemId::KafkaKraft => Wording {
            layout: "[2024-03-12 TIME,100] INFO TEXT (org.apache.kafka.raft.QuorumState)",
            leads: "[RaftManager id=1] Completed transition to Leader(localId=1, epoch=7) from CandidateState(epoch=7)",
            steps_down: "[RaftManager id=1] Completed transition to ResignedState(epoch=7) from Leader(localId=1, epoch=7)",
            starts: "Registered kafka:type=kafka.Log4jController MBean",
            reconfigures: Some("[RaftManager id=1] Latest set of voters is VoterSet(voters={}) at offset 90"),
        },

        SystemId::EtcdRaftTrace | SystemId::Conclave => panic!("traces aren't diagnosed"),
    }
}

/// The diagnosis as JSON text if n1 steps down at 10:05:00, and `writer` logs `text` at `time`.
fn diagnose_with(wording: &Wording, writer: &str, time: &str, text: &str) -> String {
    let mut lines = [("10:00:00", "n1", wording.leads), ("10:05:00", "n1", wording.steps_down), (time, writer, text)];
    lines.sort_unstable();
    let log = |name: &str| {
        let own = lines.iter().filter(|line| line.1 == name);
        let own = own.map(|(time, _, text)| wording.layout.replace("TIME", time).replace("TEXT", text) + "\n");
        (format!("{name}.log"), own.collect::<String>())
    };
    summarize_logs(&["n1", "n2"].into_iter().map(log).filter(|log| !log.1.is_empty()).collect())["diagnosis"]
        .to_string()
}

/// Asserts that each system's line is reported as `cause` at the time `near`, but not at the time `far`.
fn assert_candidate(cause: &str, writer: &str, [near, far]: [&str; 2], line: fn(&Wording) -> Option<&'static str>) {
    let mut wrong = Vec::new();
    for (system, _) in symptom_tables() {
        let wording = wording(system);
        let Some(text) = line(&wording) else { continue };
        for time in [near, far] {
            let diagnosis = diagnose_with(&wording, writer, time, text);
            if diagnosis.contains(&format!("\"cause\":\"{cause}\"")) != (time == near) {
                wrong.push(format!("{system:?} at {time}: {diagnosis}"));
            }
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
fn the_leaders_restart_is_a_candidate_cause_in_every_system() {
    assert_candidate("restart", "n1", ["10:05:02", "10:08:00"], |wording| Some(wording.starts));
}

#[test]
fn a_restart_in_another_log_is_a_candidate_cause_in_every_system() {
    assert_candidate("restart", "n2", ["10:04:58", "10:02:00"], |wording| Some(wording.starts));
}

#[test]
fn a_membership_change_is_a_candidate_cause_in_every_system_that_has_one() {
    assert_candidate("membership_change", "n1", ["10:04:58", "10:02:00"], |wording| wording.reconfigures);
}

#[test]
fn a_new_voter_that_is_not_running_explains_the_outage_even_after_it_ends() {
    let text = excerpt("etcd-added-member-not-started");
    let lines: Vec<&str> = text.lines().collect();
    for count in 11..=lines.len() {
        let diagnosis = diagnose(&lines[..count].join("\n"));
        assert_eq!(diagnosis["cause"], "membership_change", "{count} lines");
        assert_says(&diagnosis["text"], &["d804b6e2f17a39c5 was added", "quorum to 2 of 2", "connection refused"]);
    }
    assert_says(&diagnose(&text)["text"], &["established at 10:04:17"]);
    assert!(!summarize(&text).to_string().contains("replaying"));
}

#[test]
fn connection_errors_remain_the_cause_after_the_election_succeeds() {
    let text = excerpt("etcd-added-member-not-started");
    let lines: Vec<&str> = text.lines().collect();
    for part in [2..14, 2..20, 4..14, 4..20] {
        assert_eq!(cause(&lines[part.clone()].join("\n")), "unreachable_peers", "{part:?}");
    }
}

#[test]
fn a_nats_restart_is_recognized_without_its_first_lines() {
    let text = excerpt("nats-leader-restarted");
    for text in [text.replace("[964]", "[811]"), text] {
        let summary = summarize(&text);
        assert_eq!(summary["diagnosis"]["cause"], "restart");
        assert_says(&summary["diagnosis"]["text"], &["had restarted by 09:14:32.017", "mq-b had taken over"]);
        assert_eq!(summary["members"].as_array().map(Vec::len), Some(2));
    }
}
