//! The short text report, and where its caveats appear.

use super::{etcd, excerpt};
use crate::recorded::{Logs, RECORDED_CASES, load_fixture, parse_logs};
use conclave_logs::analyze::find_tenures;
use conclave_logs::report::build_report;

fn brief(logs: &Logs) -> String {
    let log = parse_logs(logs);
    let report = build_report(&log, &find_tenures(&log));
    format!("{}\n{}", report.brief_lines(&log).join("\n"), report.scope())
}

fn brief_of(text: String) -> String {
    brief(&vec![("-".into(), text)])
}

#[test]
fn a_typical_report_has_fewer_than_100_words() {
    let reports = RECORDED_CASES.iter().map(|(name, ..)| brief(&load_fixture(name)));
    let mut lengths: Vec<usize> = reports.map(|text| text.split_whitespace().count()).collect();
    lengths.sort_unstable();
    assert!(lengths[lengths.len() * 3 / 4] < 100, "{lengths:?}");
}

#[test]
fn it_has_the_diagnosis_one_check_and_the_period() {
    let text = brief_of(excerpt("etcd35-slow-disk"));
    assert!(text.lines().next().is_some_and(|lead| lead.contains("Likely cause: a slow disk.")), "{text}");
    assert!(text.contains("Check disk latency") && text.matches("https://").count() == 1, "{text}");
    assert!(text.ends_with("on March 12, 2024."), "{text}");
}

#[test]
fn it_lists_the_start_of_a_tenure_whose_end_is_undated() {
    let mut logs = load_fixture("etcd-classic");
    logs.retain(|(name, _)| name == "n3.log");
    let text = brief(&logs);
    assert!(text.contains("(term 2, from 14:20:56)"), "{text}");
}

#[test]
fn it_lists_the_terms_of_the_leaders() {
    let text = brief(&load_fixture("etcd"));
    assert!(text.contains("Leaders: n1 (term 2") && text.contains("n3 (term 3)"), "{text}");
}

#[test]
fn only_a_report_without_findings_warns_of_missing_lines() {
    let follower = brief_of(etcd(&["10:00:00.0 raft: raft.node: A1 elected leader B2 at term 4"]));
    assert!(follower.contains("no later change of leader") && follower.contains("Lines may be missing"), "{follower}");
    assert!(!brief_of(excerpt("etcd35-slow-disk")).contains("Lines may be missing"));
}

#[test]
fn one_writer_is_an_assumption_only_if_lines_leave_it_open() {
    let line = |time: &str, text: &str| format!("2025-01-20 22:{time},000 INFO: {text}\n");
    let named = line("00:00", "no action. I am (stock-a), the leader with the lock");
    assert!(!brief_of(named.clone()).contains("assumes that one member"));
    assert!(brief_of(named + &line("00:08", "Demoting self (graceful)")).contains("assumes that one member"));
}

#[test]
fn it_says_when_a_former_leader_had_taken_over() {
    let text = brief_of(excerpt("patroni-promoted-then-demoted"));
    assert!(text.contains("Leaders: shop-b (from 08:14:20.302), shop-a."), "{text}");
}
