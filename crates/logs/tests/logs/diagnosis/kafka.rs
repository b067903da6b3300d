//! Kafka's controller elections, in the wordings of old and new versions. The lines are written from Kafka's source.

use super::{assert_says, cause, excerpt, summarize};
use serde_json::Value;

/// The system, followed by each leader and its epoch.
fn leaders(summary: &Value) -> String {
    let tenures = summary["leaders"].as_array().expect("leaders").iter();
    let tenures: Vec<String> = tenures.map(|tenure| format!("{}@{}", tenure["member"], tenure["term"])).collect();
    format!("{}: {}", summary["system"], tenures.join(" ")).replace('"', "")
}

/// Expands lines such as `00:01,500 message` to Kafka's layout. Other lines are stack traces.
fn log(logger: &str, lines: &[&str]) -> String {
    let expand = |line: &&str| match line.split_once(' ').filter(|(time, _)| time.contains(',')) {
        Some((time, message)) => format!("[2024-03-12 10:{time}] INFO {message} ({logger})\n"),
        None => format!("{line}\n"),
    };
    lines.iter().map(expand).collect()
}

fn controller(lines: &[&str]) -> String {
    log("kafka.controller.KafkaController", lines)
}

fn kraft(lines: &[&str]) -> String {
    log("org.apache.kafka.raft.QuorumState", lines)
}

#[test]
fn a_broker_that_resigns_without_having_led_is_not_a_controller() {
    let summary = summarize(&excerpt("kafka-controller"));
    assert_eq!(leaders(&summary), "kafka: 1@4 2@5");
    assert_eq!(summary["leaders"][0]["until_unix"], 1_710_237_690.0);
}

#[test]
fn wordings_before_kafka_2_are_read() {
    let old = controller(&[
        "00:00,000 1 successfully elected as leader",
        "00:00,200 [Controller 1]: Broker 1 is ready to serve as the new controller with epoch 4",
        "01:00,000 [Controller 1]: Broker 1 resigned as the controller",
        "01:01,000 [Controller id=2] 2 successfully elected as the controller",
        "01:01,200 [Controller id=2] Ready to serve as the new controller with epoch 5",
    ]);
    assert_eq!(leaders(&summarize(&old)), "kafka: 1@4 2@5");
}

#[test]
fn a_controller_is_recognized_without_its_election() {
    let own = controller(&["00:00,000 [Controller id=1] Initializing controller context"]);
    assert_eq!(leaders(&summarize(&own)), "kafka: 1@null");
    let other =
        controller(&["00:00,000 Recorded new ZK controller, from now on will use node k2:9092 (id: 2 rack: null)"]);
    assert_eq!(leaders(&summarize(&other)), "kafka: 2@null");
}

#[test]
fn an_expired_session_or_a_shutdown_explains_a_resignation() {
    let elected = "00:00,000 [Controller id=1] 1 successfully elected as the controller. Epoch incremented to 4 and epoch zk version is now 4";
    let with = |line| cause(&controller(&[elected, line, "05:00,100 [Controller id=1] Resigned"]));
    assert_eq!(with("05:00,000 [ZooKeeperClient Kafka server] Session expired."), "session_expired");
    assert_eq!(with("05:00,000 [KafkaServer id=1] Starting controlled shutdown"), "shutdown");
    assert_eq!(with("01:00,000 [ZooKeeperClient Kafka server] Session expired."), "unknown");
}

#[test]
fn a_session_timeout_is_diagnosed_without_claiming_an_expiry() {
    let client = |lines: &[&str]| log("org.apache.zookeeper.ClientCnxn", lines);
    let timeout =
        client(&["04:59,000 Client session timed out, have not heard from server in 12400ms for sessionid 0x1f0"]);
    let diagnosis = &summarize(&timeout)["diagnosis"];
    assert_eq!(diagnosis["cause"], "session_timeout");
    assert_says(&diagnosis["text"], &["found no leader change", "for 12.4 s", "no line that shows an expiry"]);
    assert_says(&diagnosis["missing"], &["garbage collection log"]);
    let expiry = client(&["05:00,000 Unable to reconnect to ZooKeeper service, session 0x1f0 has expired"]);
    assert_eq!(cause(&expiry), "session_expired");
    assert_eq!(cause(&format!("{timeout}{expiry}")), "session_expired");
    let elected = controller(&["00:00,000 [Controller id=1] 1 successfully elected as the controller"]);
    let resigned = controller(&["05:00,100 [Controller id=1] Resigned"]);
    assert_eq!(cause(&format!("{elected}{timeout}{resigned}")), "session_timeout");
}

#[test]
fn a_kraft_leader_resigns_without_a_majority() {
    let summary = summarize(&excerpt("kafka-kraft"));
    assert_eq!(leaders(&summary), "kafka-kraft: 1@7 2@8");
    assert_eq!(summary["diagnosis"]["cause"], "lost_quorum");
}

#[test]
fn kraft_wordings_from_3_3_to_4_0_are_read() {
    let version_3_3 = kraft(&[
        "00:00,000 [RaftManager nodeId=3] Completed transition to FollowerState(fetchTimeoutMs=2000, epoch=7, leaderId=1, voters=[1, 2, 3])",
        "01:00,000 [RaftManager nodeId=3] Completed transition to Voted(epoch=8, votedId=2, voters=[1, 2, 3], electionTimeoutMs=1200)",
        "01:00,100 [Controller 3] In the new epoch 8, the leader is 2.",
    ]);
    let version_3_9 = kraft(&[
        "01:00,000 [RaftManager id=2] Completed transition to CandidateState(localId=2, localDirectoryId=AAAA,epoch=8, retries=1) from FollowerState(fetchTimeoutMs=2000, epoch=7, leader=1, voters=[1, 2, 3])",
        "01:00,100 [RaftManager id=2] Completed transition to Leader(localReplicaKey=ReplicaKey(id=2, directoryId=Optional[AAAA]), epoch=8, epochStartOffset=700) from CandidateState(localId=2, localDirectoryId=AAAA,epoch=8, retries=1)",
    ]);
    let version_4_0 = "2024-03-12 10:01:00 INFO  [kafka-2-raft-io-thread] QuorumState:749 - [RaftManager id=2] Completed transition to ProspectiveState(epoch=7, leaderId=OptionalInt[1], votedKey=Optional.empty) from FollowerState(fetchTimeoutMs=2000, epoch=7, leader=1, votedKey=Optional.empty)\n\
        2024-03-12 10:01:01 INFO  [quorum-controller-2-event-handler] QuorumController:1070 - [QuorumController id=2] Becoming the active controller at epoch 8, next write offset 701.\n";
    for text in [&version_3_3, &version_3_9, version_4_0] {
        assert_eq!(leaders(&summarize(text)), "kafka-kraft: 1@7 2@8", "{text}");
    }
}

#[test]
fn a_state_restored_from_disk_is_not_a_leader_change() {
    let restart = kraft(&[
        "00:00,000 [RaftManager id=1] Completed transition to ResignedState(localId=1, epoch=7, voters=[1, 2, 3]) from null",
        "00:01,000 [RaftManager id=1] Completed transition to FollowerState(fetchTimeoutMs=2000, epoch=8, leaderId=2) from ResignedState(localId=1, epoch=7)",
    ]);
    let summary = summarize(&restart);
    assert_eq!(leaders(&summary), "kafka-kraft: 2@8");
    assert!(summary["diagnosis"].is_null(), "{summary}");
}

#[test]
fn only_the_raft_clients_connection_errors_explain_failed_kraft_elections() {
    let text = kraft(&[
        "00:00,000 [RaftManager id=1] Completed transition to CandidateState(localId=1, epoch=1, retries=1) from Unattached(epoch=0)",
        "00:00,100 [RaftManager id=1] Error connecting to node kafka-2:9093 (id: 2 rack: null)",
        "java.net.UnknownHostException: kafka-2",
        "00:00,100 [RaftManager id=1] Error connecting to node kafka-3:9093 (id: 3 rack: null)",
        "java.net.UnknownHostException: kafka-3",
        "00:02,000 [RaftManager id=1] Completed transition to CandidateState(localId=1, epoch=2, retries=2) from CandidateState(localId=1, epoch=1, retries=1)",
    ]);
    let diagnosis = &summarize(&text)["diagnosis"];
    assert_eq!(diagnosis["cause"], "dns");
    assert_says(&diagnosis["text"], &["epochs 1 to 2", "Node 2 and Node 3 (the host name didn't resolve)"]);
    assert_eq!(cause(&text.replace("[RaftManager id=1] Error", "[ReplicaFetcher replicaId=1] Error")), "no_leader");
}

#[test]
fn a_thread_that_shuts_down_is_not_a_broker_that_shuts_down() {
    let elected = "00:00,000 [Controller id=1] 1 successfully elected as the controller";
    let with = |line| cause(&controller(&[elected, line, "05:00,100 [Controller id=1] Resigned"]));
    assert_eq!(with("05:00,000 [RequestSendThread controllerId=1] Shutting down"), "unknown");
    assert_eq!(with("05:00,000 [KafkaServer id=1] shutting down"), "shutdown");
    assert_eq!(with("05:00,000 [Kafka Server 1], shutting down"), "shutdown");
}

#[test]
fn a_write_that_fails_after_a_lost_election_is_not_a_fatal_error() {
    let with = |exception: &str| {
        let failure = format!(
            "05:00,000 [QuorumController id=1] createTopics: event failed with {exception} at epoch 7 in 90 \
             microseconds. Renouncing leadership and reverting to the last committed offset 700."
        );
        cause(&kraft(&["00:00,000 [QuorumController id=1] Becoming the active controller at epoch 7, next", &failure]))
    };
    assert_eq!(with("NotLeaderException (treated as NotControllerException)"), "unknown");
    assert_eq!(with("IllegalStateException (treated as UnknownServerException)"), "fatal_error");
}

#[test]
fn kafka_4_timeouts_and_startups_are_read() {
    let timeout = kraft(&["00:00,000 [RaftManager id=1] Transitioning to Prospective state due to fetch timeout"]);
    assert_eq!(cause(&timeout), "no_leader_contact");
    let mismatch = kraft(&[
        "00:00,000 [RaftManager id=1] A replica ReplicaKey(id=2, directoryId=AAAA) sent a voter key (Optional[ReplicaKey(id=1, directoryId=BBBB)]) in the VOTE request that doesn't match the local key (OptionalInt[1], CCCC); rejecting the vote",
    ]);
    assert_eq!(cause(&mismatch), "not_a_voter");
    let restart = kraft(&[
        "00:00,000 [QuorumController id=1] In the new epoch 7, the leader is 2.",
        "05:00,000 Registered `kafka:type=kafka.Log4jController` MBean",
        "05:01,000 [QuorumController id=1] In the new epoch 7, the leader is 2.",
    ]);
    let story = summarize(&restart)["story"].to_string();
    assert!(story.contains("restarted at 10:05:00"), "{story}");
}

#[test]
fn the_target_of_a_request_is_not_its_writer() {
    let text = "[2024-03-12 10:00:00,000] INFO [Controller id=7, targetBrokerId=5] Node 5 disconnected. (org.apache.kafka.clients.NetworkClient)
[2024-03-12 10:00:00,001] WARN [RequestSendThread controllerId=7] Controller 7's connection to broker k5:9092 was unsuccessful (kafka.controller.RequestSendThread)\n";
    let story = summarize(text)["story"].to_string();
    assert!(story.contains("Broker 7 was already controller") && !story.contains("Broker 5"), "{story}");
}

#[test]
fn an_old_controller_is_read_without_its_logger() {
    let text = "2024-03-12 10:00:00,000 INFO 4 successfully elected as leader
2024-03-12 10:00:00,010 INFO Controller 4 incremented epoch to 9\n";
    let story = summarize(text)["story"].to_string();
    assert!(story.contains("Broker 4 became controller in epoch 9"), "{story}");
}
