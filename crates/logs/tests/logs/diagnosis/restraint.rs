//! Warnings that must not become the cause.

use super::{assert_says, cause, diagnose, etcd, excerpt, summarize_logs, zookeeper};
use crate::recorded::Logs;
use conclave_test_support::{repo, sweep};
use std::fs;

const STEP_DOWN: &str = "10:00:00.0 raft: A1 stepped down to follower since quorum is not active";

fn load_recording(name: &str) -> Logs {
    let entries = repo::entries(format!("tests/golden/recordings/{name}"));
    let read = |entry: fs::DirEntry| {
        (entry.file_name().to_string_lossy().into(), fs::read_to_string(entry.path()).expect("UTF-8"))
    };
    let mut logs: Logs = entries.map(read).collect();
    logs.sort();
    logs
}

#[test]
fn a_restarted_follower_is_not_an_incident() {
    for name in [
        "etcd35-follower-restarted",
        "hraft-follower-back-at-once",
        "nats-follower-restarted",
        "patroni-replica-restarted",
        "redis-replica-restarted",
        "zk-follower-restarted",
    ] {
        let logs = load_recording(name);
        for logs in logs.iter().map(|log| vec![log.clone()]).chain([logs.clone()]) {
            let files: Vec<_> = logs.iter().map(|(name, text)| (name.as_str(), text.as_bytes())).collect();
            if crate::recorded::parse_files(&files).is_ok() {
                let summary = summarize_logs(&logs);
                assert!(summary["diagnosis"].is_null(), "{name}, {}: {}", logs[0].0, summary["diagnosis"]);
            }
        }
    }
}

#[test]
fn an_old_warning_is_not_the_cause() {
    let warning = |time: &str| format!("{time} wal: sync duration of 2.4s, expected less than 1s");
    assert_eq!(cause(&etcd(&[&warning("09:59:59.0"), STEP_DOWN])), "slow_disk");
    for time in ["09:00:00.0", "09:59:30.0"] {
        let diagnosis = diagnose(&etcd(&[&warning(time), STEP_DOWN]));
        assert_eq!(diagnosis["cause"], "lost_quorum");
        assert_eq!(diagnosis["also"], serde_json::json!([]));
    }
}

#[test]
fn a_brief_delay_is_not_the_cause() {
    let late =
        "09:59:59.9 etcdserver: failed to send out heartbeat on time (exceeded the 100ms timeout for 12ms, to B2)";
    assert_eq!(cause(&etcd(&[late, STEP_DOWN])), "lost_quorum");
}

#[test]
fn the_slow_disk_of_one_follower_does_not_explain_a_lost_quorum() {
    let follower = etcd(&[
        "09:59:00.0 raft: raft.node: B2 elected leader A1 at term 7",
        "09:59:59.5 wal: sync duration of 2.4s, expected less than 1s",
    ]);
    let other = etcd(&["09:59:00.0 raft: raft.node: C3 elected leader A1 at term 7"]);
    let logs = vec![("a.log".into(), etcd(&[STEP_DOWN])), ("b.log".into(), follower), ("c.log".into(), other)];
    let diagnosis = &summarize_logs(&logs)["diagnosis"];
    assert_eq!([&diagnosis["cause"], &diagnosis["also"][0]["cause"]], ["lost_quorum", "slow_disk"]);
}

#[test]
fn a_stopped_leaders_name_not_resolving_is_not_a_dns_failure() {
    let mut logs = load_recording("etcd35-leader-killed");
    for (_, text) in &mut logs {
        *text = text.replace("connect: connection refused", "lookup n1.etcd: no such host");
    }
    assert!(logs.iter().any(|(_, text)| text.contains("no such host")));
    assert_eq!(summarize_logs(&logs)["diagnosis"]["cause"], "leader_down");
}

#[test]
fn errors_about_one_peer_are_not_an_incident() {
    let error =
        "10:00:00.0 rafthttp: health check for peer B2 could not connect: dial tcp: lookup b.etcd: no such host";
    assert_eq!(cause(&etcd(&[error])), "none");
}

#[test]
fn rejected_clients_do_not_explain_a_lost_quorum() {
    let rejected = "09:59:59.0 embed: rejected connection from \"192.0.2.99:5000\" (error \"remote error: tls: bad certificate\", ServerName \"\")";
    assert_eq!(cause(&etcd(&[rejected, STEP_DOWN])), "lost_quorum");
}

#[test]
fn a_warning_in_a_long_stable_log_is_not_an_incident() {
    let text = etcd(&[
        "08:00:00.0 raft: A1 became leader at term 7",
        "09:00:00.0 wal: sync duration of 2.4s, expected less than 1s",
        "10:00:00.0 etcdserver: compacted raft log at 5000",
    ]);
    assert_eq!(cause(&text), "none");
    assert_eq!(cause(text.split_once('\n').expect("several lines").1), "none");
}

#[test]
fn elections_that_fail_while_a_cluster_starts_are_not_an_incident() {
    let joined = zookeeper(&["10:00:03,000 FOLLOWING"]).replace("myid:3", "myid:1").replace("myid=3", "myid=1");
    let text = excerpt("zookeeper-no-leader-dns") + &joined;
    let start =
        "2024-03-12 09:59:59,000 [myid:] - INFO  [main:QuorumPeerConfig@1] - Reading configuration from: zoo.cfg";
    assert_eq!(cause(&format!("{start}\n{text}")), "none");
    assert_eq!(cause(&text), "dns");
}

#[test]
fn sentinels_that_came_back_are_not_counted_as_down() {
    let text = excerpt("sentinel-no-majority-of-sentinels");
    let lines: Vec<&str> = text.lines().collect();
    let recovered = lines[1..4].join("\n").replace("+sdown", "-sdown").replace("10:00:20", "10:00:22");
    assert_eq!(cause(&[&lines[..4].join("\n"), recovered.as_str(), &lines[4..].join("\n")].join("\n")), "no_leader");
}

#[test]
fn without_evidence_the_cause_is_unknown_and_the_missing_log_is_named() {
    let diagnosis = diagnose(&etcd(&[
        "09:00:00.0 raft: raft.node: B2 elected leader A1 at term 7",
        "10:00:00.0 raft: raft.node: B2 changed leader from A1 to C3 at term 8",
    ]));
    assert_eq!(diagnosis["cause"], "unknown");
    assert_says(&diagnosis["missing"], &["Add the log of a1a1a1a1a1a1a1a1"]);
    assert!(diagnosis["simulation"].is_null());
}

#[test]
fn no_members_log_blames_the_network_or_a_disk_for_a_kill_or_a_pause() {
    let recordings = repo::entries("tests/golden/recordings");
    let names =
        recordings.filter(|entry| entry.path().is_dir()).filter_map(|entry| entry.file_name().into_string().ok());
    let mut diagnosed = 0;
    for (name, text) in sweep::sample(names, 15).flat_map(|name| load_recording(&name)) {
        let lines: Vec<&str> = text.lines().collect();
        for quarter in sweep::size(4, 1)..=4 {
            let start = lines[..lines.len() * quarter / 4].join("\n");
            if crate::recorded::parse_files(&[(&name, start.as_bytes())]).is_ok() {
                let cause = cause(&start);
                assert!(
                    !["slow_disk", "dns", "tls", "cluster_mismatch", "partition"].contains(&&*cause),
                    "{name}: {cause}"
                );
                diagnosed += usize::from(cause != "none");
            }
        }
    }
    assert!(diagnosed > sweep::size(0, 50), "{diagnosed}");
}

#[test]
fn a_candidate_that_cannot_reach_the_old_leader_has_not_lost_its_quorum() {
    let text = etcd(&[
        "10:00:00.0 raft: B2 became candidate at term 8",
        "10:00:00.5 rafthttp: health check for peer A1 could not connect: dial tcp 192.0.2.11:2380: i/o timeout",
        "10:00:01.5 raft: B2 became candidate at term 9",
    ]);
    let diagnosis = diagnose(&text);
    assert_eq!([&diagnosis["cause"], &diagnosis["also"][0]["cause"]], ["no_leader", "unreachable_peers"]);
}
