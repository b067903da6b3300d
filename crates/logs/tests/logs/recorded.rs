//! Analysis of log excerpts recorded from real clusters, and helpers for the other log tests.
#![allow(clippy::disallowed_methods, reason = "reads the log excerpts")]

use conclave_formats::syntax::to_json_line;
use conclave_logs::SystemId;
use conclave_logs::analyze::{ClusterLog, Tenure, find_tenures, leaderless_time};
use conclave_logs::pipeline::{LogError, LogFile, render_trace};
use conclave_logs::replay::ObservedRun;
use conclave_logs::report::{build_report, trace_lines};
use conclave_test_support::{repo, sweep};
use std::fs;

/// December 25, 2026, as Unix time.
pub const NOW_US: i64 = 1_798_156_800_000_000;

/// The name and contents of each log file.
pub type Logs = Vec<(String, String)>;

/// The directory, system ID and expected `leaders` of each excerpt.
pub const RECORDED_CASES: &[(&str, &str, &[&str])] = &[
    ("etcd", "etcd", &["n1 2 1797636940.576 1797636945.119", "n3 3 1797636946.425 -"]),
    (
        "etcd-majority-lost",
        "etcd",
        &["n1 2 - 1797637117.602", "n2 3 1797637118.810 1797637119.588", "n3 8 1797637127.704 -"],
    ),
    ("hashicorp-raft", "hashicorp-raft", &["n1 2 1797637378.365 1797637388.993", "n2 4 1797637390.120 -"]),
    ("zookeeper", "zookeeper", &["zk2 1 - 1797637532.033", "zk2 2 1797637538.043 -"]),
    (
        "redis-sentinel",
        "redis-sentinel",
        &[
            "redis1 - 1797637141.385 1797637147.600",
            "redis2 - 1797637150.022 -",
            "redis1 - 1797637154.075 1797637164.154",
        ],
    ),
    (
        "redis-cluster",
        "redis-cluster",
        &[
            "redis1 1 1797637292.679 1797637304.124",
            "redis2 2 1797637292.679 -",
            "redis3 3 1797637292.681 -",
            "redis4 7 1797637309.254 -",
        ],
    ),
    ("nats", "nats-jetstream", &["n2 1 1797637665.793 1797637671.307", "n3 2 1797637674.924 -"]),
    ("patroni", "patroni", &["pg1 1 - 1797637816.171", "pg3 2 1797637825.972 -"]),
    (
        "etcd-classic",
        "etcd",
        &["n3 2 1798035656.000 1798035659.249", "n1 3 1798035660.000 1798035666.278", "n2 4 1798035666.000 -"],
    ),
    ("etcd-deposed-by-a-returning-follower", "etcd", &["n1 8 - 1798072322.952", "n1 14 1798072324.569 -"]),
    ("etcd-disk-full", "etcd", &["n1 2 - 1798097797.952", "n3 3 1798097799.604 -"]),
    ("etcd-leader-removed", "etcd", &["n4 5 - 1798097840.327", "n1 6 1798097841.661 -"]),
    (
        "etcd-member-replaced",
        "etcd",
        &["n2 2 - 1798097796.513", "n3 3 1798097797.462 1798097810.026", "n1 4 1798097811.394 -"],
    ),
    ("etcd-told-to-stop", "etcd", &["n3 2 1798033956.266 1798033958.283", "n2 3 1798033958.283 -"]),
    ("hashicorp-raft-handed-over", "hashicorp-raft", &["n2 2 1798034536.446 1798034539.509", "n1 3 1798034539.509 -"]),
    ("hashicorp-raft-frozen", "hashicorp-raft", &["n1 4 - 1798071487.471", "n2 6 1798071490.905 -"]),
    (
        "hashicorp-raft-cut-off",
        "hashicorp-raft",
        &["n3 2 - 1798072298.869", "n2 5 1798072303.337 1798072307.447", "n2 9 1798072308.769 -"],
    ),
    (
        "hashicorp-raft-nomad-handed-over",
        "hashicorp-raft",
        &["server-1 2 - 1798097857.109", "server-2 3 1798097857.129 -"],
    ),
    ("hashicorp-raft-vault-sealed", "hashicorp-raft", &["vault-1 5 - 1798097880.626", "vault-2 6 1798097880.627 -"]),
    ("hashicorp-raft-vault-begins", "hashicorp-raft", &["v1 3 1798137693.382 1798137720.862", "v2 4 1798137731.273 -"]),
    ("hashicorp-raft-nomad", "hashicorp-raft", &["server-2 3 - 1798073224.857", "server-3 4 1798073227.369 -"]),
    ("kubernetes-client-go", "kubernetes-lease", &["scheduler-3 - - 1798073677.872", "scheduler-1 - 1798073685.700 -"]),
    (
        "nats-begins-before-an-election",
        "nats-jetstream",
        &["n2 - - 1798097892.377", "n3 - 1798097896.309 1798097916.453", "n4 - 1798097925.560 -"],
    ),
    ("nats-frozen", "nats-jetstream", &["n3 - - 1798071180.433", "n1 3 1798071185.945 -"]),
    ("nats-handed-over", "nats-jetstream", &["n3 1 1798034321.646 1798034324.687", "n1 2 1798034324.716 -"]),
    (
        "redis-cluster-handed-over",
        "redis-cluster",
        &[
            "redis2 2 1798034032.609 1798034041.662",
            "redis1 1 1798034032.609 -",
            "redis3 3 1798034032.610 -",
            "redis4 7 1798034041.639 -",
        ],
    ),
    (
        "redis-cluster-two-stopped",
        "redis-cluster",
        &[
            "redis2 - - 1798071612.996",
            "redis3 - - 1798071613.006",
            "redis4 - - -",
            "redis3 - 1798071622.090 -",
            "redis2 - 1798071622.117 -",
        ],
    ),
    ("patroni-store-silent", "patroni", &["pg2 5 - 1798072400.373", "pg3 6 1798072400.753 -"]),
    ("nats-connection-refused", "nats-jetstream", &["n1 - - 1798073920.969", "n2 - 1798073924.408 -"]),
    ("nats-cut-off", "nats-jetstream", &["n3 - - 1798113207.035", "n2 - 1798113211.035 -"]),
    ("patroni-disk-full", "patroni", &["pg2 1 - 1798098239.370", "pg2 2 1798098267.019 -"]),
    (
        "redis-cluster-cut-off",
        "redis-cluster",
        &["redis3 - - 1798113093.509", "redis2 - - -", "redis1 - - -", "redis4 7 1798113094.482 -"],
    ),
    (
        "redis-sentinel-cut-off",
        "redis-sentinel",
        &["redis1 - - 1798113131.073", "redis2 - 1798113133.738 -", "redis1 - 1798113144.689 1798113151.920"],
    ),
    (
        "redis-sentinel-frozen",
        "redis-sentinel",
        &["redis2 - - 1798113159.192", "redis1 - 1798113161.864 -", "redis2 - 1798113169.116 1798113179.216"],
    ),
    ("zookeeper-3.4", "zookeeper", &["zk3 1 - 1798113582.414", "zk2 2 1798113583.835 -"]),
    ("zookeeper-cut-off", "zookeeper", &["zk3 1 - 1798113102.189", "zk2 2 1798113102.873 -"]),
    ("zookeeper-disk-full", "zookeeper", &["zk3 1 - 1798098067.777", "zk2 2 1798098069.126 -"]),
    (
        "zookeeper-frozen",
        "zookeeper",
        &["zk3 1 1798034214.132 1798034219.822", "zk2 2 1798034220.317 -", "zk3 1 1798034225.324 1798034225.591"],
    ),
    (
        "kubernetes-two-leaders",
        "kubernetes-lease",
        &["pod-3 - 1797637962.078 1797637969.553", "pod-2 - 1797637976.154 -", "pod-3 - 1797637980.148 1797637984.157"],
    ),
    (
        "kubernetes-api-silent",
        "kubernetes-lease",
        &["pod-3 - 1797637991.690 1797638004.186", "pod-3 - 1797638009.254 -"],
    ),
];

pub fn to_strings(texts: &[&str]) -> Vec<String> {
    texts.iter().map(|text| (*text).to_owned()).collect()
}

pub fn load_fixture(directory: &str) -> Logs {
    let entries = repo::entries(format!("tests/golden/logs/{directory}"));
    let mut logs: Logs = entries
        .map(|entry| {
            let name = entry.file_name().into_string().expect("a name");
            (name, fs::read_to_string(entry.path()).expect("UTF-8"))
        })
        .collect();
    logs.sort();
    logs
}

pub fn parse_files(files: &[(&str, &[u8])]) -> Result<ClusterLog, LogError> {
    let files: Vec<LogFile> = files.iter().map(|(name, bytes)| LogFile { name, bytes }).collect();
    conclave_logs::pipeline::parse_logs(&files, NOW_US)
}

pub fn parse_logs(logs: &Logs) -> ClusterLog {
    let files: Vec<(&str, &[u8])> = logs.iter().map(|(name, text)| (name.as_str(), text.as_bytes())).collect();
    parse_files(&files).expect("logs from a supported system")
}

fn format_tenure(log: &ClusterLog, tenure: &Tenure) -> String {
    let seconds = |at: Option<i64>| at.map_or("-".into(), |at| format!("{}.{:03}", at / 1_000_000, at / 1000 % 1000));
    let term = tenure.term.map_or("-".into(), |term| term.to_string());
    format!("{} {term} {} {}", log.name(tenure.leader), seconds(tenure.from), seconds(tenure.until))
}

/// One string per tenure: member, term, start and end, with `-` for a missing value.
pub fn leaders(log: &ClusterLog) -> Vec<String> {
    find_tenures(log).iter().map(|tenure| format_tenure(log, tenure)).collect()
}

/// Parses one log and returns its system ID, followed by each leader and its term.
pub fn summarize_leaders(name: &str, text: &str) -> String {
    let log = parse_logs(&vec![(name.into(), text.into())]);
    let tenures = find_tenures(&log);
    let leaders = tenures.iter().map(|tenure| format!("{} {:?}", log.name(tenure.leader), tenure.term));
    format!("{}: {}", log.system.id.as_str(), leaders.collect::<Vec<_>>().join(", "))
}

#[test]
fn recorded_logs_yield_the_expected_leaders() {
    for (directory, system, expected) in RECORDED_CASES {
        let log = parse_logs(&load_fixture(directory));
        assert_eq!(
            (log.system.id.as_str(), leaders(&log).as_slice()),
            (*system, to_strings(expected).as_slice()),
            "{directory}"
        );
    }
}

/// The leader was paused at 00:16:49.5, and its followers logged the timeout 10 s later.
#[test]
fn follower_timeout_backdates_the_loss_of_the_leader_if_the_tick_is_known() {
    let mut logs = load_fixture("zookeeper-timed-out");
    assert_eq!(leaders(&parse_logs(&logs))[0], "zk2 2 - 1798071419.191");
    logs[0].1 +=
        "2026-12-24 00:16:59,900 [myid:1] - INFO  [main:ZooKeeperServer@365] - Created server with tickTime 2000 ms\n";
    let log = parse_logs(&logs);
    let expected = ["zk2 2 - 1798071409.191", "zk3 3 1798071419.985 -", "zk2 2 1798071423.520 1798071424.527"];
    assert_eq!(leaders(&log), expected);
}

/// In a merged log, a line that mentions the leader doesn't show that the leader is alive.
#[test]
fn line_from_a_waiting_candidate_is_not_attributed_to_the_lease_holder() {
    let waiting_line = "2026-12-18 23:52:54,095 INFO leaderelection: yet to finish lease_duration, lease held by pod-3 and has not expired";
    let logs = load_fixture("kubernetes-two-leaders");
    let mut lines: Vec<&str> = logs.iter().flat_map(|(_, text)| text.lines()).chain([waiting_line]).collect();
    lines.sort_unstable();
    let log = parse_logs(&vec![("all.log".into(), lines.join("\n"))]);
    assert_eq!(leaders(&log)[0], "pod-3 - 1797637962.078 1797637969.553");
    assert_eq!(log.members.len(), 2);
}

#[test]
fn truncated_name_does_not_create_a_member() {
    let mut logs = load_fixture("patroni");
    for (_, text) in &mut logs {
        text.push_str("\n2026-12-18 23:50:40,000 INFO: no action. I am (p");
    }
    let log = parse_logs(&logs);
    let members: Vec<&str> = log.members.iter().map(|&id| log.name(id)).collect();
    assert_eq!(members, ["pg1", "pg2", "pg3"]);
}

#[test]
fn exported_trace_yields_the_same_leaders() {
    for (directory, _, expected) in RECORDED_CASES {
        let log = parse_logs(&load_fixture(directory));
        let lines: Vec<String> = trace_lines(&log, &find_tenures(&log)).map(|event| to_json_line(&event)).collect();
        let reparsed = parse_logs(&vec![("-".into(), lines.join("\n"))]);
        assert_eq!(
            (reparsed.system.id.as_str(), leaders(&reparsed)),
            ("conclave", to_strings(expected)),
            "{directory}"
        );
    }
}

#[test]
fn report_states_causes_and_marks_inferred_ones() {
    for (directory, expected) in [
        ("etcd", "n1 went down. It restarted at 23:35:50.537 (inferred"),
        (
            "etcd-majority-lost",
            "Quorum wasn't restored until n1 came back at 23:38:46.620. n3 started elections in terms 4 to 7",
        ),
        ("hashicorp-raft", "After rejoining at 23:43:07.005, n2 started an election in a higher term"),
        ("zookeeper", "lost quorum and stepped down. zk1 was down"),
        (
            "zookeeper-frozen",
            "had become unresponsive by this time. It resumed logging at 13:57:05.324 without restarting",
        ),
        ("etcd-told-to-stop", "n3 handed leadership to n2 while shutting down"),
        ("nats-handed-over", "planned handover"),
        ("etcd-deposed-by-a-returning-follower", "n3 started an election in a higher term"),
        ("etcd-disk-full", "n1 failed because its disk was full. It restarted at 07:36:46.116."),
        ("etcd-leader-removed", "n4 was removed from the cluster while it was leader"),
        ("zookeeper-disk-full", "zk3 failed because its disk was full."),
        ("hashicorp-raft-cut-off", "n3 stepped down because it was partitioned from its peers"),
        (
            "zookeeper-cut-off",
            "zk3 stepped down because it was partitioned from its peers. Both sides kept logging, which indicates a partition rather than a crash. \
             The partition lasted until 11:51:48.868",
        ),
        (
            "nats-cut-off",
            "n3 had been partitioned from its peers by this time. Both sides kept logging, which indicates a partition rather than a crash. \
             The partition lasted until 11:53:53.534",
        ),
        (
            "redis-cluster-cut-off",
            "redis3 had been partitioned from its peers by this time. Both sides kept logging, which indicates a partition rather than a crash. \
             The partition lasted until 11:51:43.060",
        ),
        (
            "redis-sentinel-cut-off",
            "redis1 had been partitioned from its peers by this time. sentinel1 could still reach redis1, which indicates a \
             partition rather than a crash. The partition lasted until 11:52:31.920",
        ),
        (
            "patroni-disk-full",
            "The logs show no leader for 27.6 s. pg2 held the lock but was unable to serve requests.",
        ),
        (
            "hashicorp-raft-nomad-handed-over",
            "server-1 handed leadership to server-2 on request. This was a planned handover",
        ),
        ("hashicorp-raft-vault-sealed", "vault-1 was shut down"),
        ("hashicorp-raft-vault-begins", "stopped responding. v1 had restarted by 18:42:29.083"),
        ("patroni-store-silent", "Requests to the lock service had been failing"),
        ("kubernetes-api-silent", "Requests to the Kubernetes API had been failing"),
        ("kubernetes-two-leaders", "pod-3 logged nothing from this time until 23:53:00.148 and lost leadership"),
    ] {
        let log = parse_logs(&load_fixture(directory));
        let report = build_report(&log, &find_tenures(&log));
        assert!(report.causes.iter().any(|cause| cause.contains(expected)), "{directory}: {:?}", report.causes);
        assert!(report.lines.len() <= 13, "{directory}: {:?}", report.lines);
    }
}

#[test]
fn unrecognized_logs_are_rejected() {
    let error_for = |bytes: &[u8]| parse_files(&[("a.log", bytes)]).err();
    let message_for = |bytes: &[u8]| error_for(bytes).expect("an error").to_string();
    assert_eq!(message_for(b""), "None of the files could be analyzed.\nNot used: a.log. The file is empty.");
    assert_eq!(error_for(b"the leader of the team became leader at term 3\n"), Some(LogError::UnknownFormat));
    assert!(message_for(&[0x1f, 0x8b, 8, 0, 1, 2, 3]).ends_with("a.log. The archive is truncated or corrupt."));
    assert_eq!(error_for(&vec![0; 1 << 20]), Some(LogError::UnknownFormat));
    let no_election = b"[1] 2026/12/18 10:00:00.000000 [INF] Server is ready\n";
    assert_eq!(error_for(&no_election.repeat(2)), Some(LogError::NoLeadership(SystemId::NatsJetStream)));
}

/// The followers last heard from the leader 1 s before they logged the timeout.
#[test]
fn leaderless_time_may_start_before_the_first_line() {
    let line = |time: &str, text: &str| {
        format!(
            "{{\"level\":\"info\",\"ts\":\"2026-12-18T10:00:{time}Z\",\"caller\":\"raft/raft.go:1\",\"msg\":\"{text}\"}}\n"
        )
    };
    let text = line("01.000", "aaaaaaaaaaaaaaa1 is starting a new election at term 2")
        + &line("01.000", "aaaaaaaaaaaaaaa1 became candidate at term 3")
        + &line("01.001", "raft.node: aaaaaaaaaaaaaaa1 lost leader aaaaaaaaaaaaaaa2 at term 3")
        + &line("01.101", "aaaaaaaaaaaaaaa1 became leader at term 3");
    let log = parse_logs(&vec![("a.log".into(), text)]);
    assert_eq!(leaderless_time(&log, &find_tenures(&log)), 1_100_000);
}

/// Truncates, splices and corrupts the recorded logs. The analysis must not panic, and its output must stay bounded.
#[test]
fn corrupted_logs_never_panic() {
    let mut state = 7_u64;
    let mut random = |bound: usize| {
        state = state.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
        (state >> 33) as usize % bound.max(1)
    };
    let mut pool: Vec<u8> = Vec::new();
    for (directory, ..) in sweep::sample(RECORDED_CASES, 4) {
        for (_, text) in load_fixture(directory) {
            pool.extend(text.as_bytes());
            for _ in 0..sweep::size(1, 12) {
                let mut bytes = text.clone().into_bytes();
                for _ in 0..random(20) {
                    let (at, from) = (random(bytes.len()), random(pool.len()));
                    match random(4) {
                        0 => bytes.truncate(at),
                        1 => bytes.insert(at, pool[from]),
                        2 => bytes
                            .splice(at..at, pool[from..(from + random(400)).min(pool.len())].to_vec())
                            .for_each(drop),
                        _ => bytes.iter_mut().skip(at).take(1).for_each(|byte| *byte = pool[from] ^ 0x80),
                    }
                }
                // Sometimes add a header from a log collector. The third file uses another time zone.
                match random(6) {
                    0 => bytes.splice(..0, *b"date,message\n").for_each(drop),
                    1 => bytes.splice(..0, *b"{\"message\":\"7\"}\n").for_each(drop),
                    _ => {}
                }
                let other_zone = text.replace("T23:", "T21:").replace(" 23:", " 21:");
                let files = [("a.log", &*bytes), ("b.log", text.as_bytes()), ("c.log", other_zone.as_bytes())];
                if let Ok(log) = parse_files(&files) {
                    let tenures = find_tenures(&log);
                    build_report(&log, &tenures);
                    trace_lines(&log, &tenures).for_each(drop);
                    let run = ObservedRun::parse(&render_trace(&log)).expect("the exported trace parses");
                    run.headline(&run.member_states(run.events.len()), run.length);
                    let band =
                        run.render_timeline(&run.lanes(), &run.timeline_layout(900.0, 16.0, run.initial_range()));
                    assert!(format!("{band:?}").len() < 1 << 20);
                }
            }
        }
    }
}
