//! Each kind of cause, in recorded clusters and in wordings that the reported excerpts don't cover.

use super::{assert_says, cause, diagnose, etcd, summarize_logs, zookeeper};
use crate::recorded::load_fixture;

#[test]
fn recorded_faults_are_named() {
    let cases = [
        ("etcd", "leader_down"),
        ("etcd-majority-lost", "lost_quorum"),
        ("etcd-disk-full", "disk_full"),
        ("etcd-leader-removed", "leader_removed"),
        ("etcd-told-to-stop", "planned_transfer"),
        ("hashicorp-raft", "disruptive_member"),
        ("hashicorp-raft-frozen", "unresponsive_leader"),
        ("hashicorp-raft-handed-over", "planned_transfer"),
        ("hashicorp-raft-vault-sealed", "shutdown"),
        ("kubernetes-api-silent", "lease_renewal"),
        ("kubernetes-two-leaders", "unresponsive_leader"),
        ("nats-connection-refused", "leader_down"),
        ("nats-cut-off", "partition"),
        ("patroni", "leader_down"),
        ("patroni-disk-full", "disk_full"),
        ("patroni-store-silent", "lease_renewal"),
        ("redis-cluster", "leader_down"),
        ("redis-cluster-handed-over", "planned_transfer"),
        ("redis-sentinel", "leader_down"),
        ("redis-sentinel-frozen", "unresponsive_leader"),
        ("zookeeper", "lost_quorum"),
        ("zookeeper-cut-off", "partition"),
        ("zookeeper-frozen", "unresponsive_leader"),
    ];
    let diagnosed = |name| summarize_logs(&load_fixture(name))["diagnosis"]["cause"].take();
    let wrong = cases.iter().map(|(name, expected)| (name, expected, diagnosed(name)));
    let wrong: Vec<_> = wrong.filter(|(_, expected, actual)| actual != *expected).collect();
    assert!(wrong.is_empty(), "{wrong:#?}");
}

#[test]
fn the_election_that_ends_an_outage_is_not_counted_as_failed() {
    let summary = summarize_logs(&load_fixture("etcd-majority-lost"));
    assert_says(&summary["diagnosis"]["text"], &["terms 4 to 7", "n1 and n2 were unavailable"]);
}

#[test]
fn zookeeper_stalls_are_named() {
    let step_down =
        "10:00:12,500 Shutdown called. For the reason Not sufficient followers synced, only synced with sids: [ [3] ]";
    for (warning, expected) in [
        (
            "10:00:12,400 fsync-ing the write ahead log in SyncThread:3 took 12400ms which will adversely effect",
            "slow_disk",
        ),
        ("10:00:12,400 Detected pause in JVM or host machine (eg GC): pause of approximately 12400 ms, total", "pause"),
    ] {
        let diagnosis = diagnose(&zookeeper(&[warning, step_down]));
        assert_eq!(diagnosis["cause"], expected);
        assert_says(&diagnosis["text"], &["12.4 s"]);
    }
}

#[test]
fn a_stall_that_is_logged_after_the_step_down_counts_if_it_began_before() {
    let step_down = "10:00:00.0 raft: A1 stepped down to follower since quorum is not active";
    assert_eq!(cause(&etcd(&[step_down, "10:00:04.0 wal: sync duration of 6.1s, expected less than 1s"])), "slow_disk");
    assert_eq!(
        cause(&etcd(&[step_down, "10:00:04.0 wal: sync duration of 1.1s, expected less than 1s"])),
        "lost_quorum"
    );
}

#[test]
fn a_zxid_rollover_is_not_a_failure_of_the_followers() {
    let text = zookeeper(&[
        "10:00:00,000 Shutdown called",
        "java.lang.Exception: shutdown Leader! reason: zxid lower 32 bits have rolled over, forcing re-election",
        "10:00:00,100 LOOKING",
    ]);
    assert_eq!(cause(&text), "zxid_rollover");
}

#[test]
fn the_connection_error_decides_why_no_leader_is_elected() {
    for (error, expected) in [
        ("dial tcp 192.0.2.12:8300: connect: connection refused", "lost_quorum"),
        ("dial tcp 192.0.2.12:8300: i/o timeout", "unreachable_peers"),
        ("dial tcp: lookup consul.example: no such host", "dns"),
        ("x509: certificate signed by unknown authority", "tls"),
        ("unknown rpc type", "no_leader"),
        ("dial tcp <nil>->192.0.2.12:8300: socket: too many open files", "no_leader"),
    ] {
        let round = |term: u32| {
            let time = format!("2024-03-12T10:00:{term}0.100Z");
            let failure = |n| {
                format!(
                    "{time} [ERROR] agent.server.raft: failed to make requestVote RPC: target=\"{{Voter n{n} 192.0.2.1{n}:8300}}\" error=\"{error}\"\n"
                )
            };
            format!(
                "{time} [INFO]  agent.server.raft: entering candidate state: node=\"Node at 192.0.2.11:8300 [Candidate]\" term={term}\n"
            ) + &failure(2)
                + &failure(3)
        };
        let diagnosis = diagnose(&(round(1) + &round(2)));
        assert_eq!(diagnosis["cause"], expected, "{error}");
        let scope = if expected == "lost_quorum" { "no leader could be elected" } else { "was without a leader" };
        assert_says(&diagnosis["text"], &[scope, "terms 1 to 2"]);
    }
}

#[test]
fn a_member_of_another_cluster_is_named() {
    let text = etcd(&[
        "10:00:00.0 raft: A1 became candidate at term 2",
        "10:00:00.1 rafthttp: request sent was ignored (cluster ID mismatch: peer[B2]=7e27652122e8b2ae, local=cdf818194e3a8c32)",
        "10:00:01.5 raft: A1 became candidate at term 3",
    ]);
    assert_eq!(cause(&text), "cluster_mismatch");
}

#[test]
fn an_ineligible_replica_is_named() {
    let sentinel = "1:X 12 Mar 2024 10:00:24.000 # +sdown master cache 192.0.2.11 6379\n\
        1:X 12 Mar 2024 10:00:24.100 # +try-failover master cache 192.0.2.11 6379\n\
        1:X 12 Mar 2024 10:00:24.300 # -failover-abort-no-good-slave master cache 192.0.2.11 6379\n";
    let patroni = "2024-03-12 10:00:00,000 INFO: Lock owner: None; I am pg-b\n\
        2024-03-12 10:00:00,010 INFO: My wal position exceeds maximum replication lag\n";
    assert_eq!([cause(sentinel), cause(patroni)], ["no_eligible_replica"; 2]);
}

#[test]
fn the_error_behind_a_failed_renewal_is_quoted() {
    let text = "E0312 10:00:00.000000       1 leaderelection.go:332] error retrieving resource lock kube-system/app: Get \"https://api.example/apis\": dial tcp: lookup api.example: no such host\n\
        I0312 10:00:08.000000       1 leaderelection.go:285] failed to renew lease kube-system/app: timed out waiting for the condition\n";
    let diagnosis = diagnose(text);
    assert_eq!(diagnosis["cause"], "lease_renewal");
    assert_says(&diagnosis["text"], &["to the Kubernetes API failed (the host name didn't resolve)"]);
    assert_eq!(cause(text.lines().next().expect("a line")), "store_unreachable");
}

#[test]
fn warnings_alone_are_reported_without_inventing_a_leader_change() {
    let diagnosis = diagnose(&etcd(&["10:00:00.0 wal: sync duration of 2.4s, expected less than 1s"]));
    assert_eq!(diagnosis["cause"], "slow_disk");
    assert_says(&diagnosis["text"], &["found no leader change"]);
    assert_says(&diagnosis["missing"], &["whether an election followed"]);
}

#[test]
fn an_explained_failure_comes_before_a_planned_transfer() {
    let diagnosis = diagnose(&etcd(&[
        "09:00:00.0 raft: B2 [term 6] starts to transfer leadership to A1",
        "09:00:00.1 raft: B2 became follower at term 7",
        "09:00:00.2 raft: A1 became leader at term 7",
        "10:00:00.0 etcdserver: A1 [term: 7] received a MsgAppResp message with higher term from C3 [term: 8]",
        "10:00:00.0 raft: A1 became follower at term 8",
    ]));
    assert_eq!([&diagnosis["cause"], &diagnosis["also"][0]["cause"]], ["higher_term", "planned_transfer"]);
}
