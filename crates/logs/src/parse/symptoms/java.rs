//! The symptoms that ZooKeeper and Kafka log. Java puts the reason for most failures in a stack trace below the message.

use super::failure::Failure;
use super::notice::Notice;
use super::symptom::{Epochs, StallKind, SymptomKind};
use crate::parse::LogEventKind;
use crate::parse::context::ParseContext;
use crate::parse::patterns::{Pattern, on, parse_number};
use crate::parse::systems::kafka_common::split_context;
use crate::parse::template::Captures;

const READ_TIMEOUT: &str = "java.net.SocketTimeoutException";

/// The exceptions that state a condition whatever the message above them is.
pub const EXCEPTIONS: &[(&str, Notice)] = &[
    ("java.lang.Exception: shutdown Follower", Notice::StoppedFollowing),
    ("java.io.IOException: ZooKeeperServer not running", Notice::NotServing),
    ("java.io.IOException: Leader failed to initialize any of the following sockets", Notice::BindFailed),
    ("java.lang.InterruptedException: Timeout while waiting for ", Notice::NoFollowers),
    ("java.lang.RuntimeException: My id ", Notice::Unlisted),
    ("kafka.zookeeper.ZooKeeperClientTimeoutException", Notice::StoreFailed(Failure::Timeout)),
    ("org.I0Itec.zkclient.exception.ZkTimeoutException", Notice::StoreFailed(Failure::Timeout)),
];

/// A frame of a follower's timeout shows whether it had finished joining its leader.
pub fn scan_frame(cx: &mut ParseContext, frame: &str) {
    if let Some(event) = cx.events.last_mut().filter(|event| (event.source, event.at) == (cx.source_index, cx.at))
        && let LogEventKind::Symptom(symptom) = &mut event.kind
        && symptom.kind == SymptomKind::Notice(Notice::LeaderTimedOut)
        && ["Learner.registerWithLeader(", "Learner.syncWithLeader("].iter().any(|method| frame.contains(method))
    {
        symptom.kind = SymptomKind::Notice(Notice::JoinTimedOut);
    }
}

/// Checked against ZooKeeper 3.4 and the main branch: `FileTxnLog`, `JvmPauseMonitor`, `QuorumCnxManager`,
/// `FastLeaderElection`, `Leader`, `Learner`, `LearnerHandler`, `NIOServerCnxn` and `ZKTrustManager`.
pub const ZOOKEEPER: &[Pattern] = &[
    on("Incremental reconfig", "Incremental reconfig", |cx, _| cx.emit_symptom(SymptomKind::Reconfigured, None)),
    on("Non-incremental reconfig", "Non-incremental reconfig", |cx, _| {
        cx.emit_symptom(SymptomKind::Reconfigured, None)
    }),
    on("Committing a reconfiguration", "Committing a reconfiguration", |cx, _| {
        cx.emit_symptom(SymptomKind::Reconfigured, None)
    }),
    on(
        "fsync-ing the write ahead log in ..took {} ",
        "fsync-ing the write ahead log in SyncThread:3 took 12408ms which will adversely effect operation latency.",
        |cx, [took, ..]| cx.emit_stall(StallKind::SlowDisk, Some(took)),
    ),
    on(
        "Detected pause in JVM or host machine..approximately {} ms",
        "Detected pause in JVM or host machine (eg GC): pause of approximately 12408 ms, total pause: info level: 0",
        |cx, [milliseconds, ..]| cx.emit_stall(StallKind::Pause, Some(&format!("{milliseconds}ms"))),
    )
    .generic(),
    on(
        "Cannot open channel to {} ",
        "Cannot open channel to 2 at election address /192.0.2.12:3888",
        |cx, [peer, ..]| cx.emit_failure(SymptomKind::Connection, Some(peer)),
    ),
    on(
        "Cannot open secure channel to {} ",
        "Cannot open secure channel to 2 at election address /192.0.2.12:3888",
        |cx, [peer, ..]| cx.emit_failure(SymptomKind::Connection, Some(peer)),
    ),
    on(
        "We got a connection request from a server with our own ID",
        "We got a connection request from a server with our own ID. This should be either a configuration error, or a bug.",
        |cx, _| cx.emit_notice(Notice::DuplicateId),
    ),
    on("Invalid server id: {}", "Invalid server id: 4", emit_unknown_server).generic(),
    on(
        "Ignoring notification for sid {} from non-quorum member sid {}",
        "Ignoring notification for sid 2 from non-quorum member sid 4",
        |cx, [_, peer, ..]| cx.emit_symptom(SymptomKind::Notice(Notice::UnknownCandidate), Some(peer)),
    ),
    on(
        "As I'm leaving the listener thread",
        "As I'm leaving the listener thread, I won't be able to participate in leader election any longer: zk-1:3888",
        |cx, _| cx.emit_notice(Notice::BindFailed),
    ),
    on(
        "Closing connection to peer due to transaction timeout",
        "Closing connection to peer due to transaction timeout.",
        |cx, _| cx.emit_notice(Notice::FollowerLost),
    ),
    on("Failed to resolve address: ", "Failed to resolve address: zk-2.zk.example", |cx, _| {
        cx.emit_symptom(SymptomKind::Connection(Failure::Dns), None)
    })
    .generic(),
    on("Failed to verify hostname: ", "Failed to verify hostname: zk-2.zk.example", |cx, _| {
        cx.emit_symptom(SymptomKind::Connection(Failure::Tls), None)
    })
    .generic(),
    on("Notification time out: ", "Notification time out: 1600", |cx, _| emit_election_failed(cx)),
    on("FOLLOWING", "FOLLOWING - LEADER ELECTION TOOK - 215 MS", |cx, _| {
        cx.emit_symptom(SymptomKind::LeaderFound, None)
    })
    .generic(),
    on("OBSERVING", "OBSERVING", |cx, _| cx.emit_symptom(SymptomKind::LeaderFound, None)).generic(),
    on(
        "Shutdown called..zxid lower 32 bits",
        "Shutdown called. For the reason zxid lower 32 bits have rolled over, forcing re-election",
        |cx, _| cx.emit_symptom(SymptomKind::ZxidRollover, None),
    ),
    // Up to ZooKeeper 3.3. Later versions give the epochs in an exception.
    on(
        "Leader epoch {} is less than our epoch {}",
        "Leader epoch 1a is less than our epoch 1c",
        |cx, [leader, own, ..]| emit_epoch_mismatch(cx, leader, own, true),
    ),
    on(
        "Proposed leader epoch {} is less than our accepted epoch",
        "Proposed leader epoch 0x500000000 is less than our accepted epoch 0x7",
        |cx, _| cx.emit_symptom(SymptomKind::EpochMismatch(None), None),
    ),
    on(
        "Have smaller server identifier..(myId:{} --> sid:{})",
        "Have smaller server identifier, so dropping the connection: (myId:1 --> sid:2)",
        |cx, [_, peer, ..]| cx.emit_symptom(SymptomKind::Notice(Notice::NoCallback), Some(peer)),
    ),
    on(
        "Have smaller server identifier..({}, {})",
        "Have smaller server identifier, so dropping the connection: (2, 1)",
        |cx, [peer, ..]| cx.emit_symptom(SymptomKind::Notice(Notice::NoCallback), Some(peer)),
    ),
    on(
        "Unexpected exception, ..tries={},..connecting to",
        "Unexpected exception, tries=1, remaining init limit=18990, connecting to zk-2/192.0.2.12:2888",
        |cx, [tries, ..]| {
            // The first attempt often comes before the new leader has opened its port.
            if tries != "0" {
                cx.emit_failure(|failure| SymptomKind::Notice(Notice::LeaderUnreachable(failure)), None);
            }
        },
    ),
    on("Failed connect to ", "Failed connect to zk-2/192.0.2.12:2888", |cx, _| {
        cx.emit_failure(|failure| SymptomKind::Notice(Notice::LeaderUnreachable(failure)), None)
    })
    .generic(),
    on("Getting a {} from ..leader", "Getting a diff from the leader 0x500000010", |cx, _| {
        cx.emit_symptom(SymptomKind::PeerRecovered, None)
    }),
    on("Exception when following the leader", "Exception when following the leader", |cx, _| {
        let symptoms = &mut cx.source.symptoms;
        symptoms.conditional = Some(("java.net.SocketTimeoutException: Read timed out", Notice::LeaderTimedOut));
        symptoms.awaited = Some((SymptomKind::Notice(Notice::LeaderUnreachable(Failure::Unspecified)), None));
    }),
    on("shutdown Follower$", "shutdown Follower", |cx, _| cx.emit_notice(Notice::StoppedFollowing)),
    // A follower that restarts closes its connection, which is no sign of trouble.
    on(
        "Unexpected exception causing shutdown",
        "Unexpected exception causing shutdown while sock still open",
        |cx, _| cx.source.symptoms.conditional = Some((READ_TIMEOUT, Notice::FollowerLost)),
    ),
    on("Unexpected exception in LearnerHandler", "Unexpected exception in LearnerHandler: ", |cx, _| {
        cx.source.symptoms.conditional = Some((READ_TIMEOUT, Notice::FollowerLost))
    }),
    on("Exception while listening", "Exception while listening to address zk-1/192.0.2.11:3888", |cx, _| {
        cx.source.symptoms.conditional = Some(("java.net.BindException", Notice::BindFailed))
    })
    .generic(),
    on("Unable to load database on disk", "Unable to load database on disk", |cx, _| {
        cx.emit_notice(Notice::DataUnreadable)
    }),
    on("Couldn't bind to ", "Couldn't bind to zk-1/192.0.2.11:2888", |cx, _| cx.emit_notice(Notice::BindFailed))
        .generic(),
    on(
        "..ZooKeeperServer not running",
        "Exception causing close of session 0x0: ZooKeeperServer not running",
        |cx, _| cx.emit_notice(Notice::NotServing),
    ),
];

/// Checked against `ZooKeeperClient` in Kafka 1.1 to 3.9, `KafkaController` in 0.10, and ZooKeeper's `ClientCnxn`.
pub const KAFKA: &[Pattern] = &[
    on("New broker startup callback for ", "New broker startup callback for 4", |cx, _| {
        cx.emit_symptom(SymptomKind::Reconfigured, None)
    }),
    on("Session expired.$", "Session expired.", |cx, _| emit_session_expired(cx)),
    on("ZK expired; shut down", "ZK expired; shut down all controller components and try to re-elect", |cx, _| {
        emit_session_expired(cx)
    }),
    on(
        "Unable to reconnect to ZooKeeper service, session {} has expired",
        "Unable to reconnect to ZooKeeper service, session 0x16d9eaefce70000 has expired",
        |cx, _| emit_session_expired(cx),
    ),
    on(
        "Client session timed out, have not heard from server in {}",
        "Client session timed out, have not heard from server in 12004ms for session id 0x16d9eaefce70000",
        |cx, [silence, ..]| cx.emit_timed_symptom(SymptomKind::Store(Failure::Timeout), Some(silence)),
    ),
    on("zookeeper state changed (Expired)", "zookeeper state changed (Expired)", |cx, _| emit_session_expired(cx)),
    on(
        "Controller {} connection to broker ..(id: {} ..was unsuccessful",
        "Controller 1's connection to broker kafka-2:9092 (id: 2 rack: null) was unsuccessful",
        |cx, [_, peer, ..]| cx.emit_symptom(SymptomKind::Notice(Notice::BrokerUnreachable), Some(peer)),
    ),
    on(
        "..Cached zkVersion ..not equal to that in zookeeper",
        "Cached zkVersion [7] not equal to that in zookeeper, skip updating ISR",
        |cx, _| cx.emit_notice(Notice::StaleIsr),
    ),
    on(
        "..request from controller {} with ..since its controller epoch {} is old",
        "Ignoring LeaderAndIsr request from controller 2 with correlation id 5 since its controller epoch 3 is old.",
        |cx, [peer, ..]| cx.emit_symptom(SymptomKind::Notice(Notice::StaleController), Some(peer)),
    ),
    on("Broker failure callback for {}", "Broker failure callback for 2,3", |cx, _| {
        let message = cx.line.message();
        let brokers = message.split_once("callback for ").and_then(|(_, rest)| rest.split(' ').next());
        for broker in brokers.unwrap_or_default().split(',').filter(|broker| parse_number(broker).is_some()) {
            cx.emit_symptom(SymptomKind::Notice(Notice::BrokerLost), Some(broker));
        }
    }),
    on(
        "Controller {} epoch {} encountered error while electing leader",
        "Controller 1 epoch 4 encountered error while electing leader for partition [orders,0] due to: No other replicas",
        |cx, _| cx.emit_notice(Notice::PartitionElection),
    ),
    on(
        "..failed to change state for partition {} from OfflinePartition to OnlinePartition",
        "Controller 1 epoch 4 failed to change state for partition orders-0 from OfflinePartition to OnlinePartition",
        |cx, _| cx.emit_notice(Notice::PartitionElection),
    ),
];

/// Checked against `NetworkClient`, `KafkaRaftClient`, `QuorumController` and the registration of brokers and controllers
/// in Kafka 3.9 and 4.2.
pub const KRAFT: &[Pattern] = &[
    on("Latest set of voters is ", "Latest set of voters is VoterSet(voters={}) at offset 90", |cx, _| {
        cx.emit_symptom(SymptomKind::Reconfigured, None)
    }),
    on(
        "Error connecting to node {} (id: {} ",
        "Error connecting to node kafka-2:9093 (id: 2 rack: null)",
        |cx, [_, peer, ..]| emit_unreachable_node(cx, peer),
    ),
    on(
        "Connection to node {} (",
        "Connection to node 2 (kafka-2/192.0.2.12:9093) failed authentication due to: SSL handshake failed",
        |cx, [peer, ..]| emit_unreachable_node(cx, peer),
    ),
    on(
        "Disconnecting from node {} due to socket",
        "Disconnecting from node 2 due to socket connection setup timeout. The timeout value is 9650 ms.",
        |cx, [peer, ..]| cx.emit_symptom(SymptomKind::Connection(Failure::Timeout), Some(peer)),
    ),
    on(
        "Disconnecting from node {} due to request",
        "Disconnecting from node 2 due to request timeout.",
        |cx, [peer, ..]| cx.emit_symptom(SymptomKind::NoContact, Some(peer)),
    ),
    on(
        "Unexpected error INCONSISTENT_CLUSTER_ID",
        "Unexpected error INCONSISTENT_CLUSTER_ID in VOTE response: InboundResponse(correlationId=7)",
        |cx, _| cx.emit_symptom(SymptomKind::Connection(Failure::ClusterMismatch), None),
    ),
    on(
        "Unable to register broker {} because the controller returned error INCONSISTENT_CLUSTER_ID",
        "Unable to register broker 4 because the controller returned error INCONSISTENT_CLUSTER_ID",
        |cx, _| cx.emit_symptom(SymptomKind::Connection(Failure::ClusterMismatch), None),
    ),
    on(
        "..sent a voter key ..match the local key",
        "Leader sent a voter key (Optional[ReplicaKey(id=1)]) in the BEGIN_QUORUM_EPOCH request that doesn't match the local key",
        |cx, _| cx.emit_notice(Notice::VoterKeyMismatch),
    ),
    on("Become candidate due to fetch timeout", "Become candidate due to fetch timeout", |cx, _| {
        cx.emit_notice(Notice::StoppedFollowing)
    }),
    on(
        "Transitioning to Prospective state due to fetch timeout",
        "Transitioning to Prospective state due to fetch timeout",
        |cx, _| cx.emit_notice(Notice::StoppedFollowing),
    ),
    on(
        "..No controller appears to be active",
        "createTopics: event failed with NotControllerException. Exception message: No controller appears to be active.",
        |cx, _| cx.emit_notice(Notice::NoLeader),
    ),
    on(
        "..The active controller appears to be node {}",
        "createTopics: event failed with NotControllerException. Exception message: The active controller appears to be node 1.",
        |cx, [leader, ..]| {
            if cx.names_writer && cx.names.find(leader.trim_end_matches('.')) == Some(cx.source.writer) {
                cx.emit_notice(Notice::NotActive);
            }
        },
    ),
    on(
        "..channel manager timed out before sending",
        "channel manager timed out before sending the request.",
        |cx, _| cx.emit_notice(Notice::NoLeader),
    ),
    on(
        "Fencing broker {} ..session has timed out",
        "Fencing broker 4 because its session has timed out.",
        |cx, [peer, ..]| cx.emit_symptom(SymptomKind::Notice(Notice::BrokerLost), Some(peer)),
    ),
    on(
        "Election has timed out",
        "Election has timed out, backing off for 1000ms before becoming a candidate again",
        |cx, _| emit_election_failed(cx),
    ),
    on("Election was not granted", "Election was not granted, transitioning to prospective", |cx, _| {
        emit_election_failed(cx)
    }),
    on(
        "Insufficient remaining votes",
        "Insufficient remaining votes to become leader (rejected by [2, 3]). We will backoff before retrying election again",
        |cx, _| emit_election_failed(cx),
    ),
    on(
        "Election timed out before",
        "Election timed out before receiving sufficient vote responses to become candidate.",
        |cx, _| emit_election_failed(cx),
    ),
    on(
        "..we still don't know the high water mark",
        "initializeNewPublishers: the loader is still catching up because we still don't know the high water mark yet.",
        |cx, _| cx.emit_notice(Notice::NoHighWatermark),
    ),
    on(
        "High watermark set to",
        "High watermark set to LogOffsetMetadata(offset=1) for the first time for epoch 1",
        |cx, _| cx.emit_symptom(SymptomKind::LeaderFound, None),
    ),
    on(
        "..The loader finished catching up",
        "maybePublishMetadata(LOG_DELTA): The loader finished catching up to the current high water mark of 900",
        |cx, _| cx.emit_symptom(SymptomKind::LeaderFound, None),
    ),
    on(
        "Unable to ..because the RPC got timed out",
        "Unable to send a heartbeat because the RPC got timed out before it could be sent.",
        |cx, _| cx.emit_notice(Notice::NoLeader),
    ),
    on(
        "Shutting down because we were unable to register",
        "Shutting down because we were unable to register with the controller quorum.",
        |cx, _| cx.emit_notice(Notice::Unregistered),
    ),
];

pub(super) fn emit_epoch_mismatch(cx: &mut ParseContext, leader: &str, own: &str, is_hex: bool) {
    let parse = |epoch| u64::from_str_radix(epoch, if is_hex { 16 } else { 10 }).ok();
    let epochs = parse(leader).zip(parse(own)).map(|(leader, own)| Epochs { leader, own, is_hex });
    cx.emit_symptom(SymptomKind::EpochMismatch(epochs), None);
}

/// Older versions take the first bytes that any client sends to the election port for a huge ID.
fn emit_unknown_server(cx: &mut ParseContext, [id, ..]: Captures) {
    if id.parse::<u16>().is_ok() {
        cx.emit_symptom(SymptomKind::Notice(Notice::UnknownCandidate), Some(id));
    }
}

fn emit_unreachable_node(cx: &mut ParseContext, peer: &str) {
    // A channel manager connects only to the node that it takes for the active controller.
    let message = cx.line.message();
    if split_context(&message).0.is_some_and(|context| context.component.ends_with("ChannelManager")) {
        cx.emit_notice(Notice::NoLeader);
    }
    // A bootstrap server has a negative number, which isn't its node ID.
    cx.emit_failure(SymptomKind::Connection, Some(peer).filter(|peer| !peer.starts_with('-')));
}

fn emit_election_failed(cx: &mut ParseContext) {
    cx.emit_symptom(SymptomKind::ElectionFailed, None);
}

fn emit_session_expired(cx: &mut ParseContext) {
    cx.emit_symptom(SymptomKind::SessionExpired, None);
}
