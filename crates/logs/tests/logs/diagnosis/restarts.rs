//! A leader that stops and comes back later.

use super::{assert_says, cited_lines, diagnose, etcd, report, summarize_logs, zookeeper};
use serde_json::Value;

fn summarize_members(logs: &[String]) -> Value {
    summarize_logs(&logs.iter().enumerate().map(|(index, log)| (format!("n{index}.log"), log.clone())).collect())
}

/// The log of a leader that is silent until it logs `first` at `time`, and then follows another server.
fn returning_server(time: &str, first: &str) -> String {
    zookeeper(&[
        "10:00:00,300 Have quorum of supporters, sids: [ 2,3 ]; starting up and setting last processed zxid: 0x200000000",
        &format!("{time},000 {first}"),
        &format!("{time},500 LOOKING"),
        &format!("{time},500 New election. My id = 3, proposed zxid=0x200000010"),
        &format!("{time},710 FOLLOWING"),
        "10:20:50,000 Purge task completed.",
    ])
}

fn succeeding_server() -> String {
    let log = zookeeper(&[
        "10:00:00,210 FOLLOWING",
        "10:05:00,000 Exception when following the leader",
        "10:05:00,020 LOOKING",
        "10:05:00,020 New election. My id = 2, proposed zxid=0x200000010",
        "10:05:00,320 Have quorum of supporters, sids: [ 1,2 ]; starting up and setting last processed zxid: 0x300000000",
    ]);
    log.replace("myid:3", "myid:2").replace("myid=3", "myid=2")
}

#[test]
fn starting_a_quorum_peer_is_a_restart() {
    let log = returning_server("10:05:40", "Starting quorum peer, myid=3");
    assert_says(&diagnose(&log)["text"], &["don't show when", "went down", "had restarted by 10:05:40.000"]);
    let summary = summarize_members(&[log, succeeding_server()]);
    assert_says(&summary["diagnosis"]["text"], &["10:05:00.000", "went down", "had restarted by 10:05:40.000"]);
}

#[test]
fn a_server_that_rejoins_at_once_was_not_partitioned() {
    for time in ["10:05:05", "10:05:40"] {
        let summary = summarize_members(&[returning_server(time, "LOOKING"), succeeding_server()]);
        assert_says(&summary["diagnosis"]["text"], &["stopped responding"]);
    }
}

#[test]
fn a_server_that_follows_an_unnamed_leader_is_not_leaderless() {
    let text = report(&returning_server("10:05:40", "Shutdown called")).to_string();
    assert!(!text.contains("no known leader"), "{text}");
}

#[test]
fn a_leader_that_only_logs_again_later_did_not_keep_logging() {
    let successor = etcd(&[
        "10:00:00.1 raft: raft.node: B2 elected leader A1 at term 7",
        "10:05:00.1 raft: raft.node: B2 lost leader A1 at term 7",
        "10:05:00.2 raft: B2 became candidate at term 8",
        "10:05:00.3 raft: B2 became leader at term 8",
    ]);
    for (first, second, kept_logging) in
        [("05:02", "05:04", true), ("07:02", "07:04", false), ("05:02", "20:00", false)]
    {
        let leader = etcd(&[
            "10:00:00.0 raft: A1 became leader at term 7",
            &format!("10:{first}.0 raft: A1 became pre-candidate at term 7"),
            &format!("10:{second}.0 raft: A1 became pre-candidate at term 7"),
        ]);
        let story = summarize_members(&[leader, successor.clone()])["story"].to_string();
        assert_eq!(story.contains("kept logging"), kept_logging, "{first}, {second}: {story}");
    }
}

#[test]
fn a_database_shutdown_dates_and_explains_the_loss_of_a_primary() {
    let stopped = "2025-03-04 10:04:55,000 INFO: no action. I am (pg1), the leader with the lock\n\
        2025-03-04 10:05:00.000 UTC [81] LOG:  received fast shutdown request\n\
        2025-03-04 10:05:00.400 UTC [81] LOG:  database system is shut down\n";
    let returned = format!("{stopped}2025-03-04 10:05:15,000 INFO: Lock owner: pg2; I am pg1\n");
    let successor = "2025-03-04 10:04:55,000 INFO: no action. I am (pg2), a secondary, and following a leader (pg1)\n\
        2025-03-04 10:05:01,200 INFO: promoted self to leader by acquiring session lock\n";
    for logs in [vec![returned.clone()], vec![returned, successor.into()], vec![stopped.into(), successor.into()]] {
        let diagnosis = &summarize_members(&logs)["diagnosis"];
        assert_says(&diagnosis["text"], &["10:05:00.000", "was shut down"]);
        assert_eq!(diagnosis["missing"], Value::Null);
    }
}

#[test]
fn the_diagnosis_cites_the_restart_of_a_leader_that_went_down() {
    let etcd = etcd(&[
        "10:00:00.0 raft: A1 became leader at term 7",
        "10:05:02.0 etcdmain: etcd Version: 3.4.9",
        "10:05:02.1 raft: A1 became follower at term 7",
    ]);
    let consul = "2025-03-04T10:00:00.000Z [INFO]  agent.server.raft: entering leader state\n\
        2025-03-04T10:05:02.000Z [INFO]  agent.server.raft: initial configuration: index=1\n\
        2025-03-04T10:05:02.000Z [INFO]  agent.server.raft: entering follower state\n";
    let nats = "[1] 2025/03/04 10:00:00.000000 [INF] Self is new JetStream cluster metadata leader\n\
        [1] 2025/03/04 10:05:02.000000 [INF] Starting nats-server\n";
    for log in [etcd.as_str(), consul, nats] {
        let diagnosis = diagnose(log);
        assert_says(&diagnosis["text"], &["went down", "had restarted by 10:05:02.000"]);
        assert!(cited_lines(&diagnosis).contains(&2), "{diagnosis}");
    }
}

/// Summarizes an etcd leader that logs `lines` and is replaced at 10:05:00.3.
fn replaced_leader(lines: &[&str]) -> Value {
    let successor = etcd(&[
        "10:00:00.1 raft: raft.node: B2 elected leader A1 at term 7",
        "10:05:00.1 raft: raft.node: B2 lost leader A1 at term 7",
        "10:05:00.2 raft: B2 became candidate at term 8",
        "10:05:00.3 raft: B2 became leader at term 8",
    ]);
    summarize_members(&[etcd(&["10:00:00.0 raft: A1 became leader at term 7"]) + &etcd(lines), successor])
}

const LATE_START: &str = "10:05:48.0 etcdmain: etcd Version: 3.4.9";

#[test]
fn a_later_restart_does_not_displace_a_slow_disk() {
    for time in ["10:04:59.9", "10:05:03.0"] {
        let stall = format!("{time} wal: sync duration of 4.01s, expected less than 1s");
        assert_eq!(replaced_leader(&[&stall, LATE_START])["diagnosis"]["cause"], "slow_disk", "{time}");
    }
}

#[test]
fn a_leader_that_logged_after_the_takeover_had_not_gone_down() {
    let summary = replaced_leader(&["10:05:20.0 mvcc: finished scheduled compaction at 360", LATE_START]);
    assert_eq!(summary["diagnosis"]["cause"], "unresponsive_leader");
}

#[test]
fn a_late_startup_allows_for_a_hang() {
    let summary = replaced_leader(&[LATE_START]);
    assert_says(&summary["diagnosis"]["text"], &["froze or crashed", "had restarted by 10:05:48.000"]);
    assert!(!summary.to_string().contains("why the process exited"), "{summary}");
}

#[test]
fn a_removal_is_dated_by_its_own_line() {
    let summary = replaced_leader(&[
        "10:04:59.0 etcdserver/membership: removed member A1 from cluster ef37ad9dc622a7c4",
        "10:05:00.0 etcdserver: the member has been permanently removed from the cluster",
    ]);
    assert_says(&summary["story"].to_string().into(), &["10:04:59.000: n0 was removed"]);
}

#[test]
fn a_restarted_primary_may_still_have_diverged() {
    let primary = "2025-03-04 10:01:00,000 INFO: no action. I am (pg1), the leader with the lock\n\
        2025-03-04 10:02:10,000 INFO: No PostgreSQL configuration items changed, nothing to reload.\n\
        2025-03-04 10:02:10,100 WARNING: Postgresql is not running.\n\
        2025-03-04 10:02:10,100 INFO: Lock owner: pg2; I am pg1\n\
        2025-03-04 10:02:13,000 INFO: starting as a secondary\n";
    let successor = "2025-03-04 10:01:00,000 INFO: no action. I am (pg2), a secondary, and following a leader (pg1)\n\
        2025-03-04 10:01:30,600 INFO: promoted self to leader by acquiring session lock\n";
    let summary = summarize_members(&[primary.into(), successor.into()]);
    assert_says(&summary["diagnosis"]["text"], &["10:01:00.000", "for diverged writes", "had restarted"]);

    let broken = "\n2025-03-04 10:01:02.000 UTC [91] LOG:  replication terminated by primary server\n";
    let summary = summarize_members(&[primary.into(), successor.replacen('\n', broken, 1)]);
    assert!(!summary.to_string().contains("split brain"), "{summary}");
}
