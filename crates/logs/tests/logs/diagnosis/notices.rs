//! The conditions that members state outright, in excerpts that show nothing else.

use super::{assert_says, cause, diagnose, etcd, summarize, zookeeper};

/// Expands lines such as `00:01 text` by putting the rest of a timestamp in front of each.
fn lines(prefix: &str, lines: &[&str]) -> String {
    lines.iter().map(|line| format!("{prefix}{line}\n")).collect()
}

fn consul(text: &[&str]) -> String {
    lines("2024/03/12 10:", text)
}

fn patroni(text: &[&str]) -> String {
    lines("2024-03-12 10:", text)
}

#[track_caller]
fn assert_diagnosis(text: &str, cause: &str, phrase: &str) {
    let diagnosis = diagnose(text);
    assert_eq!(diagnosis["cause"], cause, "{diagnosis}");
    assert_says(&diagnosis["text"], &[phrase]);
}

const NO_LEADER: &str = "00:05 [ERR] agent: failed to sync remote state: No cluster leader";

#[test]
fn no_cluster_leader_is_reported_with_its_cause() {
    assert_eq!(summarize(&consul(&[NO_LEADER]))["system"], "hashicorp-raft");
    assert_diagnosis(&consul(&[NO_LEADER]), "no_leader_contact", "at 10:00:05 that it had no contact with a leader");
    let text = consul(&["00:01 [WARN] raft: no known peers, aborting election", NO_LEADER]);
    assert_diagnosis(&text, "not_a_voter", "Raft configuration is empty");
}

#[test]
fn a_later_leader_ends_the_trouble_but_keeps_its_cause() {
    let elected = "00:09 [INFO] consul: New leader elected: n2";
    let text = consul(&["00:01 [WARN] raft: no known peers, aborting election", NO_LEADER, elected]);
    assert_diagnosis(&text, "not_a_voter", "a leader again at 10:00:09");
}

#[test]
fn having_no_leader_at_startup_is_routine() {
    let no_leader = "10:00:01.0 raft: A1 no leader at term 8; dropping index reading msg";
    assert_eq!(cause(&etcd(&[no_leader])), "no_leader_contact");
    assert_eq!(cause(&etcd(&["10:00:00.0 raft: newRaft A1 [peers: [], term: 8]", no_leader])), "none");
    let restarts = "[11] 2024/03/12 09:00:00.100000 [WRN] Waiting for routing to be established...
[12] 2024/03/12 10:00:00.100000 [WRN] JetStream has not established contact with a meta leader
[13] 2024/03/12 11:00:00.100000 [WRN] JetStream has not established contact with a meta leader
[14] 2024/03/12 12:00:00.100000 [WRN] Waiting for routing to be established...\n";
    assert_diagnosis(restarts, "no_leader_contact", "right after a startup");
}

#[test]
fn etcd_states_a_removal_slow_requests_and_unreachable_peers() {
    let removed = "10:00:00.0 etcdserver: the member has been permanently removed from the cluster";
    assert_diagnosis(&etcd(&[removed]), "not_a_voter", "removed from the cluster");
    let slow = "10:00:00.0 etcdserver: read-only range request \"key:a\" took too long (6.5s) to execute";
    assert_diagnosis(&etcd(&[slow]), "slow_member", "up to 6.5 s");
    let refused = "10:00:00.0 rafthttp: health check for peer B2 could not connect: connection refused";
    assert_eq!(cause(&etcd(&[refused])), "none");
    assert!(summarize(&etcd(&[refused]))["story"].to_string().contains("b2 (connection refused)"));
    let no_leader = "10:00:01.0 raft: A1 no leader at term 8; dropping index reading msg";
    assert_says(&diagnose(&etcd(&[no_leader, &refused.replace(":00.0", ":02.0")]))["also"][0]["text"], &["refused"]);
}

#[test]
fn zookeeper_states_why_it_is_not_in_a_quorum() {
    let stopped = zookeeper(&["10:00:00,000 shutdown called", "java.lang.Exception: shutdown Follower"]);
    assert_diagnosis(&stopped, "no_leader_contact", "Server 3 was a follower");
    let bind = ["10:00:00,000 Exception while listening", "java.net.BindException: Cannot assign requested address"];
    assert_diagnosis(&zookeeper(&bind), "bind_failed", "election port");
    let retry = "10:00:00,000 Unexpected exception, tries=2, connecting to zk-2/192.0.2.12:2888";
    let refused = "java.net.ConnectException: Connection refused";
    assert_diagnosis(
        &zookeeper(&[retry, refused]),
        "unreachable_peers",
        "quorum port at 10:00:00.000 (connection refused)",
    );
    assert_eq!(cause(&zookeeper(&[retry, refused, "10:00:01,000 Getting a diff from the leader 0x5"])), "none");
    let timeout =
        ["10:00:00,000 Unexpected exception in LearnerHandler: ", "java.net.SocketTimeoutException: Read timed out"];
    assert_diagnosis(&zookeeper(&timeout), "peer_lost", "The leader, Server 3, timed out waiting for a follower");
}

#[test]
fn a_dropped_connection_explains_a_failed_election_only_if_it_repeats() {
    let first = "10:00:00,000 Have smaller server identifier, so dropping the connection: (myId:3 --> sid:4)";
    let timeout = "10:00:02,000 Notification time out: 3200";
    assert_eq!(cause(&zookeeper(&[first, timeout])), "no_leader");
    let text = zookeeper(&[first, &first.replace(":00,", ":02,"), timeout]);
    assert_diagnosis(&text, "unreachable_peers", "repeatedly reached Server 4");
}

#[test]
fn patroni_states_why_it_lost_or_declined_the_lock() {
    let leading = "00:00,000 INFO: no action. I am (pg-a), the leader with the lock";
    let demoted = "00:30,000 INFO: demoting self because I do not have the lock and I was a leader";
    assert_diagnosis(&patroni(&[leading, demoted]), "lock_vacant", "no longer held the leader lock");
    let failed = "00:12,000 ERROR: Request to server http://192.0.2.1:2379 failed: Read timed out.";
    assert_diagnosis(&patroni(&[leading, failed, demoted]), "lease_renewal", "(timed out)");
    assert_diagnosis(&patroni(&[leading, failed]), "store_unreachable", "failed at 10:00:12.000");
    let crashed = ["00:10,000 INFO: Primary crashed. Failing over.", "00:10,001 INFO: Demoting self (immediate)"];
    assert_diagnosis(&patroni(&[leading, crashed[0], crashed[1]]), "fatal_error", "PostgreSQL had crashed");
    let declined = "00:00,100 INFO: following a different leader because i am not the healthiest node";
    let text = patroni(&["00:00,000 INFO: Lock owner: None; I am pg-b", declined]);
    assert_diagnosis(&text, "no_eligible_replica", "wasn't the healthiest node");
    assert_says(&diagnose(&text)["text"], &["no member held the leader lock"]);
}

#[test]
fn a_lease_client_states_a_denial_and_a_cancellation() {
    let denied =
        "E0312 10:00:00.000000 1 leaderelection.go:330] error retrieving resource lock ops/a: \"a\" is forbidden\n";
    assert_diagnosis(denied, "store_unreachable", "(permission denied)");
    assert_says(&diagnose(denied)["checks"][0]["source"], &["rbac"]);
    let canceled = "I0312 10:00:00.000000 1 leaderelection.go:283] failed to renew lease ops/a: context canceled\n";
    assert_diagnosis(canceled, "shutdown", "canceled its own lease renewal");
}

#[test]
fn other_groups_are_not_mistaken_for_the_leader() {
    let stalled = "[7] 2024/03/12 10:00:00.100000 [WRN] JetStream cluster stream '$G > a' has NO quorum, stalled\n";
    assert_diagnosis(stalled, "group_without_leader", "only the leader of the meta group");
}

#[test]
fn a_failed_redis_node_is_reported_unless_an_election_follows() {
    let failed = "1:S 12 Mar 2024 10:00:00.100 * FAIL message received from c3c3c3c3 about b2b2b2b2\n";
    assert_diagnosis(failed, "peer_lost", "log shows b2b2b2b2 flagged as failing");
    let won = "1:S 12 Mar 2024 10:00:01.100 # Failover election won: I'm the new master.\n";
    assert!(!summarize(&format!("{failed}{won}"))["story"].to_string().contains("no line that shows a promotion"));
}

#[test]
fn a_follower_that_left_its_leader_does_not_imply_a_leaderless_cluster() {
    let lost = ["10:00:00,000 Exception when following the leader", "java.io.EOFException"];
    assert_diagnosis(&zookeeper(&lost), "no_leader_contact", "Its log ends too soon to show whether it rejoined.");
    let later = zookeeper(&lost) + &zookeeper(&["10:00:30,000 Purge task started."]);
    assert_diagnosis(&later, "no_leader_contact", "the other members may still have had a leader");
}
