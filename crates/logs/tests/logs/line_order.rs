//! Concatenated logs and lines that are out of order yield the analysis of the original files.
#![allow(clippy::disallowed_methods, reason = "lists the recordings")]

use crate::recorded::{Logs, leaders, load_fixture, parse_logs};
use conclave_logs::analyze::{ClusterLog, find_tenures};
use conclave_test_support::{repo, sweep};

/// The term and times of each leader. A concatenation lacks the file names, after which members may be named.
fn tenures(log: &ClusterLog) -> Vec<(Option<u64>, Option<i64>, Option<i64>)> {
    let mut tenures: Vec<_> = find_tenures(log).iter().map(|tenure| (tenure.term, tenure.from, tenure.until)).collect();
    // The masters of two shards can start in the same millisecond.
    tenures.sort_by_key(|&(term, from, _)| (from, term));
    tenures
}

fn concatenate<'l>(logs: impl Iterator<Item = &'l (String, String)>) -> Logs {
    vec![("-".into(), logs.map(|(_, text)| format!("{}\n", text.trim_end())).collect())]
}

#[test]
fn concatenated_logs_yield_the_leaders_of_the_separate_files() {
    let mut different = Vec::new();
    let recordings = repo::entries("tests/golden/recordings");
    let recordings = recordings.filter(|entry| entry.path().is_dir());
    let recordings = recordings.map(|entry| format!("../recordings/{}", entry.file_name().display()));
    // In these short excerpts, only the PID shows where a log ends.
    for directory in sweep::sample(recordings, 30).chain(["nats-cut-off", "redis-cluster-cut-off"].map(String::from)) {
        let logs = load_fixture(&directory);
        let separate = parse_logs(&logs);
        for joined in [concatenate(logs.iter()), concatenate(logs.iter().rev())] {
            let joined = parse_logs(&joined);
            if tenures(&joined) != tenures(&separate) || joined.backward_jumps.len() != separate.backward_jumps.len() {
                different.push(format!("{directory}: {:?}, not {:?}", leaders(&joined), leaders(&separate)));
            }
        }
    }
    assert!(different.is_empty(), "{}", different.join("\n"));
}

#[test]
fn stray_lines_and_swapped_parts_are_put_in_order() {
    let logs = load_fixture("../recordings/etcd35-leader-killed");
    let expected = leaders(&parse_logs(&logs));
    let changes: [fn(&mut Vec<&str>); 4] = [
        |lines| lines.rotate_left(1),
        |lines| lines.rotate_right(2),
        |lines| lines.reverse(),
        |lines| {
            let half = lines.len() / 2;
            let last = lines.pop().expect("a line");
            lines.insert(half / 2, last);
        },
    ];
    for (number, change) in changes.iter().enumerate() {
        let reorder = |(name, text): &(String, String)| {
            let mut lines: Vec<&str> = text.lines().collect();
            change(&mut lines);
            (name.clone(), lines.join("\n"))
        };
        let log = parse_logs(&logs.iter().map(reorder).collect());
        assert_eq!((leaders(&log), log.backward_jumps.len()), (expected.clone(), 0), "change {number}");
    }
}

#[test]
fn one_old_line_does_not_shift_the_later_ones() {
    let line = |time: &str, text: &str| format!("2026-12-18 10:{time} I | {text}\n");
    let text = line("02:00.000000", "etcdserver: compacted raft log at 5")
        + &line("00:30.000000", "etcdserver: compacted raft log at 4")
        + &line("02:05.000000", "raft: aaaaaaaa00000001 became candidate at term 8")
        + &line("02:05.100000", "raft: aaaaaaaa00000001 became leader at term 8");
    let log = parse_logs(&vec![("n1.log".into(), text)]);
    assert_eq!(leaders(&log), ["n1 8 1797588125.100 -"]);
    assert_eq!((log.first, log.backward_jumps.len()), (1_797_588_030_000_000, 0));
}
