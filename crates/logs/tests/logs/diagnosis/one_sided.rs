//! Excerpts that show an incident from one member's side only.

use super::{B2, assert_says, cause, cited_lines, diagnose, etcd, report, summarize, zookeeper};

#[test]
fn a_reelected_leader_has_one_tenure_per_term() {
    let summary = summarize(&etcd(&[
        "10:00:01.1 raft: A1 is starting a new election at term 7",
        "10:00:01.1 raft: A1 became candidate at term 8",
        "10:00:01.1 raft: raft.node: A1 lost leader B2 at term 8",
        "10:00:02.4 raft: raft.node: A1 elected leader B2 at term 9",
    ]));
    let tenures: Vec<_> = summary["leaders"]
        .as_array()
        .expect("leaders")
        .iter()
        .map(|leader| (leader["member"].as_str(), leader["term"].as_u64()))
        .collect();
    assert_eq!(tenures, [(Some(B2), Some(7)), (Some(B2), Some(9))]);
    assert_eq!(summary["diagnosis"]["cause"], "higher_term");
    assert_says(&summary["diagnosis"]["text"], &["was cut off from it", "regained leadership"]);
}

#[test]
fn vote_requests_show_a_candidate_and_failed_probes_need_no_reason() {
    let diagnosis = diagnose(&etcd(&[
        "10:00:01.1 raft: A1 [logterm: 1, index: 3] sent MsgVote request to B2 at term 8",
        "10:00:03.1 rafthttp: health check for peer B2 could not connect: <nil>",
        "10:00:03.1 rafthttp: health check for peer C3 could not connect: <nil>",
    ]));
    assert_eq!(diagnosis["cause"], "unreachable_peers");
    assert_says(&diagnosis["text"], &["was without a leader", "term 8", "may still have had a leader"]);
}

#[test]
fn a_zookeeper_follower_shows_why_it_lost_its_leader() {
    let lost = "10:00:15,500 Exception when following the leader";
    let sync = "10:00:15,100 fsync-ing the write ahead log in SyncThread:3 took 12000ms which will adversely effect";
    assert_eq!(cause(&zookeeper(&[sync, lost, "java.io.EOFException"])), "slow_disk");
    assert_eq!(cause(&zookeeper(&[lost, "java.io.EOFException"])), "no_leader_contact");
    assert_eq!(cause(&zookeeper(&[lost, "java.net.ConnectException: Connection refused"])), "unreachable_peers");
    let timeout = diagnose(&zookeeper(&[lost, "java.net.SocketTimeoutException: Read timed out"]));
    assert_says(&timeout["text"], &["Server 3 timed out waiting for its leader at 10:00:15.500"]);
}

#[test]
fn repeated_zookeeper_wins_are_not_one_long_tenure() {
    let wins = [10, 25, 40, 55].map(|second| format!("10:00:{second},100 LEADING - LEADER ELECTION TOOK - 210"));
    let text = zookeeper(&wins.each_ref().map(String::as_str));
    assert_eq!(summarize(&text)["leaders"], serde_json::json!([]));
    assert_says(&report(&text), &["2 more elections had ended that way by 10:00:55.100"]);
}

#[test]
fn a_zookeeper_election_that_ends_in_leading_did_not_fail() {
    let report =
        report(&zookeeper(&["10:00:01,100 New election. My id = 3, proposed zxid=0x5", "10:00:01,400 LEADING"]));
    assert_says(&report, &["considered itself elected", "To identify the leader, add the logs"]);
    assert!(!report.to_string().contains("without apparent success"), "{report}");
}

#[test]
fn an_unexplained_first_election_asks_for_the_previous_leaders_log() {
    let text = "[2024-03-12 10:00:01,100] INFO [Controller id=1] 1 successfully elected as the controller (kafka.controller.KafkaController)
[2024-03-12 10:00:01,110] INFO [Controller id=1] Epoch incremented to 8 (kafka.controller.KafkaController)\n";
    assert_says(&report(text), &["became controller in epoch 8", "If there was a previous controller, add its log"]);
}

#[test]
fn a_kraft_leader_that_sees_a_higher_epoch_has_a_cause() {
    let text = "[2024-03-12 10:00:01,100] INFO [RaftManager id=1] Completed transition to Unattached(epoch=8, voters=[1, 2, 3]) \
                from Leader(localId=1, epoch=7) (org.apache.kafka.raft.QuorumState)\n";
    assert_eq!(cause(text), "higher_term");
}

#[test]
fn a_consul_leader_that_left_the_gossip_pool_was_shut_down() {
    let with_departure = |name: &str| {
        format!(
            "2024/03/12 10:00:01 [INFO] serf: EventMemberLeave: {name} 192.0.2.11
2024/03/12 10:00:01 [INFO] consul: Removing LAN server n1 (Addr: tcp/192.0.2.11:8300) (DC: dc1)
2024/03/12 10:00:08 [WARN] raft: Heartbeat timeout from \"192.0.2.11:8300\" reached, starting election
2024/03/12 10:00:08 [INFO] raft: Node at 192.0.2.12:8300 [Candidate] entering Candidate state in term 8
2024/03/12 10:00:08 [INFO] raft: Node at 192.0.2.12:8300 [Leader] entering Leader state\n"
        )
    };
    assert_eq!(cause(&with_departure("n1")), "shutdown");
    assert!(!report(&with_departure("n1")).to_string().contains("a crash"));
    assert_eq!(cause(&with_departure("web-4")), "unresponsive_leader");
}

#[test]
fn vault_with_consul_storage_gets_no_raft_checks() {
    let diagnosis = diagnose(
        "2024/03/12 10:00:01.100 [WARN ] core: leadership lost, stopping active operation
2024/03/12 10:00:01.200 [WARN ] physical/consul: check unable to talk with Consul backend\n",
    );
    assert_says(&diagnosis["checks"][0]["text"], &["vault status"]);
    assert!(!diagnosis["checks"].to_string().contains("raft"), "{diagnosis}");
}

#[test]
fn a_redis_replica_names_its_failed_master_by_scheduling_an_election() {
    let summary = summarize(
        "7:S 12 Mar 2024 10:00:01.100 * FAIL message received from c3c3c3c3 about b2b2b2b2
7:S 12 Mar 2024 10:00:01.150 # Start of election delayed for 600 milliseconds (rank #0, offset 14).
7:S 12 Mar 2024 10:00:01.800 # Failover election won: I'm the new master.\n",
    );
    assert_eq!(summary["leaders"][0]["member"], "b2b2b2b2");
    assert_eq!(summary["diagnosis"]["cause"], "unresponsive_leader");
}

#[test]
fn a_redis_master_shows_that_a_manual_failover_completed() {
    let diagnosis = diagnose(
        "7:M 12 Mar 2024 10:00:01.100 # Manual failover requested by replica d4d4d4d4.
7:M 12 Mar 2024 10:00:01.300 # Configuration change detected. Reconfiguring myself as a replica of d4d4d4d4\n",
    );
    assert_eq!(diagnosis["cause"], "planned_transfer");
    assert_says(&diagnosis["text"], &["d4d4d4d4 took over"]);
}

#[test]
fn an_aborted_failover_is_reported_even_if_the_master_returns() {
    let diagnosis = diagnose(
        "1:X 12 Mar 2024 10:00:01.100 # +odown master cache 192.0.2.11 6379 #quorum 2/2
1:X 12 Mar 2024 10:00:01.100 # +try-failover master cache 192.0.2.11 6379
1:X 12 Mar 2024 10:00:01.300 # -failover-abort-no-good-slave master cache 192.0.2.11 6379
1:X 12 Mar 2024 10:02:00.100 # -sdown master cache 192.0.2.11 6379\n",
    );
    assert_eq!(diagnosis["cause"], "no_eligible_replica");
    assert_says(&diagnosis["text"], &["lost contact with the master", "aborted a failover", "again at 10:02:00.100"]);
    assert_eq!(cited_lines(&diagnosis), [1, 2, 3, 4]);
}

#[test]
fn a_holder_that_is_seen_during_a_renewal_is_the_successor() {
    let summary = summarize(
        "I0312 10:00:01.100000 1 leaderelection.go:247] lock is held by pod-2 and has not yet expired
I0312 10:00:09.100000 1 leaderelection.go:207] failed to renew lease ops/widgets\n",
    );
    assert_eq!(summary["leaders"][1]["member"], "pod-2");
    assert_eq!(summary["leaderless_ms"], 0);
}

#[test]
fn a_lost_quorum_leads_the_failed_elections_that_follow_it() {
    let diagnosis = diagnose(&etcd(&[
        "10:00:01.1 raft: A1 stepped down to follower since quorum is not active",
        "10:00:02.4 raft: A1 became candidate at term 8",
        "10:00:03.9 raft: A1 became candidate at term 9",
    ]));
    assert_eq!([&diagnosis["cause"], &diagnosis["also"][0]["cause"]], ["lost_quorum", "no_leader"]);
}

#[test]
fn an_estimate_says_that_it_assumes_a_timeout() {
    let report = report(&etcd(&[
        "10:00:01.1 raft: A1 is starting a new election at term 7",
        "10:00:01.1 raft: A1 became candidate at term 8",
        "10:00:01.1 raft: raft.node: A1 lost leader B2 at term 8",
        "10:00:01.2 raft: A1 became leader at term 8",
    ]));
    assert_says(&report, &["10:00:00.100 (estimated)", "The logs don't state the timeout"]);
}

#[test]
fn clock_drift_against_one_peer_leaves_the_timestamps_as_they_are() {
    let text = etcd(&[
        "10:00:30.5 raft: A1 became leader at term 7",
        "10:00:31.5 rafthttp: the clock difference against peer B2 is too high [11.07s > 1s]",
    ]);
    assert_says(&report(&text), &["10:00:30.500: ", "was 11.0 s behind the time in these logs"]);
}

#[test]
fn a_leader_that_keeps_failing_to_reach_a_follower_gets_a_diagnosis() {
    let line = |second: u32, message: &str| format!("2024-03-12T10:00:{second}.100Z [ERROR] storage.raft: {message}\n");
    let error = |second| {
        line(second, "failed to heartbeat to: peer=10.0.0.2:8201 error=\"dial tcp 10.0.0.2:8201: i/o timeout\"")
    };
    let diagnosis = diagnose(&(error(10) + &error(30)));
    assert_says(&diagnosis["text"], &["couldn't reach its follower 10.0.0.2:8201", "no leader change"]);
    assert_says(&diagnosis["checks"][0]["text"], &["vault operator raft list-peers"]);
    assert_eq!(cause(&error(10)), "none");
    let recovery = line(31, "pipelining replication: peer=\"{Voter n2 10.0.0.2:8201}\"");
    let recovered = error(10) + &error(30) + &recovery;
    assert_says(&diagnose(&recovered)["text"], &["The connection was established at 10:00:31.100"]);
    assert_eq!(cause(&recovered.replace("i/o timeout", "connection refused")), "none");
}
