//! What one line of a file reveals about the others: the year, the zone, the lease and the underlying cause. All lines
//! are synthetic.

use crate::recorded::NOW_US;
use conclave_logs::analyze::{ClusterLog, find_tenures};
use conclave_logs::pipeline::{LogFile, parse_group};
use conclave_logs::report::build_report;

/// March 12, 2024, 10:00:00 UTC.
const TEN_UTC: i64 = 1_710_237_600_000_000;

const LOST: &str =
    "I0312 11:00:00.000000 7 leaderelection.go:285] failed to renew lease ops/a: timed out waiting for the condition\n";

const SLOW_DISK: &str = r#"{"level":"warn","ts":"2024-03-12T10:59:56.000+0100","caller":"wal/wal.go:805","msg":"slow fdatasync","took":"6.5s","expected-duration":"1s"}
"#;

const LEASES: &str = r#"E0312 11:00:00.000000 7 leaderelection.go:356] Failed to update lock: Put https://192.0.2.1:6444/api/v1/namespaces/ops/endpoints/a?timeout=10s: context deadline exceeded
I0312 11:00:00.100000 7 trace.go:116] Trace[1]: "GuaranteedUpdate etcd3" type:*core.Endpoints (started: 2021-03-12 10:59:52.1 +0100 CET m=+85.5) (total time: 8s):
I0312 11:00:00.200000 7 leaderelection.go:277] failed to renew lease ops/b: timed out waiting for the condition
I0312 11:00:00.300000 7 leaderelection.go:277] failed to renew lease ops/c: timed out waiting for the condition
E0312 11:00:00.400000 7 leaderelection.go:325] error retrieving resource lock ops/a: context deadline exceeded
F0312 11:00:00.500000 7 server.go:200] leaderelection lost
"#;

fn parse(text: &str, group: Option<&str>) -> ClusterLog {
    let files = [LogFile { name: "n1.log", bytes: text.as_bytes() }];
    parse_group(&files, NOW_US, group).expect("logs of a known system")
}

#[track_caller]
fn assert_reports(log: &ClusterLog, phrases: &[&str]) {
    let report = build_report(log, &find_tenures(log)).text();
    for phrase in phrases {
        assert!(report.contains(phrase), "no {phrase:?} in:\n{report}");
    }
}

#[test]
fn joined_json_records_are_read_and_keep_their_line_number() {
    let record = |second: u8, message: &str| {
        format!(r#"{{"level":"info","ts":"2024-03-12T10:00:0{second}Z","msg":"a1a1a1a1a1a1a1a1 became {message}"}}"#)
    };
    let records = [record(0, "candidate at term 8"), record(1, "leader at term 8"), record(5, "follower at term 9")];
    for (start, separator) in [("", ""), ("", " "), ("ticks: 4)\"}", ""), ("n1 | ", "")] {
        let log = parse(&format!("{start}{}\n", records.join(separator)), None);
        let tenures: Vec<_> = find_tenures(&log).iter().map(|tenure| (tenure.term, tenure.from)).collect();
        assert_eq!(tenures, [(Some(8), Some(TEN_UTC + 1_000_000))], "{start:?} {separator:?}");
        assert!(log.events.iter().all(|event| event.line.line == 1));
    }
}

#[test]
fn zone_and_year_come_from_other_lines() {
    let in_utc = SLOW_DISK.replace("10:59:56.000+0100", "09:59:59.000Z");
    for text in [format!("{SLOW_DISK}{LOST}"), format!("{in_utc}{LOST}"), format!("2024-03-12T10:00:00.1Z {LOST}")] {
        assert_eq!(parse(&text, Some("a")).last, TEN_UTC, "{text}");
    }
    // The collector's zone need not be the container's.
    let log = parse(&format!("2024-03-12T19:00:01.1+08:00 stderr F {LOST}"), None);
    assert_eq!(log.last, TEN_UTC + 3_600_000_000);
    assert_reports(&parse(LEASES, Some("b")), &["UTC on March 12, 2021.", "10:00:00.200 UTC (11:00:00 +01:00)"]);
}

#[test]
fn missing_year_and_zone_are_not_invented() {
    let phrases = ["11:00:00.000 on March 12. The timestamps have no year or time zone.", "lease ops/a"];
    assert_reports(&parse(LOST, None), &phrases);
}

#[test]
fn each_lease_keeps_its_own_lines() {
    let log = parse(LEASES, None);
    let groups: Vec<_> = log.groups.iter().map(|group| (group.id.as_str(), group.events)).collect();
    assert_eq!(groups, [("ops/b", 1), ("ops/c", 1), ("ops/a", 1)]);
    assert_reports(&log, &["Lease ops/b: ", "a request to it took 8.0 s", "renewed: ops/c at 10:00:00.300."]);
    assert!(find_tenures(&parse(LEASES, Some("a"))).is_empty());
}

#[test]
fn slow_etcd_disk_is_named_only_near_the_lost_lease() {
    let log = parse(&format!("{SLOW_DISK}{LOST}"), None);
    assert_reports(&log, &["at 09:59:56.000, etcd logged a disk sync that took 6.5 s", "etcd (warnings only)"]);
    let log = parse(&format!("{}{LOST}", SLOW_DISK.replace("10:59", "10:50")), None);
    assert!(!build_report(&log, &find_tenures(&log)).text().contains("disk sync"));
}

#[test]
fn clipped_first_line_and_peers_of_an_old_consul_leader_are_read() {
    let text = "\
024/03/12 10:00:00 [WARN] raft: Failed to contact 192.0.2.12:8300 in 500.1ms
    2024/03/12 10:00:00 [WARN] raft: Failed to contact quorum of nodes, stepping down
    2024/03/12 10:00:00 [INFO] raft: Node at 192.0.2.11:8300 [Follower] entering Follower state
    2024/03/12 10:00:00 [INFO] raft: aborting pipeline replication to peer 192.0.2.13:8300
    2024/03/12 10:00:01 [INFO] raft: Node at 192.0.2.11:8300 [Candidate] entering Candidate state
    2024/03/12 10:00:03 [INFO] raft: Node at 192.0.2.11:8300 [Candidate] entering Candidate state
";
    let log = parse(text, None);
    assert_eq!((log.members.len(), log.unparsed_lines), (3, 0));
    assert_reports(&log, &["started 2 elections"]);
}
